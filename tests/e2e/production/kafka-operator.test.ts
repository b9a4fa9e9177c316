/** The stack `production` as it is shipped, with the real Strimzi on three nodes, while clients write. */
import { mandatoryPolicies } from "../../../tools/launcher/pulumi/policy-pack.ts";
import { runExamples } from "../../integration/develop/examples.ts";
import { succeed } from "../../support/command.ts";
import { eventually } from "../../support/eventually.ts";
import { blocksOf } from "../../support/page.ts";
import { ApplicationPod } from "../support/application-pod.ts";
import { removeApplication, start, startApplication, type ChangeEvent } from "../support/cdc.ts";
import { copyEquals } from "../support/consumer-copy.ts";
import { startForwarder } from "../support/forwarder.ts";
import { get } from "../support/kubernetes.ts";
import { launch, tryLaunch } from "../support/launcher.ts";
import { bringBack, drain, kill, noticedAsLost, workers } from "../support/nodes/nodes.ts";
import { redundant, workloadPods } from "../support/nodes/placement.ts";
import { Writers } from "../support/nodes/writers.ts";
import { pageShell } from "../support/page-shell.ts";
import { sql } from "../support/production/cluster.ts";
import { chooseShippedProduction } from "../support/production/shipped.ts";
import { kafkaServers, loggedVersion } from "../support/production/strimzi.ts";
import { describeStrimziRunbook } from "../support/production/strimzi-runbook.ts";
import { Applications } from "../support/rotated-applications.ts";
import { configure, planned, pulumiCommand } from "../support/stack.ts";
import { expectOnlyVerifiedTls, expectToolsToConnect } from "../support/tls/checks.ts";

// This layer keeps both cores busy. Its first deployment alone takes about the 20 minutes that other tests allow a command.
const updateSeconds = 1800;
jest.setTimeout((updateSeconds + 600) * 1000);

function up(flags: readonly string[] = ["--skip-preview"]): Promise<string> {
  const { command, args, options } = pulumiCommand(["up", "--yes", "--suppress-outputs", ...flags]);
  return succeed(command, args, { ...options, timeout: updateSeconds });
}

const writers = new Writers();
const client = new ApplicationPod("reports", "client-rights.mjs", {
  namespace: "nx-backend",
  secret: "nx-client-reports",
});
const ask = async (...args: string[]): Promise<unknown> => JSON.parse(await client.run(args, { timeout: 120 }));
const events = "nx_seller_core.public.acknowledged";
const failures: number[] = [];
const patience = { timeout: 300, interval: 3 };

/**
 * Each row of the writers also changes or deletes a customer, so that a copy depends on the order of the events. A customer changes for
 * only three seconds, or later events would repair a wrong copy.
 */
const customers = `set role nx_seller_operator;
  create table sale.customers (id int primary key, note text);
  create function sale.change_customer() returns trigger language plpgsql as $$
  begin
    insert into sale.customers values (new.id / 3000, new.id) on conflict (id) do update set note = excluded.note;
    delete from sale.customers where id = new.id / 3000 - 1 and id % 4 = 0;
    return null;
  end $$;
  create trigger change_customer after insert on public.acknowledged for each row execute function sale.change_customer()`;
const customerEvents = "nx_seller_core.sale.customers";

/** Stops the writers until a new consumer's copy equals the table, and returns the events that it has read. */
async function readCopy(): Promise<readonly ChangeEvent[]> {
  await Promise.all([writers.remove(), startApplication()]);
  const consumer = start<ChangeEvent>("follow", customerEvents);
  await copyEquals(consumer, "sale.customers", sql);
  await Promise.all([removeApplication(), writers.start()]);
  return consumer.lines;
}

/** Every worker has a broker and a controller. This one does not have the only Typesense node. */
async function expendableNode(): Promise<string> {
  const single = (await workloadPods()).filter(({ metadata }) => /^nx-typesense-\d/.test(metadata.name));
  const node = workers.find((worker) => single.every(({ spec }) => spec.nodeName !== worker));
  if (node === undefined) throw new Error("every worker runs Typesense");
  return node;
}

beforeAll(async () => {
  await chooseShippedProduction();
  await configure("clients.reports.kafka.read[0]", events);
  await configure("clients.reports.kafka.write[1]", "reports.");
  await up(mandatoryPolicies);
  await Promise.all([writers.start(), client.start()]);
  await sql(customers);
});
afterAll(() => Promise.all([writers.remove(), client.remove(), removeApplication()]));

test("the first deployment runs Kafka 4.2.0, can lose any node, brings rows to the events and the search, and leaves no change", async () => {
  expect(await Promise.all((await kafkaServers()).map(loggedVersion))).toEqual(Array(6).fill("4.2.0"));
  await redundant();
  expect(await writers.losses()).toEqual([]);
  expect(await planned()).toEqual([]);
});

test("a client has its rights, and no others", async () => {
  const refused = { refused: expect.stringMatching(/uthoriz/) as unknown };
  expect(await ask("consume", events, "reports.rows")).toHaveProperty("after.id");
  expect(await ask("produce", "reports.daily", "7")).toEqual([0]);
  expect(await ask("consume", "nx.written", "reports.others")).toEqual(refused);
  expect(await ask("send", events)).toEqual(refused);
});

test("all examples of docs/clients.md run on the host, through the forwarder", async () => {
  const forwarder = await startForwarder();
  const { printed, expected } = await runExamples(forwarder.env, /./).finally(forwarder.stop);
  expect(printed).toEqual(expected);
});

test("after the cut of docs/develop.md, the topic no longer has an erased customer", async () => {
  await sql("insert into sale.customers values (1000, 'erasable'); delete from sale.customers where id = 1000");
  const now = await sql("select now()");
  await eventually(async () => (await sql(`select debezium.captured_until() > '${now}'`)) === "t", patience);
  const readsErased = async () => JSON.stringify(await readCopy()).includes("erasable");
  expect(await readsErased()).toBe(true);
  const [send = "", cut = ""] = blocksOf("docs/develop.md", "Cut a topic", "sh");
  const type = pageShell("");
  await type(send);
  await eventually(() => launch(["status"]), patience);
  expect(await type(cut)).toContain("low_watermark");
  expect(await readsErased()).toBe(false);
});

test("a rotation with overlap fails no operation, except in Typesense's restart, and then every node refuses generation 1", async () => {
  const [first, second] = [new Applications("1"), new Applications("2")];
  try {
    await first.start();
    await first.prepare();
    await first.work();
    await configure("rotation.generations", "1,2");
    await up();
    await second.start();
    await second.work();
    await first.stop();
    expect([...first.takeErrors(), ...second.takeErrors()]).toEqual([]);

    await Promise.all([writers.restart(), client.remove().then(() => client.start())]);
    await configure("rotation.generations", "2");
    await up();
    await first.expectLogins("refused");
    await second.stop();
    expect(second.takeErrors().filter((error) => !error.startsWith("typesense: "))).toEqual([]);
  } finally {
    await Promise.all([first.remove(), second.remove()]);
  }
  expect(await writers.losses()).toEqual([]);
});

test("a drain ends, and loses nothing", async () => {
  await drain(await expendableNode());
  await redundant();
  expect(await writers.losses()).toEqual([]);
});

test("while a node is dead, writes go on, status fails, and an update adds a user's right", async () => {
  const node = await expendableNode();
  await kill(node);
  failures.push(Date.now());
  try {
    await noticedAsLost(node);
    await writers.flow();
    expect((await tryLaunch(["status"])).code).toBe(1);
    await configure("clients.reports.kafka.read[1]", "nx.written");
    expect(await up()).toContain("Not waiting for Kafka nx");
    await eventually(async () => expect(await ask("topics")).toContain("nx.written"));
  } finally {
    await bringBack(node);
  }
  await redundant();
  expect(await writers.losses(...failures)).toEqual([]);
});

describeStrimziRunbook(writers);

async function stepTo(mode: string): Promise<void> {
  await configure("tls.mode", mode);
  await up();
  await writers.flow();
  await writers.restart();
}

test("the next update waits for Kafka again, and its step to tls.mode offered keeps all streams flowing", async () => {
  await stepTo("offered");
  const { metadata } = await get("kafka", { namespace: "nx-broker", name: "nx" });
  expect(metadata.annotations).not.toHaveProperty(["pulumi.com/skipAwait"]);
});

test("the step to tls.mode required keeps all streams flowing, and a preview then shows no change", async () => {
  await stepTo("required");
  expect(await planned()).toEqual([]);
});

test("with tls.mode required, only verified TLS connects", async () => {
  await expectOnlyVerifiedTls();
  await expectToolsToConnect();
});

test("the step back, with new keys, loses nothing", async () => {
  await configure("tls.mode", "offered");
  await configure("tls.keyVersion", "2");
  await up();
  await writers.flow();
  await writers.restart({ APP_ENV_TLS_CA: "" });
  expect(await writers.losses(...failures)).toEqual([]);
});

test("at the end, a consumer's copy equals its table", async () => {
  expect(new Set((await readCopy()).map(({ op }) => op))).toEqual(new Set(["r", "c", "u", "d", "tombstone"]));
});
