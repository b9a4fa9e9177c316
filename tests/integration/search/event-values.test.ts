/** Real Debezium between PostgreSQL and Kafka, whose servers have unusual parameters. */
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import path from "node:path";
import { connectorConfig, workerProperties } from "../../../components/debezium/pods.ts";
import { loginModule, mechanism } from "../../../components/kafka/user.ts";
import { readFiles } from "../../../components/kubernetes/config-files.ts";
import { debezium } from "../../../tools/local/images/debezium.ts";
import { kafka } from "../../../tools/local/images/kafka.ts";
import { types } from "../../e2e/support/event-types.ts";
import { eventually } from "../../e2e/support/eventually.ts";
import { settingsWith } from "../../unit/program/preflight.ts";
import { Brokers } from "../scripts/brokers.ts";
import { Container, type Started } from "../scripts/container.ts";
import { SearchDatabase } from "./servers.ts";
import { setUnusualParameters } from "./unusual-parameters.ts";

const database = new SearchDatabase(25520);
const { primary } = database.pair;
const address = "http://127.0.0.1:25522";
const settings = settingsWith({
  kafka: { config: { "compression.type": "lz4", "offsets.topic.num.partitions": 1 } },
  debezium: { capture: ["sale"], topicPartitions: 1 },
});
const columns = [
  ...types.filter(({ sql }) => sql !== "default"),
  { type: "float8", sql: "0.1::float8 + 0.2" },
  { type: "interval", sql: "'-1 day -02:00'" },
  { type: "date[]", sql: "'{2026-02-01}'" },
  { type: "money", sql: "-1234.56" },
];
const patience = { timeout: 240 };
let brokers: Brokers;
let pod: Container;
let worker: Started;

const mounted = (text: string) => text.replaceAll("/credentials", "/tmp/credentials");
const ask = (method: string, route: string, body?: object) =>
  eventually(async () => {
    const headers = { "content-type": "application/json" };
    const answer = await fetch(address + route, {
      method,
      headers,
      ...(body && { body: mounted(JSON.stringify(body)) }),
    });
    if (!answer.ok) throw new Error(await answer.text());
  }, patience);

/** The row as a new connector's snapshot has it, and as a change has it. */
async function capture(topicPrefix: string): Promise<object[]> {
  const source = { ...database.config.postgresql, primary: database.config.postgresql };
  await ask("PUT", `/connectors/${topicPrefix}/config`, connectorConfig({ ...settings.debezium, topicPrefix }, source));
  const consumer = brokers.tool(`console-consumer --topic ${topicPrefix}.sale.kinds --from-beginning`);
  const event = (op: string) =>
    eventually(() => {
      const line = consumer
        .output()
        .split("\n")
        .find((each) => each.includes(`"op":"${op}"`));
      if (line === undefined) throw new Error(worker.output().slice(-3000));
      return (JSON.parse(line) as { after: object }).after;
    }, patience);
  const read = await event("r");
  primary.sql("update sale.kinds set id = id");
  const changed = await event("u");
  await Promise.all([consumer.stop(), ask("DELETE", `/connectors/${topicPrefix}`)]);
  await primary.until(() => primary.sql("select active from pg_replication_slots") === "f");
  return [read, changed];
}

beforeAll(async () => {
  [brokers, pod] = [new Brokers(await Container.of(kafka), 25523), await Container.of(debezium)];
  await database.start();
  await brokers.start(settings.kafka, ["capture"]);
  const created = primary.sql(`create extension citext; create extension hstore;
    create type sale.order_status as enum ('new', 'paid'); create type sale.address as (street text, city text);
    create table sale.kinds (id int primary key, ${columns.map(({ type }, n) => `"${n} ${type}" ${type}`).join()});
    insert into sale.kinds values (1, ${columns.map(({ sql }) => sql).join()})`);
  expect(created).toBe("");

  const files = readFiles(path.resolve(import.meta.dirname, "../../../components/debezium"), [
    "connect-distributed.properties",
    "log4j.properties",
  ]);
  const store = { bootstrapServers: brokers.addresses("CLIENT").join(), saslMechanism: mechanism };
  const properties = mounted(workerProperties(files["connect-distributed.properties"], settings.debezium, store));
  pod.mount("config", { ...files, worker: `${properties}\nlisteners=${address}\n` });
  pod.mount("credentials/postgresql", { username: "cdc_user", password: "cdc_user-first" });
  pod.mount("credentials/kafka", { "sasl.jaas.config": loginModule("capture", "capture") });
  worker = pod.start(["/kafka/bin/connect-distributed.sh", "/tmp/config/worker"], {
    ...{ POD_IP: "127.0.0.1", LOG_DIR: "/tmp", KAFKA_HEAP_OPTS: "-Xmx608m" },
    KAFKA_LOG4J_OPTS: "-Dlog4j.configuration=file:/tmp/config/log4j.properties",
  });
}, 900_000);
afterAll(async () => {
  await Promise.all([pod.remove(), brokers.pod.remove()]);
  await database.remove();
});

test("events of every type have the same values as with PostgreSQL's defaults", async () => {
  const usual = await capture("usual");
  for (const row of usual)
    expect(Object.values(row)).toEqual(expect.arrayContaining([0.1 + 0.2, "P1Y2M3DT4H5M6.5S", "xin chào"]));
  await setUnusualParameters(primary);
  expect(await capture("unusual")).toEqual(usual);
}, 900_000);

test("events keep the producer's codec, whatever the brokers' is", async () => {
  const segment = "/tmp/data-0/usual.sale.kinds-0/00000000000000000000.log";
  const { output } = await brokers.pod.run(["/opt/kafka/bin/kafka-dump-log.sh", "--files", segment]);
  expect(new Set(output.match(/(?<=compresscodec: )\w+/g))).toEqual(new Set(["gzip"]));
});
