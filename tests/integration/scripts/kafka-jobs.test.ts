/** Kafka's Jobs, against real brokers. broker-rights.test.ts tests what the ACLs allow. */
import "../../support/search/kafka-library.ts";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { pipeline } from "node:stream";
import { createServer } from "node:tls";
import {
  Admin,
  alterPartitionReassignmentsV0,
  Connection,
  createTopicsV7,
  describeConfigsV4,
  metadataV12,
} from "@platformatic/kafka";
import { offsetsTopic } from "../../../components/contract/topics.ts";
import { clientsOf } from "../../../components/settings/clients.ts";
import { aclFiles } from "../../../components/stores/kafka/statefulset/acls.ts";
import { topicFiles } from "../../../components/stores/kafka/statefulset/pods.ts";
import { mechanism } from "../../../components/stores/kafka/user.ts";
import { kafka } from "../../../tools/local/images/kafka.ts";
import { succeed } from "../../support/command.ts";
import { eventually } from "../../support/eventually.ts";
import { settingsWith } from "../../support/preflight.ts";
import { Brokers } from "./brokers.ts";
import { Container } from "./container.ts";

let brokers: Brokers;
let admin: Admin;
const folder = mkdtempSync(path.join(tmpdir(), "bana-kafka-jobs-"));

beforeAll(async () => {
  brokers = new Brokers(await Container.of(kafka), 25570);
  await brokers.start(settingsWith({ kafka: { enforceClientRights: true } }).kafka, []);
  admin = new Admin({ clientId: "test", bootstrapBrokers: brokers.addresses("INTERNAL") });
}, 15 * 60_000);
afterAll(async () => {
  await admin.close();
  await brokers.pod.remove();
  rmSync(folder, { recursive: true });
});

async function certificateFor(host: string) {
  const file = path.join(folder, host);
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${host} -addext subjectAltName=DNS:${host}`;
  await succeed("openssl", [...request.split(" "), "-keyout", `${file}.key`, "-out", file]);
  return { file, cert: readFileSync(file), key: readFileSync(`${file}.key`) };
}

/** Waits until every broker accepts the password, or every broker refuses it. */
const expectLogin = (username: string, password: string, result: "accepted" | "PLT_KFK_AUTHENTICATION") =>
  eventually(async () => {
    for (const address of brokers.addresses("CLIENT")) {
      const connection = new Connection("test", { sasl: { mechanism, username, password } });
      const answer = await Promise.resolve(connection.connect("127.0.0.1", Number(address.split(":")[1]))).then(
        () => "accepted",
        (error: Error & { code: string; cause?: { code: string } }) => error.cause?.code ?? error.code,
      );
      await connection.close();
      expect(answer).toBe(result);
    }
  });

describe("users", () => {
  const odd = ' a\\b,c=[d]"ä';

  test("get their passwords, and undeclared users are locked once, unless a takeover has kept them", async () => {
    const first = { stays: odd, rotated: "old", removed: "old", adopted: "old" };
    expect(await brokers.job("users", {}, first)).toMatchObject({ code: 0 });
    await expectLogin("removed", "old", "accepted");

    const apply = () => brokers.job("users", { "other-users": "adopted\n" }, { stays: odd, rotated: "new" });
    expect(await apply()).toEqual({ code: 0, output: "set the passwords of 2 users\nlocked the user removed\n" });
    await expectLogin("removed", "old", "PLT_KFK_AUTHENTICATION");
    await expectLogin("rotated", "old", "PLT_KFK_AUTHENTICATION");
    await expectLogin("rotated", "new", "accepted");
    await expectLogin("adopted", "old", "accepted");
    await expectLogin("stays", odd, "accepted");
    expect(await apply()).toEqual({ code: 0, output: "set the passwords of 2 users\n" });
  });

  test("are set through the next broker if the first is down, and the Job fails if all are", async () => {
    const down = "127.0.0.1:25579";
    const BOOTSTRAP = [down, ...brokers.addresses("INTERNAL")].join();
    expect(await brokers.job("users", {}, { late: "a" }, { BOOTSTRAP })).toMatchObject({ code: 0 });
    await expectLogin("late", "a", "accepted");
    expect(await brokers.job("users", {}, {}, { BOOTSTRAP: down, PATIENCE_SECONDS: "0" })).toEqual({
      code: 1,
      output: expect.stringContaining("ECONNREFUSED"),
    });
  });

  test("are set over TLS only at a broker whose certificate is trusted and has its name", async () => {
    const [own, other] = await Promise.all([certificateFor("localhost"), certificateFor("elsewhere")]);
    const applyAt = async (served: typeof own, trusted: typeof own) => {
      // Ends TLS in front of a broker's listener.
      const listener = createServer(served, (socket) => {
        const broker = connect(Number(brokers.addresses("INTERNAL")[0]?.split(":")[1]), "127.0.0.1");
        pipeline(socket, broker, socket, () => undefined);
      });
      await once(listener.listen(25579, "127.0.0.1"), "listening");
      const env = { BOOTSTRAP: "localhost:25579", TLS_CA: trusted.file, PATIENCE_SECONDS: "0" };
      return brokers.job("users", {}, { encrypted: "a" }, env).finally(() => listener.close());
    };
    expect(await applyAt(own, other)).toEqual({ code: 1, output: expect.stringContaining("self-signed certificate") });
    expect(await applyAt(other, other)).toEqual({ code: 1, output: expect.stringContaining("does not match") });
    expect(await applyAt(own, own)).toMatchObject({ code: 0 });
    await expectLogin("encrypted", "a", "accepted");
  });
});

test("an ACL that reading and writing share is requested once", async () => {
  const { clients } = settingsWith({ clients: { reports: { kafka: { read: ["reports."], write: ["reports."] } } } });
  // Five operations on the topics, and two each on the groups and the transactional IDs. Everybody had rights on six types of resources.
  expect(await brokers.job("acls", aclFiles(["reports"], clientsOf(clients, "kafka"), []))).toEqual({
    code: 0,
    output: "added 9 ACLs, and removed 6\n",
  });
});

describe("topics", () => {
  const declare = (topics: object) =>
    brokers.job("topics", topicFiles(settingsWith({ kafka: { topics } }).kafka.topics));

  /** Waits until a topic has these partitions and replicas, and these properties of its own. */
  const expectTopic = (topic: string, partitions: number, replicas: number, config: object) =>
    eventually(async () => {
      const found = (await admin.metadata({ topics: [topic], forceUpdate: true })).topics.get(topic);
      expect(found?.partitions.map((each) => each.replicas.length)).toEqual(Array(partitions).fill(replicas));
      const [described] = await admin.describeConfigs({ resources: [{ resourceType: 2, resourceName: topic }] });
      const own = described?.configs.filter(({ configSource }) => configSource === 1) ?? [];
      expect(Object.fromEntries(own.map(({ name, value }) => [name, value]))).toEqual(config);
    });

  test("are created and changed as declared, and others stay as they are", async () => {
    const config = { "cleanup.policy": "compact,delete", "retention.ms": "1000" };
    const first = { "orders.v1": { partitions: 2, config }, other: { partitions: 1, replicationFactor: 2, config } };
    expect(await declare(first)).toMatchObject({ code: 0 });
    await expectTopic("orders.v1", 2, 3, config);
    expect(await declare(first)).toEqual({ code: 0, output: "" });

    const changed = { "max.message.bytes": "7000", "retention.ms": "2000" };
    expect(await declare({ "orders.v1": { partitions: 3, config: changed } })).toMatchObject({ code: 0 });
    await expectTopic("orders.v1", 3, 3, changed);
    expect(await declare({ "orders.v1": { partitions: 3 } })).toMatchObject({ code: 0 });
    await expectTopic("orders.v1", 3, 3, {});
    await expectTopic("other", 1, 2, config);
  });

  test("cannot lose partitions or change their replication factor: then nothing changes at all", async () => {
    const { code, output } = await declare({
      new: { partitions: 1 },
      "orders.v1": { partitions: 2 },
      other: { partitions: 9 },
    });
    expect(code).toBe(1);
    expect(output).toContain("topic orders.v1 has 3 partitions and cannot be reduced to 2");
    expect(output).toContain("topic other has replication factor 2, and this Job does not change it to 3");
    expect(await admin.listTopics()).not.toContain("new");
  });

  test("that Kafka refuses fail the Job with Kafka's reason", async () => {
    expect(await declare({ bad: { partitions: 1, config: { "cleanup.policy": "never" } } })).toEqual({
      code: 1,
      output: expect.stringContaining("Invalid value never for configuration cleanup.policy"),
    });
  });

  describe("while a broker is down", () => {
    const first = new Connection("test");
    const partitionOf = async (topic: string) =>
      (
        await metadataV12.api
          .async(first, [topic], false)
          .catch((error: { response: metadataV12.MetadataResponse }) => error.response)
      ).topics[0]?.partitions[0];

    beforeAll(async () => {
      await first.connect("127.0.0.1", Number(brokers.addresses("INTERNAL")[0]?.split(":")[1]));
      const topics = Object.entries({ leaderless: 2, moving: 0, [offsetsTopic.name]: 0 }).map(([name, broker]) => ({
        ...{ name, numPartitions: -1, replicationFactor: -1, configs: [] },
        assignments: [{ partitionIndex: 0, brokerIds: [broker] }],
      }));
      await createTopicsV7.api.async(first, topics, 60_000, false);
      await brokers.stopNode(2);
      await eventually(async () => expect(await partitionOf("leaderless")).toMatchObject({ leaderId: -1 }));
      // This move cannot end.
      const move = { name: "moving", partitions: [{ partitionIndex: 0, replicas: [2] }] };
      await alterPartitionReassignmentsV0.api.async(first, 60_000, true, [move]);
      await eventually(async () => expect((await partitionOf("moving"))?.replicaNodes).toHaveLength(2));
    }, 5 * 60_000);
    afterAll(() => first.close());

    test("a partition without a leader does not keep the users' Job from configuring Debezium's offsets", async () => {
      expect(await brokers.job("users")).toMatchObject({ code: 0 });
      await eventually(async () => {
        const { results } = await describeConfigsV4.api.async(first, [
          { resourceType: 2, resourceName: offsetsTopic.name, configurationKeys: null },
        ]);
        const own = results[0]?.configs.filter(({ configSource }) => configSource === 1) ?? [];
        expect(Object.fromEntries(own.map(({ name, value }) => [name, value]))).toEqual(offsetsTopic.config);
      });
    });

    test("a topic without a leader, and one whose partitions are all moving, can be configured", async () => {
      const topic = { partitions: 1, replicationFactor: 1, config: { "retention.ms": "1000" } };
      expect(await declare({ leaderless: topic, moving: topic })).toEqual({
        code: 0,
        output: expect.stringContaining("configured the topic leaderless\nconfigured the topic moving\n"),
      });
    });
  });
});
