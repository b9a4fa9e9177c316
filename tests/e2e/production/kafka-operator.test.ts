/** Kafka under the real Strimzi, on three nodes, while clients write. */
import { ApplicationPod } from "../support/application-pod.ts";
import { eventually } from "../support/eventually.ts";
import { kubectl } from "../support/kubernetes.ts";
import { launch, tryLaunch } from "../support/launcher.ts";
import { bringBack, drain, kill, nodeOf, noticedAsLost } from "../support/nodes/nodes.ts";
import { redundant } from "../support/nodes/placement.ts";
import { Writers } from "../support/nodes/writers.ts";
import { primaryPod } from "../support/production/cluster.ts";
import { chooseStrimzi } from "../support/production/strimzi.ts";
import { configure, copyOfConfiguration, planned, pulumi, tryPulumi } from "../support/stack.ts";
import { expectOnlyVerifiedTls, expectToolsToConnect } from "../support/tls/checks.ts";

const writers = new Writers();
const client = new ApplicationPod("reports", "client-rights.mjs", {
  namespace: "nx-backend",
  secret: "nx-client-reports",
});
const ask = async (...args: string[]): Promise<unknown> => JSON.parse(await client.run(args, { timeout: 120 }));
const up = () => pulumi("up", "--yes", "--skip-preview", "--suppress-outputs");
const tool = (command: string) => launch(["connect", "kafka", "--", ...command.split(" ")]);
const events = "nx_seller_core.public.acknowledged";
const failures: number[] = [];

beforeAll(async () => {
  await chooseStrimzi();
  await configure("clients.reports.kafka.read[0]", events);
  await configure("clients.reports.kafka.write[0]", "reports.");
  await writers.deploy();
  await client.start();
});
afterAll(() => Promise.all([writers.remove(), client.remove()]));

test("rows reach the events and the search, no two brokers or controllers share a node, and a second preview shows no change", async () => {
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

test("kafka.config takes effect, and the next reconciliation restarts no broker", async () => {
  const servers = ["--namespace=nx-broker", "--selector=strimzi.io/name=nx-kafka"];
  const uids = () => kubectl(["get", "pods", ...servers, "--output=jsonpath={.items[*].metadata.uid}"]);
  await configure('kafka.config["num.io.threads"]', "16");
  // Read-only, and not spelled as Kafka reports it.
  await configure('kafka.config["auto.leader.rebalance.enable"]', "FALSE");
  await up();
  const inForce = await tool("kafka-configs.sh --describe --all --broker 0");
  expect(inForce).toContain(" num.io.threads=16 ");
  expect(inForce).toContain(" auto.leader.rebalance.enable=false ");
  const before = await uids();
  await configure("kafka.strimzi.cruiseControl.requests.cpu", "90m");
  await up();
  expect(await uids()).toBe(before);
});

test("a number of threads that Kafka would reject is refused", async () => {
  const file = copyOfConfiguration("threads");
  await configure('kafka.config["num.io.threads"]', "64", file);
  const { code, stdout } = await tryPulumi(["preview"], file);
  expect(stdout).toContain("num.io.threads cannot go from 16 to 64");
  expect(code).not.toBe(0);
});

test("a drain ends, and loses nothing", async () => {
  await drain("worker-2");
  await redundant();
  expect(await writers.losses()).toEqual([]);
});

test("while a node is dead, writes go on, status fails, and an update adds a user's right", async () => {
  const node = await nodeOf(await primaryPod());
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
  await up();
  expect(await writers.losses(...failures)).toEqual([]);
  expect(await planned()).toEqual([]);
});

test.each(["offered", "required"])("the step to tls.mode %s keeps all streams flowing", async (mode) => {
  await configure("tls.mode", mode);
  await up();
  await writers.flow();
  await writers.restart();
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
