/** A layer of release 0.3.0 that has its quorums on two of three nodes is updated while clients write. */
import { eventually } from "../../support/eventually.ts";
import { kubectl, list } from "../support/kubernetes.ts";
import { tryLaunch } from "../support/launcher.ts";
import { letVolumesMove } from "../support/nodes/nodes.ts";
import { allReady, redundant, sharingNodes, workloadPods } from "../support/nodes/placement.ts";
import { configureWriters, Writers } from "../support/nodes/writers.ts";
import { deployRelease } from "../support/release.ts";
import { planned, pulumi, unset } from "../support/stack.ts";

const up = ["up", "--yes", "--skip-preview", "--suppress-outputs"];
const writers = new Writers();
const volumes = async () => (await list("persistentvolumeclaims")).map(({ metadata }) => metadata.uid).sort();
let before: string[];

/** PostgreSQL needs the third node, which it gets once the pods of Kafka (3), Typesense (3) and Redis (9) have theirs. */
async function uncordonLate(): Promise<void> {
  const scheduled = async () =>
    (await workloadPods()).filter(
      ({ metadata, spec }) => /^nx-(kafka|typesense|redis)-\d$/.test(metadata.name) && spec.nodeName,
    );
  await eventually(async () => (await scheduled()).length === 15, { timeout: 600 });
  await kubectl(["uncordon", "worker-3"]);
}

beforeAll(async () => {
  await configureWriters();
  // The release would refuse these settings, which it does not know.
  for (const setting of ["postgresql.backup.drill", "postgresql.parameters"]) await unset(setting);
  await kubectl(["cordon", "worker-3"]);
  await Promise.all([deployRelease("40dec98", { hasOperators: true }), uncordonLate()]);
  await writers.start();
  await allReady();
  expect(await sharingNodes()).toContainEqual(expect.stringContaining("nx-kafka"));
  before = await volumes();
});
afterAll(() => writers.remove());

test("with volumes bound to zones, the update warns and leaves no pod Pending", async () => {
  expect(await pulumi(...up)).toMatch(/may still share a node/);
  await allReady();
});

test("status names a node whose loss would stop a store", async () => {
  const { code, stdout } = await tryLaunch(["status"]);
  expect(stdout).toMatch(/^node +critical +worker-[12]/m);
  expect(code).toBe(1);
});

test("with volumes that move, the update spreads the pods", async () => {
  await letVolumesMove();
  await pulumi(...up);
  await redundant();
  expect(await planned()).toEqual([]);
});

test("no volume, acknowledged write or change event is lost", async () => {
  expect(await volumes()).toEqual(before);
  expect(await writers.losses()).toEqual([]);
});
