import { kubectl } from "../support/kubernetes.ts";
import { launch } from "../support/launcher.ts";
import { loseVolumesByForce, volumesReplaced } from "../support/lost-volumes.ts";
import { redisCli, redisClient, redisPod, redisPods, removeRedisClient, startRedisClient } from "../support/redis.ts";
import { pulumi } from "../support/stack.ts";
import { backUp, restore } from "../support/production/backup-jobs.ts";
import { reportOn } from "../support/production/backups.ts";

const namespace = "nx-broker";
const cronJob = { namespace, name: "nx-redis-backup" };
const keys = 10_000;
const hash = 'a hash with "quotes"';

const cli = (...args: string[]): Promise<string> => redisCli(redisPod(0), "-c", ...args);

beforeAll(async () => {
  await startRedisClient();
  expect(await redisClient("fill", String(keys))).toBe(String(keys));
  await cli("hset", hash, "field", "value");
  await cli("expire", hash, "100000");
});
afterAll(async () => {
  await removeRedisClient();
});

test("a backup is in the object store, and npm run backups lists it", async () => {
  await backUp(cronJob, "backup-1", "Complete");
  const report = await reportOn("nx-redis");
  expect(report?.backups[0]).toMatchObject({
    name: expect.stringMatching(/^\d{8}T\d{6}Z$/) as unknown,
    state: "completed",
  });
  expect(report?.problems).toEqual([]);
});

test("the backup is still listed when no Job is left", async () => {
  const before = await reportOn("nx-redis");
  // All of them: the schedule may have made another one meanwhile, which knows only the backups until then.
  await kubectl(["delete", "jobs", "--selector=app.kubernetes.io/name=nx-redis-backup", "--namespace", namespace]);
  const after = await reportOn("nx-redis");
  expect(after?.backups[0]).toMatchObject({ name: before?.backups[0]?.name, state: "completed" });
  expect(after?.problems).toEqual([]);
});

test("a restore into a cluster with keys is refused, and so is a backup that does not exist", async () => {
  const [withKeys, unknown] = await Promise.all([restore("redis"), restore("redis", "--from", "20200101T000000Z")]);
  expect(withKeys.stdout).toMatch(/the cluster has \d+ keys, and nothing was changed.*--into-existing/);
  expect(unknown.stdout).toMatch(/there is no backup 20200101T000000Z. The newest are: \d{8}T/);
  expect([withKeys.code, unknown.code]).toEqual([1, 1]);
});

test("after the loss of all volumes, a restore brings back every key", async () => {
  const lost = (await redisPods()).map(({ metadata: { name } }) => ({ namespace, name }));
  await volumesReplaced(await loseVolumesByForce(...lost));
  await kubectl(["delete", "job", "nx-redis-cluster-init", "--namespace", namespace]);
  await pulumi("up", "--yes", "--skip-preview", "--refresh");
  expect(await cli("exists", hash)).toBe("0");

  const { code, stdout } = await restore("redis", "--from", "latest");
  expect(stdout).toContain("Restored.");
  expect(code).toBe(0);
  expect(await redisClient("verify", String(keys))).toMatch(/^0 /);
  expect(await cli("hget", hash, "field")).toBe("value");
  expect(Number(await cli("ttl", hash))).toBeGreaterThan(0);
});

test("into a cluster with keys, a second step replaces those of the backup and keeps the others", async () => {
  await cli("hset", hash, "field", "changed");
  await cli("set", "another", "stays");
  expect(await restore("redis", "--into-existing")).toMatchObject({ code: 0 });
  expect([await cli("hget", hash, "field"), await cli("get", "another")]).toEqual(["value", "stays"]);
});

describe("a backup of masters at 80 % of maxmemory, with a list of 60 MiB,", () => {
  const flush = () =>
    launch([
      "connect",
      "redis",
      "--",
      "--cluster",
      "call",
      "127.0.0.1:6379",
      "flushall",
      "async",
      "--cluster-only-masters",
    ]);
  const state = async () => ({
    keys: await redisClient("size"),
    list: [await cli("llen", "queue:13"), await cli("lindex", "queue:13", "0"), await cli("lindex", "queue:13", "-1")],
    restarts: (await redisPods()).map(({ status }) =>
      status.containerStatuses?.map(({ restartCount }) => restartCount),
    ),
  });
  let before: Awaited<ReturnType<typeof state>>;

  async function expectRestored(into: string, ...options: string[]): Promise<void> {
    const start = performance.now();
    const { code, stdout } = await restore("redis", ...options);
    const seconds = Math.round((performance.now() - start) / 1000);
    expect(stdout).toContain("Restored.");
    expect([code, await state()]).toEqual([0, before]);
    process.stderr.write(`Redis: restored ${before.keys} keys into the ${into} cluster in ${seconds} s\n`);
  }

  beforeAll(async () => {
    await redisClient("crowd");
    await backUp(cronJob, "backup-large", "Complete");
    before = await state();
  });
  afterAll(flush);

  test("is restored into the full cluster", async () => {
    await cli("lpop", "queue:13");
    await expectRestored("full", "--into-existing");
  });

  test("is restored into the emptied cluster", async () => {
    await flush();
    await expectRestored("empty");
  });
});
