/** What `npm test -- e2e --context NAME` runs: it knows the cluster only through kubectl, and uses only the stack's images. */
import { join } from "node:path";
import { buildSync } from "esbuild";
import { eventually } from "../support/eventually.ts";
import { apply, exec, get, kubectl, type KubernetesObject, type Named } from "./support/kubernetes.ts";
import { configure, planned, pulumi } from "./support/stack.ts";

const application = { namespace: "nx-backend", name: "round-trip" };
const stranger = { namespace: "nx-app", name: "round-trip" };
const topic = "nx.round-trip";
const patience = { timeout: 300, interval: 3 };

const settings = {
  "cluster.protect": "false",
  // Leaves connections for the search workers, also with two poolers.
  "pgbouncer.defaultPoolSize": "16",
  [`kafka.topics["${topic}"].partitions`]: "1",
  "search.collections.notes.documents": "sale.notes",
  "search.collections.notes.fields[0].name": "title",
  "search.collections.notes.fields[0].type": "string",
};

const clients = buildSync({
  entryPoints: [join(import.meta.dirname, "support/round-trip.mjs")],
  bundle: true,
  write: false,
  platform: "node",
  alias: { "@platformatic/wasm-utils": "@platformatic/wasm-utils/bundled" },
  external: ["pg-native"],
  define: { "import.meta.url": '"file:///round-trip.js"' },
}).outputFiles[0]?.text;

const askIn = async (pod: Named, ...args: string[]): Promise<unknown> =>
  JSON.parse(await exec(pod, ["node", "-", ...args], { input: clients, timeout: 90 }));
const ask = (...args: string[]) => askIn(application, ...args);

interface Workers extends KubernetesObject {
  readonly spec: {
    readonly template: { readonly spec: { readonly containers: readonly [object]; readonly securityContext: object } };
  };
}

/** Starts an idle pod with the image and the security context of the search workers, which this cluster has accepted. */
async function startPod(pod: Named, envFrom: readonly object[]): Promise<void> {
  const workers = (await get<Workers>("deployment", { namespace: "nx-search", name: "nx-search-worker" })).spec.template
    .spec;
  const { image, securityContext, resources } = workers.containers[0] as Readonly<Record<string, unknown>>;
  const containers = [{ name: "clients", image, securityContext, resources, envFrom, command: ["sleep", "3600"] }];
  const spec = { containers, securityContext: workers.securityContext, terminationGracePeriodSeconds: 0 };
  await apply({ apiVersion: "v1", kind: "Pod", metadata: pod, spec });
  await kubectl(["wait", "--for=condition=ready", "--timeout=300s", "pod", pod.name, "--namespace", pod.namespace]);
}

const addressOf = (namespace: string, service: string, port: number): Promise<string> =>
  kubectl(["get", "service", service, "--namespace", namespace, `--output=jsonpath={.spec.clusterIP}:${port}`]);

beforeAll(async () => {
  for (const [path, value] of Object.entries(settings)) await configure(path, value);
  await pulumi("up", "--yes", "--skip-preview", "--suppress-outputs");
  // The update waits for only one pod of PostgreSQL's watchdog.
  await kubectl([
    "wait",
    "--for=condition=Available",
    "--timeout=300s",
    "deployments",
    "--all",
    "--namespace=nx-persistent",
  ]);
  const shared = [{ configMapRef: { name: "shared-config" } }, { secretRef: { name: "nx-shared-secret" } }];
  await Promise.all([startPod(application, shared), startPod(stranger, [])]);
});

test("PostgreSQL stores a row through the pooler", async () => {
  await ask("sql", "create table sale.notes (id int primary key, title text not null)");
  await ask("sql", "insert into sale.notes values (1, 'red lantern')");
  expect(await ask("sql", "select * from sale.notes")).toEqual([{ id: 1, title: "red lantern" }]);
});

test("Redis stores a key on each of three masters", async () => {
  expect(await ask("redis", "a", "b", "c")).toEqual(["a", "b", "c"]);
});

test("Kafka delivers a record to a consumer group", async () => {
  await ask("produce", topic, "hello");
  expect(await ask("consume", topic)).toBe("hello");
});

test("Typesense finds a document", async () => {
  await ask("index", "round-trip", "oak chair");
  // Another node than the one that took the write has it a moment later.
  await eventually(async () => expect(await ask("search", "round-trip", "chair")).toEqual(["oak chair"]));
});

test("the row has a change event", async () => {
  // The topic exists from its first event on.
  const event = await eventually(() => ask("consume", "nx_seller_core.sale.notes"), patience);
  expect(JSON.parse(event as string)).toMatchObject({ op: "c", after: { id: 1, title: "red lantern" } });
});

test("search finds the row, and follows its update", async () => {
  await eventually(async () => expect(await ask("search", "notes", "lantern")).toEqual(["red lantern"]), patience);
  await ask("sql", "update sale.notes set title = 'green lantern'");
  await eventually(async () => expect(await ask("search", "notes", "lantern")).toEqual(["green lantern"]), patience);
});

test("network policies are enforced: only nx-backend reaches the stores, and no application reaches Debezium", async () => {
  const stores = await Promise.all([
    addressOf("nx-persistent", "nx-pgbouncer", 5432),
    addressOf("nx-broker", "nx-redis", 6379),
    addressOf("nx-broker", "nx-kafka", 9092),
    addressOf("nx-search", "nx-typesense", 8108),
  ]);
  const all = [...stores, await addressOf("nx-search", "nx-debezium", 8083)];
  expect(await Promise.all([ask("open", ...all), askIn(stranger, "open", ...all)])).toEqual([stores, []]);
});

test("a second preview shows no change", async () => {
  expect(await planned()).toEqual([]);
});
