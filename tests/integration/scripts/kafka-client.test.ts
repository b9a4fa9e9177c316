import { afterAll, expect, test } from "@jest/globals";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";

const folder = mkdtempSync(path.join(tmpdir(), "bana-kafka-client-"));
afterAll(() => rmSync(folder, { recursive: true }));

const script = readFileSync(path.resolve(import.meta.dirname, "../../../tools/launcher/connect/kafka.sh"), "utf8");

/** The arguments that a tool gets from `npm run connect -- kafka`, in a pod whose /tmp is the folder. */
function argumentsOf(tool: string): string {
  writeFileSync(path.join(folder, tool), '#!/bin/sh\necho "$*"\n', { mode: 0o755 });
  const env = { PATH: `${folder}:${process.env["PATH"] ?? ""}` };
  const args = [
    "-euc",
    script.replaceAll("=/tmp", `=${folder}`).replace("/opt/kafka/libs", folder),
    "kafka.sh",
    tool,
    "--group",
    "one",
  ];
  return execFileSync("sh", args, { env, encoding: "utf8" }).replace(folder, "/tmp").trim();
}

test("on Strimzi, Kafka's tools use the replication listener with the broker's certificate", () => {
  const providers = [
    "config.providers=strimzisecrets",
    "config.providers.strimzisecrets.class=io.strimzi.kafka.KubernetesSecretConfigProvider",
  ];
  const stores = ["ssl.keystore.key=${strimzisecrets:nx-broker/nx-kafka-0:nx-kafka-0.key}", "ssl.truststore.type=PEM"];
  // In the form of Strimzi 1.0.1's KafkaBrokerConfigurationBuilder.
  const broker = [
    ...providers,
    "advertised.listeners=REPLICATION-9091://nx-kafka-0.brokers:9091,CLIENT-9092://nx-kafka-0.brokers:9092",
    ...["controlplane-9090", "replication-9091"].flatMap((listener) =>
      [...stores, "ssl.client.auth=required"].map((line) => `listener.name.${listener}.${line}`),
    ),
  ];
  writeFileSync(path.join(folder, "strimzi.properties"), `${broker.join("\n")}\n`);
  const expected = (option: string) =>
    `--bootstrap-server nx-kafka-0.brokers:9091 ${option} /tmp/client.properties --group one`;
  expect(argumentsOf("kafka-consumer-groups.sh")).toBe(expected("--command-config"));
  expect(argumentsOf("kafka-console-consumer.sh")).toBe(expected("--consumer.config"));
  for (const [version, option] of [
    ["4.1.1", "--consumer.config"],
    ["4.2.0", "--command-config"],
  ] as const) {
    const jar = path.join(folder, `kafka-clients-${version}.jar`);
    writeFileSync(jar, "");
    expect(argumentsOf("kafka-console-consumer.sh")).toBe(expected(option));
    rmSync(jar);
  }
  const client = readFileSync(path.join(folder, "client.properties"), "utf8");
  expect(client.trim().split("\n")).toEqual(["security.protocol=SSL", ...providers, ...stores]);
});
