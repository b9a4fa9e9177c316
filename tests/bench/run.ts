/**
 * `npm run bench`: measures the project's performance and prints it with its limits. Exceeding a limit is not an error,
 * but losing data is.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Environment, prepare, pulumiEnvironment } from "../../tools/launcher/pulumi/environment.ts";
import { defaultStack, stateDirectory, type Target } from "../../tools/launcher/pulumi/target.ts";
import { screenReporter } from "../../tools/launcher/terminal/report.ts";
import { checkout } from "../../tools/launcher/versions.ts";
import { status } from "../../tools/local/index.ts";
import { clusterId } from "../../tools/local/node/spec.ts";
import { type Session, sessionVariable } from "../e2e/support/session.ts";
import { backfill } from "./backfill.ts";
import { codec } from "./codec.ts";
import { commandStart } from "./commands.ts";
import { failover } from "./failover.ts";
import { forward } from "./forward.ts";
import { growth } from "./growth.ts";
import { idle, idlePeriod } from "./idle.ts";
import { kafkaJobs } from "./kafka-jobs.ts";
import { kafka } from "./kafka.ts";
import { inTurns, type Measurement, seconds, table, timed } from "./measure.ts";
import { memory } from "./memory.ts";
import { nodes } from "./nodes.ts";
import { policyPack } from "./policy-pack.ts";
import { postgresql } from "./postgresql.ts";
import { previews } from "./previews.ts";
import { provisioning } from "./provisioning.ts";
import { redisFailover } from "./redis-failover.ts";
import { redis } from "./redis.ts";
import { scale } from "./scale.ts";
import { search } from "./search.ts";
import { sessionReset } from "./session-reset.ts";
import { tls } from "./tls.ts";

/** The benchmark's own clusters and stacks, separate from those of `npm start`. */
const local: Target = { name: "bench", stack: defaultStack };
const production: Target = { name: "bench-production", stack: "local-production" };
const threeNodes: Target = { name: "bench-nodes", stack: "local-production" };
const idleSeconds = 60;

const report = screenReporter(join(checkout, ".state", "bench-logs"));
const launcher = (command: string, { name }: Target, ...options: readonly string[]): Promise<number> =>
  timed(process.execPath, [join(checkout, "tools", "launcher", "bootstrap.mjs"), command, "--state", name, ...options]);
const start = (target: Target): Promise<number> =>
  launcher("start", target, "--stack", target.stack, "--nodes", target === threeNodes ? "3" : "1");

/** Measurements on a running stack. */
interface Part {
  readonly title: string;
  /** @default local */
  readonly target?: Target;
  readonly run: (environment: Environment) => Promise<Measurement[]>;
}

/** By their names on the command line. */
const parts: Readonly<Record<string, Part>> = {
  start: {
    title: "npm start with everything up",
    run: async () => {
      const { again } = await inTurns(3, { again: () => start(local) });
      return [seconds("npm start with everything up", again, 10)];
    },
  },
  memory: {
    title: `Memory after ${idleSeconds} s idle`,
    run: async ({ stateDir }) => {
      await sleep(idleSeconds * 1000);
      return memory(clusterId(stateDir));
    },
  },
  previews: { title: "Previews and updates without changes", run: previews },
  growth: { title: "Previews at ten times the size", run: async (environment) => [await growth(environment)] },
  policies: { title: "Policy pack", run: policyPack },
  provisioning: { title: "Provisioning on an empty cluster", run: async () => [await provisioning()] },
  redis: { title: "redis-benchmark", run: redis },
  postgresql: { title: "pgbench", run: postgresql },
  pooler: { title: "pgbench with and without session reset", run: sessionReset },
  kafka: { title: "kafka-producer-perf-test", run: kafka },
  codec: { title: "Codecs of change events", run: codec },
  backfill: { title: "A million rows in one transaction", run: backfill },
  search: { title: "Search that follows the database", run: search },
  idle: { title: "Idle stores with 100 MB each", run: idle },
  forward: { title: "Forwarded ports", run: forward },
  tls: { title: "Writes with TLS and without", run: tls },
  failover: { title: "Failovers of PostgreSQL", target: production, run: () => failover() },
  "redis-failover": { title: "Failovers of Redis", target: production, run: () => redisFailover() },
  nodes: { title: "Loss of each of three nodes", target: threeNodes, run: nodes },
};

/** Measurements that need no cluster. */
const partsWithoutCluster: Readonly<
  Record<string, Omit<Part, "target" | "run"> & { readonly run: () => Promise<Measurement[]> }>
> = {
  commands: { title: "Start of the commands", run: commandStart },
  scale: { title: "A large data layer", run: scale },
  "kafka-jobs": { title: "Kafka's Jobs", run: () => kafkaJobs() },
  // Loading this part copies PostgreSQL's scripts to a temporary folder.
  migrations: { title: "DDL with the event triggers", run: async () => (await import("./migrations.ts")).migrations() },
};

const help = `Usage: npm run bench [-- PART ...]

Runs on a separate cluster ("${local.name}") and removes it at the end. Measures npm start with the cluster down (tools and
images cached) and the given parts, by default all:
  commands      CPU time of --help, compared with loading all commands and with an empty Node; needs no cluster
  scale         readiness probe of Kafka with 20,000 partitions, and the number of nodes for 600 pods; needs no cluster
  migrations    CPU time of a temporary table, and of create, alter and drop, beside 200, 2,000 and 10,000 tables, compared
                with the same session without event triggers, and each trigger's share; needs no cluster
  kafka-jobs    Kafka's Jobs when they add or rotate a client beside 100 others, compared with beside none, and when they
                create 500 topics; needs no cluster
  start         npm start with everything up
  memory        memory of the idle cluster's own processes (without those of pods)
  previews      CPU time of pulumi preview without changes, compared with a program of the same objects and none of our
                logic, and that of the pipeline's preview job on GitHub, compared with one preview;
                pulumi up without changes, and pulumi preview with the policy pack or with npm start's drift check
                beside it, compared with that preview
  growth        time that each object adds to pulumi preview, compared with a bare ConfigMap, for ten times as many
                topics, users, brokers and Redis masters
  policies      start of the policy pack, and evaluation of a large stack
  provisioning  pulumi up on an empty cluster until all is Ready, compared with kubectl apply of the same objects
  redis         redis-benchmark with pipelines of 1 and 16, compared with the same servers in plain pods
  postgresql    pgbench, compared with the same server in a plain pod; through PgBouncer, compared with directly
  pooler        pgbench through PgBouncer with session reset (pgbouncer.resetSession), compared with without
  kafka         kafka-producer-perf-test, compared with the same servers in plain pods
  codec         kafka-producer-perf-test with change events, compressed with gzip and lz4, compared with no compression
  backfill      events a second for a million rows in one transaction, compared with pg_recvlogical; memory, WAL and disk;
                the rate of sending them again incrementally, compared with a blocking snapshot
  search        time from a commit until it is searchable, at 200 changes a second, also beside a changed category of 100,000
                products; a rebuild of a million rows, compared with a plain import, and its memory, with one of ten thousand;
                that time with 50 collections, compared with one, and their takeover by the other worker
  idle          CPU time and written bytes of each store, which holds about 100 MB and gets no requests, for five minutes or
                BANA_IDLE_SECONDS. 7200 seconds cover two of Typesense's snapshots
  forward       data a second through npm run connect -- --port-forward, compared with kubectl port-forward
  tls           writes a second to each store on open connections at tls.mode required, compared with off
  failover      loss of PostgreSQL's primary in four ways, ten times each, while a client writes through the pooler:
                time without writes, acknowledged rows that are lost, and those without a change event. Runs on a
                cluster of stack ${production.stack} ("${production.name}")
  redis-failover  loss of a master of Redis, ten times, while a client writes: the same, on the same cluster
  nodes         death of each of three nodes in turn, while clients write to every store: the longest pause of each store,
                the longest delay of change events and search, and what is lost. Runs on a cluster "${threeNodes.name}"

The exit code is 1 if a benchmark fails, data is lost, or a failover takes longer than docs/production.md promises.
Exceeding other limits is not an error.
`;

async function main(args: readonly string[]): Promise<void> {
  if (args.some((argument) => !(argument in parts || argument in partsWithoutCluster))) {
    process.stdout.write(help);
    if (!args.some((argument) => ["--help", "-h"].includes(argument))) process.exitCode = 2;
    return;
  }
  const selectedOf = <T>(given: Readonly<Record<string, T>>): T[] =>
    Object.entries(given).flatMap(([name, part]) => (args.length === 0 || args.includes(name) ? [part] : []));
  const selected = selectedOf(parts);
  // A wrong value must not wait until the cluster has started.
  idlePeriod();
  const measurements: Measurement[] = [];
  try {
    for (const { title, run } of selectedOf(partsWithoutCluster))
      measurements.push(...(await report.phase(title, run)));
    for (const target of [local, production, threeNodes]) {
      const own = selected.filter((part) => (part.target ?? local) === target);
      if (own.length > 0) await measureOn(target, own, measurements);
    }
  } finally {
    process.stdout.write(`\n${table(measurements)}\n`);
  }
  if (measurements.some(({ isRequired, ratio }) => isRequired === true && ratio > 1)) process.exitCode = 1;
}

/** Measures the parts on a cluster of their own, which is removed at the end. */
async function measureOn(target: Target, selected: readonly Part[], measurements: Measurement[]): Promise<void> {
  await report.phase("Removing the cluster of an earlier run", () => launcher("down", target));
  try {
    const warm = await report.phase(`npm start, stack ${target.stack}, cluster down`, () => start(target));
    if (target === local) measurements.push(seconds("npm start, tools and images cached, cluster down", warm, 180));
    const environment = await startedEnvironment(target);
    for (const { title, run } of selected) measurements.push(...(await report.phase(title, () => run(environment))));
  } finally {
    await report.phase("Removing the cluster", () => launcher("down", target));
  }
}

/** The running cluster's environment, which from now on is also the session of the end-to-end tests' helpers. */
async function startedEnvironment(target: Target): Promise<Environment> {
  const { cluster } = await status({ stateDir: stateDirectory(target.name) });
  if (cluster === undefined) throw new Error("the cluster is not running");
  const environment = await prepare(target, report, { tests: true });
  const { stateDir, configFile } = environment;
  const pulumi = { command: "pulumi", env: pulumiEnvironment(environment) };
  const session: Session = { cluster, checkout, projectDirectory: checkout, stateDir, configFile, pulumi, emptyAt: 0 };
  const file = join(stateDir, "session.json");
  writeFileSync(file, JSON.stringify(session), { mode: 0o600 });
  process.env[sessionVariable] = file;
  return environment;
}

await main(process.argv.slice(2));
