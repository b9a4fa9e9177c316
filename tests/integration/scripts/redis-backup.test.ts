import { afterAll, beforeAll, beforeEach, expect, test } from "@jest/globals";
import { eventually } from "../../support/eventually.ts";
import { RedisNodes } from "./redis-nodes.ts";
import { redisPrograms } from "./redis-programs.ts";

const MIB = 2 ** 20;
const maxmemory = 32 * MIB;
const masters = [0, 1, 2];
/** Of the first master, which has the keys with the tag {b}. */
const replica = 3;
const often = { interval: 0.1 };
const intoExisting = { INTO_EXISTING: "true" };
const succeeded = { code: 0, output: expect.any(String) };
let nodes: RedisNodes;

const info = async (field: string, n = 0): Promise<number> =>
  Number(new RegExp(`^${field}:(\\d+)`, "m").exec(await nodes.cli(n, "info"))?.[1]);
const configure = async (...words: string[]) => expect(await nodes.cli(0, "config", "set", ...words)).toBe("OK");
const digests = async (of = masters) => Promise.all(of.map(async (n) => nodes.cli(n, "debug", "digest")));
const flush = async () => Promise.all(masters.map(async (n) => nodes.cli(n, "flushall")));
const backUp = async () => {
  await eventually(async () => new Set(await digests([0, replica])).size === 1, often);
  expect(await nodes.script(0, "dump.sh")).toEqual(succeeded);
};
const restore = async (variables = {}) => nodes.script(0, "restore.sh", variables);

/** Runs a command on the first master for each `i` up to `count`. Its arguments are Lua; `noise(BYTES)` cannot be compressed. */
async function repeat(count: number, command: string): Promise<void> {
  const script = `local function noise(bytes)
      local parts = {}
      for n = 1, bytes / 4 do parts[n] = struct.pack('I4', math.random(2 ^ 31 - 1)) end
      return table.concat(parts)
    end
    for i = 1, ARGV[1] do redis.call(${command}) end
    for _ = 1, 10 do collectgarbage() end`;
  expect(await nodes.cli(0, "eval", script, "0", String(count))).toBe("");
}

/** Adds keys with a time to live until the first master uses this share of its memory. */
async function fill(prefix: string, share: number): Promise<void> {
  const used = async () => (await info("used_memory")) - (await info("mem_not_counted_for_evict"));
  for (let n = 0; (await used()) < share * maxmemory; n++)
    await repeat(500, `'set', '{b}${prefix}${n}:' .. i, string.rep('x', 1000), 'ex', 9999`);
}

/** A quarter of the memory, in a later slot of the first master than the other keys. */
const queue = "queue:8";
const pushQueue = async () => repeat(8000, `'rpush', '${queue}', noise(1000)`);

beforeAll(async () => {
  nodes = new RedisNodes({ masters: 3 }, { programs: await redisPrograms(), network: 13 });
  await nodes.start(...masters, replica);
  for (const n of [...masters, replica])
    await nodes.cli(n, "config", "set", "repl-diskless-sync-delay", "0", "cluster-node-timeout", "60000");
  expect(await nodes.script(0, "cluster-init.sh")).toEqual(succeeded);
  await nodes.cli(replica, "cluster", "meet", nodes.address(0), String(nodes.port));
  const id = await nodes.cli(0, "cluster", "myid");
  await eventually(async () => (await nodes.cli(replica, "cluster", "replicate", id)) === "OK", often);
  await eventually(async () => (await nodes.cli(0, "info")).includes("state=online"), often);
});
afterAll(() => nodes.remove());
beforeEach(async () => {
  await flush();
  await configure("maxmemory", String(maxmemory), "maxmemory-policy", "noeviction");
  await configure("client-output-buffer-limit", "replica 0 0 0");
  await nodes.cli(0, "config", "resetstat");
});

test("a master at 80 % with a large key is restored, full or empty, and keeps its replica", async () => {
  await pushQueue();
  await fill("key", 0.8);
  await backUp();
  const before = await digests([0, replica]);
  await configure("client-output-buffer-limit", "replica 4mb 0 0");
  await nodes.cli(0, "lpop", queue);
  expect(await restore(intoExisting)).toEqual(succeeded);
  expect(await digests([0, replica])).toEqual(before);
  await flush();
  expect(await restore()).toEqual(succeeded);
  expect(await digests([0, replica])).toEqual(before);
  expect(await info("client_output_buffer_limit_disconnections")).toBe(0);
});

test("large keys of every type come back with their bytes, expiry times and consumer groups", async () => {
  await repeat(1, `'set', '{b} "\\0\\255\\129\\n\\\\', noise(1500000)`);
  await repeat(1, `'set', '{b} small "\\0\\255\\n\\\\', ''`);
  await repeat(3000, "'rpush', '{b}list', noise(500), '', i");
  await repeat(3000, "'sadd', '{b}set', noise(500)");
  await repeat(3000, "'zadd', '{b}zset', i / 7, noise(500), '-inf', 'first'");
  await repeat(3000, "'hset', '{b}hash', i, noise(500)");
  await repeat(3000, "'xadd', '{b}stream', i .. '-1', 'field', noise(500)");
  for (const command of [
    "'expire', '{b}list', 99999",
    "'set', '{b}small', 1, 'ex', 99999",
    "'hexpire', '{b}hash', 99999, 'fields', 1, 7",
    "'xgroup', 'create', '{b}stream', 'workers', 0",
    "'xgroup', 'create', '{b}stream', 'idle', '$'",
    "'xgroup', 'createconsumer', '{b}stream', 'idle', 'new'",
    "'xreadgroup', 'group', 'workers', 'one', 'count', 700, 'streams', '{b}stream', '>'",
    "'xdel', '{b}stream', '3000-1'",
  ])
    await repeat(1, command);
  await nodes.fill(2, 100);
  const state = async () =>
    Promise.all([
      digests(),
      ...[
        "pexpiretime {b}list",
        "pexpiretime {b}small",
        "hpexpiretime {b}hash fields 2 7 8",
        "xinfo stream {b}stream",
        "xinfo groups {b}stream",
        "xpending {b}stream workers",
      ].map(async (command) => nodes.cli(0, ...command.split(" "))),
    ]);
  await backUp();
  const before = await state();
  await flush();
  expect(await restore()).toEqual(succeeded);
  expect(await state()).toEqual(before);
});

test("a backup that does not fit changes and evicts nothing, and fits with the advised maxmemory", async () => {
  await fill("old", 0.6);
  await nodes.fill(1, 100);
  await backUp();
  await flush();
  await fill("new", 0.7);
  await configure("maxmemory-policy", "volatile-lru");
  const before = await digests();
  const { code, output } = await restore(intoExisting);
  expect(output).toMatch(/does not fit, and nothing was changed.*maxmemory is 32 MiB.*the backup alone fits/s);
  expect([code, await digests()]).toEqual([1, before]);
  await configure("maxmemory", /redis\.maxmemory (\d+mb)/.exec(output)?.[1] ?? "");
  expect(await restore(intoExisting)).toEqual(succeeded);
  expect(await info("evicted_keys")).toBe(0);
});

test("an element whose copies exceed the containers' memory is refused", async () => {
  await repeat(1, "'hset', '{b}hash', 'field', string.rep('x', 7 * 2 ^ 20)");
  await backUp();
  await flush();
  const { code, output } = await restore({ MEMORY_LIMIT: String(43 * MIB) });
  expect(output).toMatch(/nothing was changed.*its limit is 43 MiB.*redis.resources.limits.memory \d+Mi/s);
  expect(output).not.toMatch(/maxmemory|alone fits/);
  expect([code, await nodes.keys(0)]).toEqual([1, 0]);
});

test.each([
  ["noeviction", "refuses writes"],
  ["volatile-lru", "has evicted"],
])("with %s, a master that fills up after the check fails the restore", async (policy, message) => {
  await fill("old", 0.6);
  await backUp();
  await flush();
  await nodes.cli(0, "client", "pause", "200000", "write");
  const restored = restore();
  await eventually(async () => (await info("blocked_clients")) > 0, often);
  await configure("maxmemory", "12mb", "maxmemory-policy", policy);
  await nodes.cli(0, "client", "unpause");
  expect(await restored).toEqual({ code: 1, output: expect.stringMatching(`${message}.*Stop the applications`) });
});

test("a restore writes nothing while a replica rewrites its append-only file", async () => {
  await nodes.fill(0, 1000);
  await backUp();
  await eventually(async () => (await info("aof_rewrite_in_progress", replica)) === 0, often);
  await nodes.cli(replica, "config", "set", "rdb-key-save-delay", "500000");
  await nodes.cli(replica, "bgrewriteaof");
  await nodes.cli(0, "del", "{b}1");
  await nodes.cli(0, "config", "resetstat");
  const restored = restore(intoExisting);
  // Each look at the shard asks for its nodes.
  const hasWaited = async () => /cluster\|nodes:calls=[1-9]\d/.test(await nodes.cli(0, "info", "commandstats"));
  await eventually(hasWaited, often);
  expect(await nodes.keys(0)).toBe(999);
  await nodes.cli(replica, "config", "set", "rdb-key-save-delay", "0", "appendonly", "no");
  expect(await restored).toEqual(succeeded);
  expect(await nodes.keys(0)).toBe(1000);
});

test("a restore excludes a second one; killed, it leaves no half key and no setting, and can be repeated", async () => {
  await pushQueue();
  await fill("key", 0.8);
  await backUp();
  const settings = async () => (await nodes.cli(0, "config", "get", "*")).split("\n").sort();
  const before = [await digests(), await settings()];
  // The Job hangs before the last pieces of the large key.
  const release = nodes.intercept("tail", `! grep -qs '"is_complete":true' "$3" || sleep 999`);
  const kill = nodes.startJob("restore.sh", intoExisting);
  const partial = async () => nodes.cli(0, "keys", "nx-restore:*");
  await eventually(async () => Number(await nodes.cli(0, "llen", await partial())) > 7000, often);
  expect(await restore(intoExisting)).toEqual({ code: 1, output: expect.stringContaining("another restore is run") });
  await kill();
  release();
  expect(await nodes.cli(0, "exists", queue)).toBe("0");
  expect(Number(await nodes.cli(0, "ttl", await partial()))).toBeGreaterThan(0);
  expect(await restore(intoExisting)).toEqual(succeeded);
  expect([await digests(), await settings()]).toEqual(before);
});

test("a backup fails if slots change their shard meanwhile", async () => {
  const delay = async (seconds: string) =>
    Promise.all([1, 2].map(async (n) => nodes.cli(n, "config", "set", "repl-diskless-sync-delay", seconds)));
  await delay("200");
  const dumped = nodes.script(0, "dump.sh");
  await eventually(async () => (await info("connected_slaves", 1)) + (await info("connected_slaves", 2)) > 0, often);
  const id = await nodes.cli(1, "cluster", "myid");
  for (const n of masters) await nodes.cli(n, "cluster", "setslot", "16383", "node", id);
  await delay("0");
  expect(await dumped).toEqual({ code: 1, output: expect.stringContaining("has other slots") });
});
