/** The settings of docs/placement.md, "Two nodes", on two workers. Each is lost in turn, while clients write to every store. */
import { eventually } from "../../support/eventually.ts";
import { bringBack, kill, workers } from "../support/nodes/nodes.ts";
import { allReady, workloadPods } from "../support/nodes/placement.ts";
import { stores, Writers, type Stream } from "../support/nodes/writers.ts";
import { commandsOf } from "../../support/page.ts";
import { clusterNodes, isMaster, redisPod } from "../support/redis.ts";
import { configure, pulumi } from "../support/stack.ts";

const writers = new Writers();
const failures: number[] = [];
let firstPreview: string;

beforeAll(async () => {
  await configure("postgresql.spread", "required");
  firstPreview = await pulumi("preview");
  for (const command of commandsOf("docs/placement.md", "Two nodes")) await pulumi(...command.split(" ").slice(1));
  await writers.deploy();
  await allReady(2);
});
afterAll(() => writers.remove());

test("the preview of the empty cluster names both ways on", () => {
  expect(firstPreview).toMatch(/two nodes.*\n.*Add a third node, with at least \d+ CPU and \d+Gi.*\n.*Stay on two/);
  for (const command of commandsOf("docs/placement.md", "Two nodes")) expect(firstPreview).toContain(command);
});

/** What the page's table says that the loss of this node stops. */
async function stoppedBy(node: string): Promise<Stream[]> {
  const names = (await workloadPods())
    .filter(({ spec }) => spec.nodeName === node)
    .map(({ metadata }) => metadata.name);
  const masters = (await clusterNodes(redisPod(0))).filter(isMaster);
  const there = {
    kafka: names.filter((name) => /^nx-kafka-\d$/.test(name)),
    typesense: names.filter((name) => /^nx-typesense-\d$/.test(name)),
    redis: masters.filter(({ host }) => names.includes(host)),
  };
  return [...Object.entries(there).flatMap(([store, pods]) => (pods.length > 1 ? (store as Stream) : [])), "events"];
}

test.each(workers.slice(0, 2))("the loss of %s stops what the page says, until it is back", async (node) => {
  const stopped = await stoppedBy(node);
  await kill(node);
  const since = Date.now();
  failures.push(since);
  try {
    // Search has no events, but a failover starts a comparison, which may bring it some rows.
    await writers.flow(stores.filter((store) => !stopped.includes(store)));
    await eventually(() => expect(stopped.filter((stream) => writers.silence(stream) < 30)).toEqual([]), {
      timeout: 120,
    });
    console.info(
      `Without ${node}: ${stopped.join(", ")} stopped; PostgreSQL paused for ${writers.longestPause("postgresql", since)} s`,
    );
  } finally {
    await bringBack(node);
  }
  await allReady(2);
  await writers.flow();
});

test("nothing is lost but the last second of asynchronous stores", async () => {
  const isLastSecond = (loss: string) =>
    failures.some((time) => Math.abs(time - Date.parse(loss.split(": ")[1] ?? "")) < 1000) &&
    !/kafka|typesense/.test(loss);
  expect((await writers.losses(...failures)).filter((loss) => !isLastSecond(loss))).toEqual([]);
});
