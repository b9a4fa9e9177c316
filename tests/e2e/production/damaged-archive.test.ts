/** Drills and recoveries to `latest` of one archive: whole, and with each of four faults. */
import { readdirSync, globSync } from "node:fs";
import { join } from "node:path";
import { changeConfiguration } from "../support/configuration-file.ts";
import { eventually } from "../../support/eventually.ts";
import { kubectl, list } from "../support/kubernetes.ts";
import { launchUntil, tryLaunch } from "../support/launcher.ts";
import { commandsOf } from "../../support/page.ts";
import { backUp } from "../support/production/backup-jobs.ts";
import { archiveAll, backups, primaryOf, reportOn } from "../support/production/backups.ts";
import { drill, spoil } from "../support/production/bucket.ts";
import { isWhole, primaryPod, sql, sqlIn } from "../support/production/cluster.ts";
import { session } from "../support/session.ts";
import { configure, planned, pulumi, tryPulumi } from "../support/stack.ts";

const old = "nx-postgresql";
const update = ["up", "--yes", "--skip-preview"];
const count = "select count(*) from public.archived";
/** The segments with the second and third hundred of 400 rows. The primary changes before the last hundred. */
let segments: string[];

async function writeSegment(): Promise<string> {
  const file = await sql(
    "insert into public.archived select generate_series(1, 100); select pg_walfile_name(pg_current_wal_lsn())",
  );
  await archiveAll(await primaryPod());
  return file;
}

beforeAll(async () => {
  await eventually(async () => (await reportOn(old))?.backups[0]?.state === "completed", { timeout: 180 });
  await sql("create table public.archived (id int); alter table public.archived replica identity full");
  await writeSegment();
  segments = [await writeSegment(), await writeSegment()];
  await configure("postgresql.maxConnections", "150");
  // Leaves room on the node for recovered clusters.
  await configure("postgresql.primary.requests.cpu", "10m");
  await configure("postgresql.backup.resources.requests.cpu", "10m");
  await pulumi(...update);
  await eventually(isWhole, { timeout: 180 });
  expect(await writeSegment()).not.toMatch(/^00000001/);
});

let repair: (() => void) | undefined;
afterEach(() => {
  repair?.();
  repair = undefined;
});

const faults = {
  segment: () => (repair = spoil(segments[0] ?? "", "missing")),
  history: () => (repair = spoil("00000002.history", "missing")),
  backup: () => (repair = spoil("data.tar", "cut")),
  store: () => (repair = spoil(segments[1] ?? "", "unreadable")),
};

describe("a drill", () => {
  test.each<[keyof typeof faults, () => string]>([
    ["segment", () => `WAL file ${segments[0]} is missing`],
    ["history", () => "WAL file 00000002.history is missing"],
    ["backup", () => "base backup \\w+ could not be (read|recovered)"],
    ["store", () => `WAL file ${segments[1]} could not be read`],
  ])("fails for a fault of the %s, and both commands say why", async (fault, reason) => {
    faults[fault]();
    await backUp(drill, `drill-${fault}`, "Failed");
    const failure = {
      code: 1,
      stdout: expect.stringMatching(`the drill of .* failed: ${old}: ${reason()}`) as unknown,
    };
    expect(await backups()).toMatchObject(failure);
    if (fault === "segment") expect(await tryLaunch(["status"])).toMatchObject(failure);
  });

  test("passes across a new primary and a higher max_connections", async () => {
    await backUp(drill, "drill-whole", "Complete");
    const passed = {
      code: 0,
      stdout: expect.stringMatching(/the drill passed at .* in \d+ .*newest commit was \d+ s old/) as unknown,
    };
    expect(await backups()).toMatchObject(passed);
    expect(await tryLaunch(["status"])).toMatchObject(passed);
  });

  test("five of them leave two empty claims", async () => {
    const claims = async () =>
      (await list("pvc", drill.namespace)).filter(({ metadata }) => metadata.name.startsWith("drill-"));
    await eventually(async () => expect(await claims()).toHaveLength(2));
    for (const { metadata } of await claims()) {
      const volumes = globSync(join(session().stateDir, "data/volumes", `*_${metadata.name}`));
      expect(volumes.map((volume) => readdirSync(volume))).toEqual([["lost+found"]]);
    }
  });
});

describe("a recovery to latest", () => {
  const setting = (name: string, ...keys: string[]) => [
    "config",
    "bana-data-layer:postgresql",
    "recovery",
    name,
    ...keys,
  ];
  const serving = () =>
    kubectl([
      "get",
      "service",
      "nx-postgresql-primary",
      "--namespace=nx-persistent",
      "--output=jsonpath={.spec.selector.cnpg\\.io/cluster}",
    ]);
  const declare = async (name: string) => {
    changeConfiguration((config) => config.setIn(setting(name), config.createNode({ from: old, latest: true })));
    await configure("postgresql.active", name);
  };
  const rows = async (name: string) => sqlIn(await primaryOf(name), count);
  async function failure(name: string): Promise<string> {
    await declare(name);
    const { code, stdout, stderr } = await tryPulumi(update);
    expect([code === 0, await serving()]).toEqual([false, old]);
    return stdout + stderr;
  }

  test("fails for a cut base backup", async () => {
    faults.backup();
    expect(await failure(`${old}-cut`)).toMatch(
      /nx-postgresql-cut is not ready: (Job|container) .* fails: (?!its log has no error)/,
    );
    changeConfiguration((config) => config.deleteIn(setting(`${old}-cut`)));
    await configure("postgresql.active", old);
    await pulumi(...update);
  });

  test("fails for a missing history file", async () => {
    faults.history();
    expect(await failure(`${old}-history`)).toContain("WAL file 00000002.history is missing");
    expect(await rows(`${old}-history`)).toBe("300");
  });

  test("fails for a store that fails during replay", async () => {
    faults.store();
    expect(await failure(`${old}-store`)).toMatch(
      /nx-postgresql-store is incomplete: .*the store failed during the recovery/,
    );
    expect(await rows(`${old}-store`)).toBe("200");
  });

  test("that is incomplete does not block the way back", async () => {
    await configure("postgresql.active", old);
    await configure(`postgresql.retired.${old}-history`, "stopped");
    expect(await pulumi(...update)).toContain(`${old}-store has not passed the check of its recovery`);
    await configure(`postgresql.retired.${old}-store`, "stopped");
  });

  test("fails for a missing segment, which npm run backups names, until its end is accepted", async () => {
    const name = `${old}-b`;
    faults.segment();
    expect(await backups()).toMatchObject({
      code: 1,
      stdout: expect.stringContaining(`PROBLEM: WAL file ${segments[0]} is missing`) as unknown,
    });
    const output = await failure(name);
    expect(output).toContain(`WAL file ${segments[0]} is missing`);
    const { uid } =
      (await list("pvc", drill.namespace)).find(({ metadata }) => metadata.name === `${name}-1`)?.metadata ?? {};
    const LSN = /\.targetLsn (\w+\/\w+)/.exec(output)?.[1] ?? "";
    for (const line of commandsOf("docs/backups.md", "An incomplete recovery", {
      LSN,
      "pulumi up": `pulumi ${update.join(" ")}`,
    }))
      await pulumi(...line.split(" ").slice(1));
    expect([await serving(), await rows(name)]).toEqual([name, "100"]);
    expect((await list("pvc", drill.namespace)).map(({ metadata }) => metadata.uid)).toContain(uid);
  });

  test("shows the scheduler's words at once while its instance fits nowhere, and then has all rows", async () => {
    const name = `${old}-whole`;
    await configure(`postgresql.retired.${old}-b`, "stopped");
    await declare(name);
    const [{ metadata: node } = { metadata: { name: "" } }] = await list("nodes");
    await kubectl(["cordon", node.name]);
    try {
      const { stdout } = await launchUntil(["start"], /nx-postgresql-whole-1.* unschedulable/);
      expect(stdout).toContain("unschedulable");
    } finally {
      await kubectl(["uncordon", node.name]);
    }
    await pulumi(...update);
    expect([await serving(), await rows(name)]).toEqual([name, "400"]);
    expect(await planned()).toEqual([]);
  });
});
