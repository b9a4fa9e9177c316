/** The node of PostgreSQL's primary keeps running, but reaches neither the other nodes nor the API server. */
import type { Result } from "../../support/command.ts";
import { eventually } from "../../support/eventually.ts";
import type { Named } from "../support/kubernetes.ts";
import { bringBack, cutOff, nodeOf } from "../support/nodes/nodes.ts";
import { redundant } from "../support/nodes/placement.ts";
import { writeOnItsNode } from "../support/nodes/primary.ts";
import { followers, stores, Writers } from "../support/nodes/writers.ts";
import { containerProcess } from "../support/processes.ts";
import { cluster, primaryPod, sqlIn } from "../support/production/cluster.ts";

const writers = new Writers();
let former: Named;
let pid: number;
let node: string;
let cutAt: number;

/** A write of a client on the same side of the cut. Negative ids are not the writers'. */
const writeToFormer = () => writeOnItsNode(pid, `insert into public.acknowledged values (-${Date.now()})`, 5);

beforeAll(async () => {
  await writers.start();
  await redundant();
  former = await primaryPod();
  node = await nodeOf(former);
  ({ pid } = await containerProcess(former, "postgres"));
  expect(await writeToFormer()).toMatchObject({ code: 0 });
  await cutOff(node);
  cutAt = Date.now();
});
afterAll(async () => {
  await bringBack(node);
  await writers.remove();
});

test("the former primary acknowledges no write, and shuts down if it has an isolation check", async () => {
  const shutsDown = (await cluster()).spec.probes.liveness.isolationCheck.enabled;
  const attempts: Result[] = [];
  await eventually(
    async () => {
      const isReplaced = (await primaryPod()).name !== former.name;
      const result = await writeToFormer();
      attempts.push(result);
      return isReplaced && (!shutsDown || /shutting down|No such file/.test(result.stderr));
    },
    { timeout: 240 },
  );
  expect(attempts.filter(({ code }) => code === 0)).toEqual([]);
  // These are the stale reads that docs/production.md describes.
  const read = await writeOnItsNode(pid, "select count(*) from public.acknowledged", 30);
  expect(read.code === 0).toBe(!shutsDown);
});

test("every store takes writes on the other nodes", () => writers.flow(stores));

test("change events and search follow again", () => writers.flow(followers));

test("when the node is back, the former primary becomes a replica", async () => {
  await bringBack(node);
  await redundant();
  expect(await sqlIn(former, "select pg_is_in_recovery()")).toBe("t");
});

test("no acknowledged write is lost, and the commits that were taken back have no events", async () => {
  expect(await writers.losses(cutAt)).toEqual([]);
});
