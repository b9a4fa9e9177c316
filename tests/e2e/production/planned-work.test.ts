/** What an application sees of planned work. The longest waits are only printed, because they depend on the machine. */
import { setAll } from "../../suites/settings.ts";
import { eventually } from "../../support/eventually.ts";
import { list, type Pod } from "../support/kubernetes.ts";
import { drain, nodeOf } from "../support/nodes/nodes.ts";
import { allReady } from "../support/nodes/placement.ts";
import { deploySteadyClients, removeSteadyClients, withSteadyClients } from "../support/nodes/steady-clients.ts";
import { primaryPod } from "../support/production/cluster.ts";
import { healthy, printWatchdogLogs, storedPasswords, switchOverToReplica } from "../support/production/planned.ts";
import { pulumi } from "../support/stack.ts";

printWatchdogLogs();
beforeAll(deploySteadyClients);
beforeEach(healthy);
afterAll(removeSteadyClients);

/** Runs the clients from before the task until all pods are ready again. */
async function expectNoFailureDuring(task: () => Promise<void>): Promise<void> {
  const passwords = await storedPasswords();
  const results = await withSteadyClients(async () => {
    await task();
    await allReady();
  });
  // A master that has just taken over refuses writes until a replica follows it.
  const isExcused = (error: string) => error.includes("NOREPLICAS");
  console.info(`NOREPLICAS: ${results.flatMap(({ errors }) => errors).filter(isExcused).length} operations`);

  expect(results.flatMap(({ client, lost }) => lost.map((time) => `${client} lost the write of ${time}`))).toEqual([]);
  const seen = results
    .filter(({ client }) => client !== "node-pg with defaults")
    .map(({ client, unanswered, errors }) => ({
      client,
      unanswered,
      errors: [...new Set(errors.filter((error) => !isExcused(error)))],
    }));
  expect(seen).toEqual(["node-pg", "ioredis", "KafkaJS"].map((client) => ({ client, unanswered: 0, errors: [] })));
  expect(await storedPasswords()).toEqual(passwords);
}

/** Adds a millicore to each of these CPU requests, so that a second run on a kept cluster changes them too. */
async function raiseCpuRequests(sections: readonly string[]): Promise<void> {
  for (const path of sections.map((section) => `${section}.requests.cpu`)) {
    const current = await pulumi("config", "get", "--path", `bana-data-layer:${path}`);
    await pulumi(...setAll({ [path]: `${parseInt(current) + 1}m` }));
  }
}

test("a switchover fails no operation", () => expectNoFailureDuring(switchOverToReplica));

// If Kafka's brokers start at the same time, two cores are too few to end a switchover within the pause.
test.each([
  {
    what: "PostgreSQL and the poolers",
    sections: ["postgresql.primary", "pgbouncer.resources"],
    names: /^nx-postgresql-(\d+$|pooler-)/,
  },
  { what: "Redis and Kafka", sections: ["redis.resources", "kafka.resources"], names: /^nx-(redis|kafka)-\d+$/ },
])(
  "an update that restarts $what fails no operation",
  async ({ sections, names }) => {
    const restarting = async () => (await list<Pod>("pods")).filter(({ metadata }) => names.test(metadata.name));
    await raiseCpuRequests(sections);
    const former = new Set((await restarting()).map(({ metadata }) => metadata.uid));
    await expectNoFailureDuring(async () => {
      await pulumi("up", "--yes", "--skip-preview", "--suppress-outputs");
      // The update does not wait for the poolers' pods to stop.
      await eventually(
        async () => {
          const remaining = (await restarting()).filter(({ metadata }) => former.has(metadata.uid));
          expect(remaining.map(({ metadata }) => metadata.name)).toEqual([]);
        },
        { timeout: 240 },
      );
    });
  },
  1_800_000,
);

test("a drain of the primary's node fails no operation", async () => {
  const former = await primaryPod();
  const node = await nodeOf(former);
  await expectNoFailureDuring(() => drain(node));
  expect(await primaryPod()).not.toEqual(former);
});
