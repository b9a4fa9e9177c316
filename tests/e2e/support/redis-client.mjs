// A cluster-aware client. Runs in a pod as `node --input-type=module - COMMAND ...`, with the shared configuration's
// node list in its environment and the password in a mounted file.
//   fill COUNT     writes COUNT keys and prints how many were acknowledged
//   crowd          writes a list of a million items (60 MiB), then keys of 500 bytes until each master is at 80 % of maxmemory
//   size           prints the number of keys
//   verify COUNT   reads them, with retries for a minute; prints the number of wrong values and the milliseconds taken
//   write NAME     writes numbered keys until /tmp/stop-NAME exists, retries each until it is acknowledged, prints its
//                  "NUMBER TIME"
//   missing NAME   reads the keys whose numbers are in the variable NUMBERS and prints the numbers of the missing ones
//   login PASSWORD prints the server's reply to PING (the password may be empty)
import { randomBytes } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Cluster, Redis } from "ioredis";
import { redisArguments } from "./store-options.ts";

const passwordNow = () => readFileSync("/secret/APP_ENV_CACHE_REDIS_PASSWORD", "utf8");

function connect() {
  const cluster = new Cluster(
    ...redisArguments({
      slotsRefreshTimeout: 3000,
      clusterRetryStrategy: () => 200,
      redisOptions: { password: passwordNow(), connectTimeout: 3000, commandTimeout: 3000, maxRetriesPerRequest: 1 },
    }),
  );
  cluster.on("error", (error) => console.error(error.message));
  return cluster;
}

let cluster;

/** Retries an operation until it succeeds, with the password that is in the file at each attempt. */
async function retry(operation, until = Infinity) {
  for (;;) {
    const used = (cluster ??= connect());
    try {
      return await operation(used);
    } catch (error) {
      if (Date.now() > until) throw error;
      console.error(`retry: ${error.message}`);
      used.disconnect();
      if (cluster === used) cluster = undefined;
      await sleep(200);
    }
  }
}

async function inBatches(count, each) {
  const results = [];
  for (let start = 0; start < count; start += 200) {
    const batch = Array.from({ length: Math.min(200, count - start) }, (_, index) => start + index);
    results.push(...(await Promise.all(batch.map(each))));
  }
  return results;
}

const commands = {
  async fill(count) {
    const answers = await inBatches(Number(count), (n) => retry((to) => to.set(`filled:${n}`, `value ${n}`)));
    return answers.filter((answer) => answer === "OK").length;
  },
  async crowd() {
    const noise = (length) => randomBytes((length * 3) / 4).toString("base64");
    // In one of the last slots of its master, which is nearly full when a restore gets there.
    while ((await retry((from) => from.llen("queue:13"))) < 1e6)
      await retry((to) =>
        to.rpush(
          "queue:13",
          Array.from({ length: 5000 }, () => noise(60)),
        ),
      );
    // One script fills a slot: a command for each key would take minutes.
    const script = `local info = redis.call('info', 'memory')
      local function bytes(field) return tonumber(info:match(field .. ':(%d+)')) end
      if bytes('used_memory') - bytes('mem_not_counted_for_evict') > 0.8 * bytes('maxmemory') then return 0 end
      for i = 1, 100 do redis.call('set', KEYS[1] .. i, ARGV[1]:sub(i * 500 - 499, i * 500)) end
      return 1`;
    for (let n = 0, refused = 0; refused < 100; n += 1)
      refused = (await retry((to) => to.eval(script, 1, `crowd:{${n}}:`, noise(50_000)))) ? 0 : refused + 1;
    return "";
  },
  async size() {
    await retry((to) => to.ping());
    const sizes = await retry((of) => Promise.all(of.nodes("master").map((master) => master.dbsize())));
    return sizes.reduce((sum, size) => sum + size);
  },
  async verify(count) {
    const start = Date.now();
    const values = await inBatches(Number(count), (n) => retry((from) => from.get(`filled:${n}`), start + 60_000));
    return `${values.filter((value, n) => value !== `value ${n}`).length} ${Date.now() - start}`;
  },
  async write(name) {
    for (let n = 1; !existsSync(`/tmp/stop-${name}`); n += 1) {
      await retry((to) => to.set(`${name}:${n}`, n));
      console.log(`${n} ${Date.now()}`);
      // Otherwise it would take all of a processor.
      await sleep(5);
    }
    return "";
  },
  async missing(name) {
    const numbers = process.env.NUMBERS.split(",");
    const values = await inBatches(numbers.length, (index) => retry((from) => from.get(`${name}:${numbers[index]}`)));
    return numbers.filter((n, index) => values[index] !== n).join(",");
  },
  async login(password) {
    const [[node], { redisOptions }] = redisArguments({});
    const client = new Redis(node, {
      ...redisOptions,
      password: password || undefined,
      lazyConnect: true,
      retryStrategy: null,
    });
    client.on("error", () => undefined);
    return client.ping().catch((error) => error.message);
  },
};

const [command, ...args] = process.argv.slice(2);
const result = await commands[command](...args);
if (result !== "") console.log(result);
process.exit(0);
