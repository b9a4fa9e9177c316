/** Two rotations with `rotation.generations` on either stack, beside applications that retry nothing. It needs `forGenerations`. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { eventually } from "../../support/eventually.ts";
import { blocksOf } from "../../support/page.ts";
import { find, kubectl, list, type Pod } from "./kubernetes.ts";
import { tryLaunch } from "./launcher.ts";
import { killTree } from "./processes.ts";
import { Applications } from "./rotated-applications.ts";
import { paste } from "./runbook.ts";
import { configure, planned, pulumi, pulumiCommand } from "./stack.ts";

const up = ["up", "--yes", "--skip-preview", "--suppress-outputs"];

/** Changes when a server of one of these stores restarts. */
const servers = async (stores: string): Promise<string[]> =>
  (await list<Pod>("pods"))
    .filter(({ metadata }) => new RegExp(`^nx-(${stores})(-primary|-replica)?-\\d$`).test(metadata.name))
    .map(({ metadata, status }) => `${metadata.name} ${metadata.uid} ${status.containerStatuses?.[0]?.restartCount}`)
    .sort();

async function update(generations: string): Promise<void> {
  await configure("rotation.generations", generations);
  await pulumi(...up);
}

/** Kills an update while the stores are getting the new passwords. */
async function interrupt(generations: string): Promise<void> {
  const uidOfJob = async () =>
    (await find("job", { namespace: "nx-persistent", name: "nx-postgresql-generations" }))?.metadata.uid;
  const former = await uidOfJob();
  await configure("rotation.generations", generations);
  const { command, args, options } = pulumiCommand(up);
  const killed = spawn(command, args, { cwd: options.cwd, env: options.env, stdio: ["ignore", "pipe", "inherit"] });
  let output = "";
  killed.stdout.setEncoding("utf8").on("data", (text: string) => (output += text));
  const ended = once(killed, "exit");
  try {
    const hasBegun = async () => killed.exitCode !== null || ![former, undefined].includes(await uidOfJob());
    await eventually(hasBegun, { timeout: 600, interval: 0.5 });
  } finally {
    if (killed.pid !== undefined && killed.exitCode === null) killTree(killed.pid);
  }
  await ended;
  if (killed.signalCode !== "SIGKILL") throw new Error(`the update ended before it could be killed:\n${output}`);
  await pulumi("cancel", "--yes");
}

const warnsOfRotation = async () => (await tryLaunch(["status", "--json"])).stdout.includes("rotation-unfinished");

/** Work on the layer that could bring former credentials back, or lose the present ones. */
interface LaterWork {
  readonly name: string;
  /** Runs while generation 2 works. */
  readonly prepare?: () => Promise<void>;
  readonly run: () => Promise<void>;
}

export function describeGenerations(afterwards: LaterWork): void {
  const [first, second, third] = [new Applications("1"), new Applications("2"), new Applications("3")];
  const meanwhile = new Applications("meanwhile");
  let neverRestarted: string[];
  let typesense: string[];

  beforeAll(async () => {
    await first.start();
    await first.prepare();
    await first.work();
    neverRestarted = await servers("postgresql|redis|kafka");
    expect(neverRestarted.length).toBeGreaterThanOrEqual(8);
  });
  afterAll(() => Promise.all([first, second, third, meanwhile].map((applications) => applications.remove())));

  test("generation 2 works beside generation 1, whose applications fail no operation, and status warns", async () => {
    await update("1,2");
    await second.start();
    await second.work();
    expect(await warnsOfRotation()).toBe(true);
    await first.stop();
    expect([...first.takeErrors(), ...second.takeErrors()]).toEqual([]);
  });

  test("every node refuses the revoked generation 1, and only Typesense's restart for its new admin key fails operations", async () => {
    await update("2");
    await first.expectLogins("refused");
    await first.remove();
    await second.goOn(["typesense"], { count: 25 });
    expect(second.takeErrors().filter((error) => !error.startsWith("typesense: "))).toEqual([]);
    typesense = await servers("typesense");
    await afterwards.prepare?.();
  });

  test("a killed update leaves Secrets that work, and the next one completes it without a failed operation", async () => {
    await interrupt("2,3");
    await meanwhile.start();
    await meanwhile.expectLogins("accepted");
    await meanwhile.remove();
    await pulumi(...up);
    await third.start();
    await third.work();
    await second.stop();
    expect([...second.takeErrors(), ...third.takeErrors()]).toEqual([]);
  });

  test("every node refuses the revoked generation 2, no operation fails, and no server has restarted", async () => {
    second.begin("hold");
    // The producer then has a connection to the leader of each of the three partitions.
    await second.goOn(["postgresql", "redis", "kafka"], { count: 4 });
    await update("3");
    await second.expectLogins("refused");
    await third.stop();
    expect(third.takeErrors()).toEqual([]);
    expect(await servers("postgresql|redis|kafka")).toEqual(neverRestarted);
    expect(await servers("typesense")).toEqual(typesense);
    expect(await warnsOfRotation()).toBe(false);
    expect(await planned()).toEqual([]);
  });

  test("open connections survive a revocation, and the manual's commands end them", async () => {
    await second.goOn(["redis", "kafka"]);
    await paste(blocksOf("docs/operations.md", "After a leak", "sh").join(""));
    // Until the last broker has restarted, the producer can still reach every partition through its old connection.
    await kubectl(["rollout", "status", "statefulset/nx-kafka", "--namespace=nx-broker", "--timeout=900s"]);
    await second.goOn(["postgresql", "redis", "kafka"], { count: 3, fail: true });
    await third.expectLogins("accepted");
  });

  test(`after ${afterwards.name}, only generation 3 works`, async () => {
    await afterwards.run();
    await third.expectLogins("accepted");
    await second.expectLogins("refused");
    expect(await planned()).toEqual([]);
  });
}
