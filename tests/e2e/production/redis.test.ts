import { eventually } from "../../support/eventually.ts";
import { kubectl } from "../support/kubernetes.ts";
import {
  missing,
  redisCli,
  redisClient,
  redisPods,
  redisPodsReady,
  removeRedisClient,
  startRedisClient,
  startRedisWriter,
} from "../support/redis.ts";
import { masterAndReplicas, outageOfMaster, podOf, pods, signal, whole } from "../support/production/redis-failover.ts";

const keys = 10_000;

const expectKeys = async (): Promise<void> => {
  expect(await redisClient("verify", String(keys))).toMatch(/^0 /);
};

beforeAll(async () => {
  await startRedisClient();
  expect(await redisClient("fill", String(keys))).toBe(String(keys));
});
afterAll(removeRedisClient);

test("a dead master's slots take writes again; at most the last second's writes are lost", async () => {
  const { lost } = await outageOfMaster("failover");
  expect(lost.filter((seconds) => seconds > 1)).toEqual([]);
  await expectKeys();
});

test("a master that hears from no replica refuses writes until one answers again", async () => {
  const { master, replicas } = await masterAndReplicas();
  const key = await redisCli(podOf(master), "randomkey");
  // A write that changes nothing: the key never expires.
  const write = () => redisCli(podOf(master), "persist", key);
  await signal(replicas, "SIGSTOP");
  try {
    await eventually(async () => {
      expect(await write()).toContain("NOREPLICAS");
    });
  } finally {
    await signal(replicas, "SIGCONT");
  }
  await eventually(async () => {
    expect(await write()).toBe("0");
  });
});

test("a rolling restart makes no master refuse writes, and loses none", async () => {
  await whole();
  const writer = await startRedisWriter("restart");
  const rollout = async (...args: string[]) =>
    kubectl(["rollout", ...args, "statefulset/nx-redis", "--namespace", "nx-broker"]);
  await rollout("restart");
  await rollout("status");
  await writer.stop();
  expect(writer.errors.filter((error) => error.includes("NOREPLICAS"))).toEqual([]);
  expect(
    await missing(
      "restart",
      writer.confirmed.map((_, index) => index + 1),
    ),
  ).toBe("");
  await whole();
});

test("all nine deleted at once come back with every key", async () => {
  await whole();
  const before = await redisPods();
  await kubectl([
    ...["delete", "pod", "--namespace", "nx-broker", "--force", "--grace-period=0", "--wait=false"],
    ...before.map(({ metadata }) => metadata.name),
  ]);
  await redisPodsReady(pods, before);
  await whole();
  await expectKeys();
});
