import { beforeEach, describe, expect, test } from "@jest/globals";
import { readFileSync, writeFileSync } from "node:fs";
import { at, calls, run, stub } from "./kafka-stubs.ts";

describe("users", () => {
  const configs = "kafka-configs.sh --bootstrap-server broker:1 --entity-type users";
  const bring = () => run("users.sh", { BOOTSTRAP: "broker:1", CREDENTIALS: at("credentials") });

  test("get their passwords from a file, and undeclared users lose access", () => {
    writeFileSync(at("credentials/nx.local"), "secret1");
    writeFileSync(at("credentials/reporting"), `a"b\\c=d,e ż😀`);
    stub(
      "home/bin/kafka-configs.sh",
      [
        `case $* in *--add-config-file*) cat "$(echo "$*" | sed 's/.*--add-config-file //')" >>${at("given")} ;;`,
        `*--describe*) for user in nx.local "former one" reporting; do`,
        `echo "SCRAM credential configs for user-principal '$user' are SCRAM-SHA-512=iterations=8192"; done`,
        `echo "SCRAM credential configs for user-principal 'locked' are SCRAM-SHA-512=iterations=8191" ;; esac`,
      ].join("\n"),
    );
    expect(bring()).toEqual({ status: 0, stderr: "" });
    const file = at("private/credential.properties");
    expect(calls()).toEqual([
      `${configs} --alter --entity-name nx.local --add-config-file ${file}`,
      `${configs} --alter --entity-name reporting --add-config-file ${file}`,
      `${configs} --describe`,
      `${configs} --alter --entity-name former one --add-config-file ${file}`,
    ]);
    // Java reads the file as Latin-1, and its escapes are those of JSON.
    const given = readFileSync(at("given"), "latin1").trim().split("\n");
    expect(given.map((line) => JSON.parse(`"${line}"`) as unknown)).toEqual([
      "SCRAM-SHA-512=iterations=8192,password=secret1",
      `SCRAM-SHA-512=iterations=8192,password=a"b\\c=d,e ż😀`,
      expect.stringMatching(/=8191,password=[0-9a-f-]{36}$/),
    ]);
  });

  test.each(["--add-config-file", "--describe"])("fail when %s fails", (step) => {
    writeFileSync(at("credentials/nx.local"), "secret1");
    stub("home/bin/kafka-configs.sh", `case $* in *${step}*) exit 7 ;; esac`);
    expect(bring().status).toBe(7);
  });
});

describe("topics", () => {
  const topics = "kafka-topics.sh --bootstrap-server broker:1";
  const configs = "kafka-configs.sh --bootstrap-server broker:1 --entity-type topics";

  beforeEach(() => {
    // the output of Kafka 4.1
    writeFileSync(
      at("described"),
      [
        "Topic: orders.v1\tTopicId: _9icPOdISTqEiGgcaz-M5g\tPartitionCount: 3\tReplicationFactor: 3\tConfigs: segment.bytes=1",
        "\tTopic: orders.v1\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1,2\tElr: \tLastKnownElr: ",
        "Topic: other\tTopicId: n9h8BWYxQBmienji8QM1og\tPartitionCount: 9\tReplicationFactor: 1\tConfigs: ",
        "",
      ].join("\n"),
    );
    writeFileSync(
      at("configured"),
      [
        "Dynamic configs for topic orders.v1 are:",
        "  retention.ms=1000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=1000}",
        "  cleanup.policy=compact,delete sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:cleanup.policy=compact,delete}",
        "Dynamic configs for topic other are:",
        "  retention.ms=5 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=5}",
        "",
      ].join("\n"),
    );
    stub("home/bin/kafka-topics.sh", `case $* in *--describe) cat ${at("described")} ;; esac`);
    stub("home/bin/kafka-configs.sh", `case $* in *--describe) cat ${at("configured")} ;; esac`);
  });

  function declare(declared: Readonly<Record<string, readonly [number, number, ...string[]]>>) {
    const entries = Object.entries(declared);
    writeFileSync(at("topics/topics"), entries.map(([name, [n, r]]) => `${name} ${String(n)} ${String(r)}\n`).join(""));
    for (const [name, [, , ...config]] of entries) {
      writeFileSync(at("topics", `${name}.properties`), config.map((line) => `${line}\n`).join(""));
    }
    const { status, stderr } = run("topics.sh", { BOOTSTRAP: "broker:1", TOPICS: at("topics") });
    const changes = calls().filter((call) => !call.endsWith("--describe"));
    return { status, stderr, changes };
  }
  const same = ["cleanup.policy=compact,delete", "retention.ms=1000"] as const;

  test("that are as declared do not change, nor do undeclared topics", () => {
    expect(declare({ "orders.v1": [3, 3, ...same] })).toEqual({ status: 0, stderr: "", changes: [] });
  });

  test("that are missing are created", () => {
    expect(declare({ a: [1, 3], b: [6, 2, ...same] }).changes).toEqual([
      `${topics} --create --if-not-exists --topic a --partitions 1 --replication-factor 3`,
      `${topics} --create --if-not-exists --topic b --partitions 6 --replication-factor 2` +
        " --config cleanup.policy=compact,delete --config retention.ms=1000",
    ]);
  });

  test("get more partitions", () => {
    const { changes } = declare({ "orders.v1": [5, 3, ...same] });
    expect(changes).toEqual([`${topics} --alter --topic orders.v1 --partitions 5`]);
  });

  test("get changed configuration, and defaults for what is no longer declared", () => {
    const { changes } = declare({ "orders.v1": [3, 3, "max.message.bytes=7", "retention.ms=1000"] });
    const file = at("topics/orders.v1.properties");
    expect(changes).toEqual([
      `${configs} --alter --entity-name orders.v1 --add-config-file ${file} --delete-config cleanup.policy`,
    ]);
  });

  test("can lose all their own configuration", () => {
    expect(declare({ "orders.v1": [3, 3] }).changes).toEqual([
      `${configs} --alter --entity-name orders.v1 --delete-config cleanup.policy,retention.ms`,
    ]);
  });

  test("cannot lose partitions or change their replication factor: then nothing changes at all", () => {
    const { status, stderr, changes } = declare({ new: [1, 3], "orders.v1": [2, 3], other: [9, 3] });
    expect({ status, changes }).toEqual({ status: 1, changes: [] });
    expect(stderr).toContain(
      "topic orders.v1 has 3 partitions and cannot be reduced to 2: keys would move to other partitions." +
        ' Set kafka.topics["orders.v1"].partitions to 3 or more',
    );
    expect(stderr).toContain("topic other has replication factor 1, and this Job does not change it to 3");
  });

  test("fail when Kafka does not answer", () => {
    stub("home/bin/kafka-topics.sh", "exit 7");
    expect(declare({ a: [1, 3] }).status).toBe(7);
  });
});
