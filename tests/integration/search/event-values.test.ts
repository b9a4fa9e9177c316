/** Real Debezium between PostgreSQL and Kafka, whose servers have unusual parameters; and in the place of a hand-made connector. */
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { execFileSync } from "node:child_process";
import path from "node:path";
import type { ClusterApi } from "../../../components/kubernetes/client/api.ts";
import { connectorConfig, workerProperties } from "../../../components/stores/debezium/pods.ts";
import { loginModule, mechanism } from "../../../components/stores/kafka/user.ts";
import { readFiles } from "../../../components/kubernetes/objects/config-files.ts";
import { readFormerCapture } from "../../../components/ownership/hand-made/former-capture.ts";
import { beginHandover, endHandover } from "../../../components/ownership/hand-made/handover.ts";
import { debezium } from "../../../tools/local/images/debezium.ts";
import { kafka } from "../../../tools/local/images/kafka.ts";
import { types } from "../../support/event-types.ts";
import { eventually } from "../../support/eventually.ts";
import { settingsWith } from "../../support/preflight.ts";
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
  const created = primary.sql(`begin; create extension citext; create extension hstore;
    create type sale.order_status as enum ('new', 'paid'); create type sale.address as (street text, city text);
    create table sale.kinds (id int primary key, ${columns.map(({ type }, n) => `"${n} ${type}" ${type}`).join()});
    commit; insert into sale.kinds values (1, ${columns.map(({ sql }) => sql).join()})`);
  expect(created).toBe("");

  const files = readFiles(path.resolve(import.meta.dirname, "../../../components/stores/debezium"), [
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
  // The markers that end transactions are control batches, which are never compressed.
  expect(new Set(output.match(/(?<=isControl: false .*compresscodec: )\w+/g))).toEqual(new Set(["gzip"]));
});

test("in place of an idle hand-made connector, the layer's goes on without a gap or a snapshot, and writes the same form", async () => {
  const execute: ClusterApi["execute"] = (_, { argv: [program = "", ...args] }) => {
    const local = args.map((each) => mounted(each).replace("http://localhost:8083", address));
    if (program === "curl") return Promise.resolve(execFileSync(program, local, { encoding: "utf8" }));
    const { code, output } = primary.run(program, ...args);
    return code === 0 ? Promise.resolve(output) : Promise.reject(new Error(output));
  };
  const [api, place] = [{ execute } as ClusterApi, { namespace: "", pod: "", container: "" }];
  const declared = { ...settings.debezium, topicPrefix: "nx.seller", jsonSchemas: "key-and-value" } as const;
  const config = connectorConfig(declared, { ...database.config.postgresql, primary: database.config.postgresql });
  const former = {
    ...Object.fromEntries(
      Object.entries(config).filter(([key]) => /^(connector|plugin|topic|key|value)\.|^database\.[^i]/.test(key)),
    ),
    ...{ "publication.autocreate.mode": "disabled", "table.include.list": "sale.ticket" },
  };
  primary.sql(`select pg_drop_replication_slot('nx_debezium'); drop schema debezium cascade; drop publication nx_cdc;
    create table sale."Ticket" (id int primary key); insert into sale."Ticket" values (1), (2); create publication dbz_publication for all tables`);
  primary.sql('grant select on sale."Ticket" to cdc_user');
  await ask("PUT", "/connectors/former/config", former);
  const consumer = brokers.tool("console-consumer --topic nx.seller.sale.Ticket --from-beginning");
  const events = () =>
    (consumer.output().match(/^\{"schema".*\}$/gm) ?? []).map((line) => {
      const { op, before, after } = (
        JSON.parse(line) as { payload: Record<string, { id: number } | null> & { op: string } }
      ).payload;
      return `${op} ${String((after ?? before)?.id)}`;
    });
  await eventually(() => expect(events()).toHaveLength(2), patience);
  primary.sql('insert into sale."Ticket" values (3)');
  const args = {
    connector: "former",
    config: former,
    worker: place,
    primary: place,
    settings: declared,
    ownSlot: "nx_debezium",
  };
  const capture = await eventually(async () => {
    const read = await readFormerCapture(api, args);
    expect(read).not.toHaveProperty("obstacle");
    return read;
  });

  await ask("PUT", "/connectors/former/stop");
  await primary.until(() => primary.sql("select active from pg_replication_slots") === "f");
  primary.sql('insert into sale."Ticket" values (4)');
  await expect(beginHandover(api, capture, "ACCEPT", { timeoutMs: 0, pollMs: 0 })).rejects.toThrow(
    /far behind.*ACCEPT/,
  );
  expect(primary.sql("select slot_name from pg_replication_slots")).toBe("debezium");
  await ask("PUT", "/connectors/former/resume");
  await beginHandover(api, capture, "");
  await ask("DELETE", "/connectors/former");
  await primary.until(() => primary.sql("select bool_or(active) from pg_replication_slots") === "f");
  primary.sql('delete from sale."Ticket" where id = 1');
  database.prepareCapture("sale");
  await endHandover(api, capture, { name: "own", config, worker: place, primary: place });
  await ask("PUT", "/connectors/own/resume");
  primary.sql('insert into sale."Ticket" values (5)');

  await eventually(() => expect(events()).toContain("c 5"), patience);
  expect([...new Set(events())]).toEqual(["r 1", "r 2", "c 3", "c 4", "d 1", "c 5"]);
  // The other table of the schema is sent in full.
  await eventually(() => expect(primary.sql("select * from debezium.problems()")).toBe(""), patience);
  expect(events().filter((event) => event.startsWith("r"))).toHaveLength(2);
  await consumer.stop();
}, 900_000);
