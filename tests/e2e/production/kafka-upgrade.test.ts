/** The upgrade of docs/kafka-on-strimzi.md under the real Strimzi, on three nodes, while clients write. */
import { commandsOf } from "../../support/page.ts";
import { launch } from "../support/launcher.ts";
import { Writers } from "../support/nodes/writers.ts";
import {
  chooseStrimzi,
  kafkaImages,
  kafkaServers,
  loggedVersion,
  serversScheduledSince,
} from "../support/production/strimzi.ts";
import { paste } from "../support/runbook.ts";
import { configure, copyOfConfiguration, pulumi, tryPulumi } from "../support/stack.ts";

const writers = new Writers();
const up = () => pulumi("up", "--yes", "--skip-preview", "--suppress-outputs");
const tool = (command: string) => launch(["connect", "kafka", "--", ...command.split(" ")]);

const page = "docs/kafka-on-strimzi.md";
const shownVersions = async () => (await paste(commandsOf(page, "Show the versions").join("\n"))).trim();
const finalizedMetadata = async () =>
  /metadata\.version\s.*FinalizedVersionLevel: (\S+)/.exec(await tool("kafka-features.sh describe"))?.[1];

/** Runs the commands in a section of the page, and returns the output of the last one. */
async function follow(title: string): Promise<string> {
  let output = "";
  for (const line of commandsOf(page, title, { "apache/kafka:": kafkaImages }))
    output = await (line === "pulumi up" ? up() : pulumi(...line.split(" ").slice(1)));
  return output;
}

beforeAll(async () => {
  await chooseStrimzi();
  await writers.deploy();
});
afterAll(() => writers.remove());

test("the upgrade to Kafka 4.2.0 restarts each server once, keeps the metadata version, and applies kafka.config", async () => {
  expect(await shownVersions()).toBe("4.1.1 4.1-IV1");
  // These settings share the upgrade's rolling restart, which takes minutes.
  await configure('kafka.config["num.io.threads"]', "16");
  // Read-only, and not spelled as Kafka reports it.
  await configure('kafka.config["auto.leader.rebalance.enable"]', "FALSE");
  const began = Date.now();
  await follow("Run the new version");

  // Nothing waits here, because the update must have waited.
  const servers = await kafkaServers();
  expect(await shownVersions()).toBe("4.2.0 4.1-IV1");
  expect(await Promise.all(servers.map(loggedVersion))).toEqual(Array(6).fill("4.2.0"));
  expect(await finalizedMetadata()).toBe("4.1-IV1");
  expect(await serversScheduledSince(began)).toEqual(servers.map(({ metadata }) => metadata.name).sort());
  const inForce = await tool("kafka-configs.sh --describe --all --broker 0");
  expect(inForce).toContain(" num.io.threads=16 ");
  expect(inForce).toContain(" auto.leader.rebalance.enable=false ");
  await writers.flow();
});

test("the metadata version rises without a restart, and the whole upgrade has lost nothing", async () => {
  const uids = async () => (await kafkaServers()).map(({ metadata }) => metadata.uid);
  const before = await uids();
  expect(await follow("Raise the metadata version")).toContain("the metadata version 4.1-IV1 rises");
  expect(await shownVersions()).toBe("4.2.0 4.2-IV1");
  expect(await finalizedMetadata()).toBe("4.2-IV1");
  expect(await writers.losses()).toEqual([]);
  // This reconciliation would also have restarted the servers if kafka.config differed from what Kafka reports.
  expect(await uids()).toEqual(before);
});

test("a number of threads that Kafka would reject is refused", async () => {
  const file = copyOfConfiguration("threads");
  await configure('kafka.config["num.io.threads"]', "64", file);
  const { code, stdout } = await tryPulumi(["preview"], file);
  expect(stdout).toContain("num.io.threads cannot go from 16 to 64");
  expect(code).not.toBe(0);
});
