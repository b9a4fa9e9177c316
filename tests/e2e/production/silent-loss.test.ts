import { ApplicationPod } from "../support/application-pod.ts";
import { sections } from "../../support/clients-page.ts";
import { eventually } from "../../support/eventually.ts";
import { exec, get, kubectl, list, type Named, type Pod, readyPod } from "../support/kubernetes.ts";
import { redisCli, redisPods } from "../support/redis.ts";
import { silence } from "../support/silence.ts";
import { leader as typesenseLeader, node as typesenseNode } from "../support/typesense-nodes.ts";
import { sql } from "../support/production/cluster.ts";
import { type PageClient, pageClients, startPageClients, stopPageClients } from "../support/production/page-clients.ts";

/** Seconds, enough on a busy machine too. A client without limits of its own waits for the kernel's, 15 minutes. */
const patience = 300;

const application: Named = { namespace: "nx-backend", name: "silent-loss" };
const pod = new ApplicationPod(application.name, "clients-page.mjs");
const undo: (() => Promise<void>)[] = [];
/** Kafka keeps a consumer group for some time after its last member has left. */
const clean = (): Promise<string> => eventually(() => pod.run(["clean"], { timeout: 60 }));

const named = ({ metadata: { name, namespace = "" } }: Pod): Named => ({ namespace, name });

/** All poolers: a client may be connected to any of them. */
async function poolers(): Promise<Named[]> {
  const pods = await list<Pod>("pods", "nx-persistent");
  return pods.filter(({ metadata }) => metadata.labels?.["cnpg.io/poolerName"] === "nx-postgresql-pooler").map(named);
}

/** The master of the clients' keys: the other servers name it instead of an answer. */
async function redisMaster(): Promise<Named> {
  for (const server of (await redisPods()).map(named)) {
    if (!(await redisCli(server, "exists", "{example}")).includes("MOVED")) return server;
  }
  throw new Error("no Redis server has the keys");
}

async function kafkaLeader(): Promise<Named> {
  // On a busy machine, TLS and the login can take more than the 5 s that kcat waits by default.
  const kcat = ["kcat", "-F", "/tmp/kafka.conf", "-m", "30"];
  const metadata = await exec(application, [...kcat, "-L", "-J", "-t", "nx.example.notes"]);
  const { topics } = JSON.parse(metadata) as { topics: [{ partitions: [{ leader: number }] }] };
  return { namespace: "nx-broker", name: `nx-kafka-${String(topics[0].partitions[0].leader)}` };
}

/** Throws unless no operation but the latest ones is under way, and the last 20 that have ended all succeeded. */
function works({ file, operations, log }: PageClient, since: number): void {
  const last = Math.max(0, ...operations.keys());
  const waiting = Array.from({ length: last }, (_, index) => index + 1).filter((number) => !operations.has(number));
  const recent = [...operations.values()].filter(({ start }) => start > since).slice(-20);
  const errors = recent.flatMap(({ error }) => error ?? []);
  if (recent.length < 20 || errors.length > 0 || waiting.some((number) => number < last - 10)) {
    throw new Error(JSON.stringify({ file, ended: recent.length, waiting, errors, log: log.slice(-5) }));
  }
}

let clients: readonly PageClient[];
let lost: readonly Pod[] = [];
let lostAt: number;

beforeAll(async () => {
  await pod.start();
  await clean();
  // The table and the topic of the examples.
  const setUp = sections.map((files) => files.filter(({ file }) => /^migrat.*\.mjs$|^kafkajs/.test(file)));
  await pod.run(["run", JSON.stringify(setUp)], { timeout: 120 });
  clients = startPageClients(application);
  await eventually(
    () => {
      for (const client of clients) works(client, 0);
    },
    { timeout: patience },
  );
  const typesense = typesenseNode(await typesenseLeader());
  const servers = [...(await poolers()), await redisMaster(), await kafkaLeader(), typesense];
  lost = await Promise.all(servers.map((server) => get<Pod>("pod", server)));
  for (const server of servers) undo.push(await silence(server));
  lostAt = Date.now();
  for (const { namespace, name } of servers) {
    await kubectl(["delete", "pod", name, "--namespace", namespace, "--force", "--grace-period=0", "--wait=false"]);
  }
});
afterAll(async () => {
  for (const each of undo) await each();
  await stopPageClients(application);
  // PostgreSQL keeps a lost pooler's open transactions for five minutes, with their locks.
  const addresses = lost.map(({ status }) => status.podIP).join();
  await sql(`select pg_terminate_backend(pid) from pg_stat_activity where client_addr = any ('{${addresses}}')`);
  await clean();
  await pod.remove();
  const replaced = lost.filter(({ metadata }) => metadata.ownerReferences?.[0]?.kind === "StatefulSet");
  for (const server of replaced) await readyPod(named(server), server.metadata.uid);
});

describe("after its server vanished without a word and another one took over", () => {
  test.each(pageClients)("the client of %s in docs/clients.md works again", async (file) => {
    const client = clients.find((each) => each.file === file);
    if (client === undefined) throw new Error(`docs/clients.md has no ${file}`);
    // All clients recover at the same time.
    const timeout = Math.max(0, patience - (Date.now() - lostAt) / 1000);
    await eventually(
      () => {
        works(client, lostAt);
      },
      { timeout },
    );
  });
});
