import { afterAll, afterEach, beforeAll, expect, test } from "@jest/globals";
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { allRights, keyRights } from "../../../components/stores/typesense/keys/keys.ts";
import { clientOf } from "../../../components/stores/search/worker/typesense.ts";
import { eventually } from "../../support/eventually.ts";
import { TypesenseNodes } from "./typesense-nodes.ts";

const nodes = new TypesenseNodes();
const url = `http://${nodes.address(60)}:8108`;
const as = (key: string) => clientOf(url, key, 20);
const admin = as("secret");
const folder = mkdtempSync(path.join(tmpdir(), "bana-keys-"));
const port = 28180;
let pod: ChildProcess;

/** Starts the pod, and waits until it is ready. Each key's value is its client's name. */
async function declare(
  clients: Readonly<Record<string, Parameters<typeof keyRights>[0]>>,
  server = url,
  adminKey = "secret",
): Promise<void> {
  const keys = Object.entries(clients).map(([name, rights]) => [name, { ...keyRights(rights), value: name }]);
  const KEYS = path.join(folder, "keys");
  writeFileSync(KEYS, JSON.stringify(Object.fromEntries(keys)));
  const env = { KEYS, PORT: String(port), TYPESENSE_URL: server, TYPESENSE_API_KEY: adminKey, INTERVAL_MS: "100" };
  const script = path.resolve(import.meta.dirname, "../../../components/stores/typesense/keys/keys.mjs");
  pod = spawn(process.execPath, [script], { env, stdio: "ignore" });
  await eventually(() => once(connect(port, "127.0.0.1"), "connect"), { interval: 0.1 });
}

const search = (key: string, name: string) =>
  as(key).collections(name).documents().search({ q: "*", query_by: "title" });
const forbidden = { httpStatus: 401 };
const descriptions = async () => (await admin.keys().retrieve()).keys.map(({ description }) => description).sort();

beforeAll(async () => {
  await nodes.start(60);
  for (const name of ["products_1", "products2"])
    await admin.collections().create({ name, fields: [{ name: "title", type: "string" }] });
  await admin.aliases().upsert("products", { collection_name: "products_1" });
  await admin.keys().create({ description: "a person's", actions: ["*"], collections: ["*"] });
});
afterEach(async () => {
  pod.kill();
  await once(pod, "close");
});
afterAll(async () => {
  await nodes.remove();
  rmSync(folder, { recursive: true });
});

test("one key searches an alias, also as the parent of scoped keys, and another writes documents", async () => {
  await declare({ reader: { search: ["products"] }, writer: { write: ["products2"] } });
  const scoped = admin.keys().generateScopedSearchKey("reader", { limit_hits: 50 });
  for (const key of ["reader", scoped]) await expect(search(key, "products")).resolves.toMatchObject({ found: 0 });
  await expect(search("reader", "products2")).rejects.toMatchObject(forbidden);
  await expect(as("reader").collections("products").documents().create({ title: "a" })).rejects.toMatchObject(
    forbidden,
  );
  await as("writer")
    .collections("products2")
    .documents()
    .import([{ title: "a" }]);
  await expect(search("writer", "products2")).resolves.toMatchObject({ found: 1 });
  await expect(as("writer").collections("products2").delete()).rejects.toMatchObject(forbidden);
  await expect(as("writer").keys().retrieve()).rejects.toMatchObject(forbidden);
});

test("a pod that keeps running follows its Secret", async () => {
  const rights = { search: ["products"] };
  await declare({ reader: rights, writer: { write: ["products2"] } });
  writeFileSync(
    path.join(folder, "keys"),
    readFileSync(path.join(folder, "keys"), "utf8").replace('"value":"reader"', '"value":"next"'),
  );
  await eventually(() => search("next", "products"), { interval: 0.1 });
  await expect(search("reader", "products")).rejects.toMatchObject(forbidden);
});

test("the shared login's later keys do the admin key's work, and one goes on working while the other is revoked", async () => {
  await declare({});
  const mount = (a: string, b: string) =>
    writeFileSync(
      path.join(folder, "keys"),
      JSON.stringify({ "nx.a": { ...allRights, value: a }, "nx.b": { ...allRights, value: b } }),
    );
  mount("second", "third");
  await eventually(() => search("third", "products"), { interval: 0.1 });
  const idOfThird = async () =>
    (await admin.keys().retrieve()).keys.find(({ description }) => description?.includes("nx.b"))?.id;
  const before = await idOfThird();
  await as("second")
    .collections()
    .create({ name: "later", fields: [{ name: "title", type: "string" }] });
  await as("second").aliases().upsert("latest", { collection_name: "later" });
  const made = await as("second")
    .keys()
    .create({ description: "made", actions: ["documents:search"], collections: ["later"] });
  mount("unused", "third");
  await eventually(() => expect(search("second", "latest")).rejects.toMatchObject(forbidden), { interval: 0.1 });
  await as("third").keys(made.id).delete();
  expect(await idOfThird()).toBe(before);
});

test("changed rights keep the key's value, and a removed client loses its key", async () => {
  await declare({ reader: { search: ["products2"] } });
  await expect(search("reader", "products2")).resolves.toMatchObject({ found: 1 });
  await expect(search("reader", "products")).rejects.toMatchObject(forbidden);
  await expect(search("writer", "products2")).rejects.toMatchObject(forbidden);
});

test("a revoked key that a restore brings back goes again, and a person's stays", async () => {
  await declare({});
  await admin.keys().create({ description: "nx-client:writer:0123", actions: ["*"], collections: ["*"] });
  await eventually(
    async () => expect(await descriptions()).toEqual(["a person's", expect.stringContaining("(witness)")]),
    { interval: 0.1 },
  );
});

test("a node that was away during a revocation fails its liveness probe, and refuses the key after its restart", async () => {
  const cluster = [61, 62, 63];
  const urlOf = (n: number) => `http://${nodes.address(n)}:8108`;
  const accepts = async (n: number) =>
    (await fetch(`${urlOf(n)}/collections/none`, { headers: { "x-typesense-api-key": "writer" } })).status !== 401;
  const kill = async (child: ChildProcess | undefined) => child?.kill("SIGKILL") && once(child, "close");
  const [, , away] = await Promise.all(cluster.map((n) => nodes.start(n, cluster)));
  await declare({ writer: { write: ["none"] } }, urlOf(61));
  await eventually(() => accepts(63));
  expect(await nodes.liveness(63)).toEqual({ code: 0, output: "" });
  // During a rotation, the keys' pod has another admin key than a restarted node.
  await clientOf(urlOf(61), "secret", 20)
    .keys()
    .create({ description: "former", value: "former", actions: ["*"], collections: ["*"] });
  await kill(pod);
  await declare({ writer: { write: ["none"] } }, urlOf(61), "former");
  expect(await nodes.liveness(61)).toEqual({ code: 0, output: "" });
  await kill(pod);
  await declare({ writer: { write: ["none"] } }, urlOf(61));
  expect(await nodes.preStop(63)).toEqual({ code: 0, output: "" });
  await kill(away);
  await kill(pod);

  await declare({}, urlOf(61));
  // Raft keeps its log back to the last snapshot but one, so the node can then catch up only from a snapshot.
  for (const round of ["first", "second"]) {
    for (const name of [`${round}-a`, `${round}-b`, `${round}-c`])
      await clientOf(urlOf(61), "secret", 20).aliases().upsert(name, { collection_name: "none" });
    for (const n of [61, 62]) expect(await nodes.preStop(n)).toEqual({ code: 0, output: "" });
  }
  const stale = await nodes.start(63, cluster);
  await eventually(async () => expect((await nodes.liveness(63)).output).toContain("has missed a change"));
  expect(await accepts(63)).toBe(true);
  expect(await nodes.liveness(61)).toEqual({ code: 0, output: "" });

  await kill(stale);
  const restarted = await nodes.start(63, cluster);
  expect(await accepts(63)).toBe(false);
  expect(await nodes.liveness(63)).toEqual({ code: 0, output: "" });

  // If the node hangs with its ports open, the probe must end by itself.
  restarted.kill("SIGSTOP");
  expect(await nodes.liveness(63)).toMatchObject({ code: 124 });
}, 300_000);
