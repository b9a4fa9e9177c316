/** A layer of release 0.3.0 that has its quorums on two of three nodes is updated while clients write. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { succeed } from "../support/command.ts";
import { eventually } from "../support/eventually.ts";
import { kubectl, list } from "../support/kubernetes.ts";
import { tryLaunch } from "../support/launcher.ts";
import { letVolumesMove } from "../support/nodes/nodes.ts";
import { allReady, redundant, sharingNodes, workloadPods } from "../support/nodes/placement.ts";
import { configureWriters, Writers } from "../support/nodes/writers.ts";
import { session } from "../support/session.ts";
import { planned, pulumi, pulumiCommand } from "../support/stack.ts";

const release = "40dec98";
const folder = mkdtempSync(join(tmpdir(), "bana-release-"));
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
  const install = `git -C "$0" archive ${release} | tar -x && npm ci --prefer-offline --no-audit`;
  await succeed("sh", ["-c", install, session().checkout], { cwd: folder });
  await configureWriters();
  await kubectl(["cordon", "worker-3"]);
  const { command, args, options } = pulumiCommand(up);
  await Promise.all([succeed(command, args, { ...options, cwd: folder }), uncordonLate()]);
  await writers.start();
  await allReady();
  expect(await sharingNodes()).toContainEqual(expect.stringContaining("nx-kafka"));
  before = await volumes();
});
afterAll(async () => {
  rmSync(folder, { recursive: true });
  await writers.remove();
});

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
