import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { missing, none, removeApplication, startApplication, startWriting, written } from "./support/application.ts";
import { removeClients, startClients } from "./support/clients.ts";
import { eventually } from "../support/eventually.ts";
import { get, isReady, kubectl, type Pod } from "./support/kubernetes.ts";
import { launch, launchUntil } from "./support/launcher.ts";
import {
  hosts,
  type Login,
  passwordOf,
  poolers,
  primary,
  query,
  replica,
  replicaStreams,
  sql,
} from "./support/postgresql.ts";
import { killTree } from "./support/processes.ts";
import { redisPods } from "./support/redis.ts";
import { session } from "./support/session.ts";
import { configure, pulumi, pulumiCommand, tryPulumi, unset } from "./support/stack.ts";
import { startWriter } from "./support/writer.ts";

let configuration: string;
const restoreConfiguration = () => writeFileSync(session().configFile, configuration);

beforeAll(async () => {
  configuration = readFileSync(session().configFile, "utf8");
  await startApplication();
});
afterAll(removeApplication);

/** Runs npm start until it tells how to correct the image of a pod that cannot start, and presses Ctrl-C. */
async function startUntilTold(): Promise<string> {
  const { code, stdout } = await launchUntil(["start"], /Then press Ctrl-C and rerun npm start/);
  expect(code).toBe(130);
  return stdout;
}

test("while npm start waits, it tells an image that cannot be pulled, with pod and setting, and the old pod stays", async () => {
  const wrong = "local.bana/debian-pgbouncer:none";
  const [old] = await poolers();
  await configure("images.pgbouncer", wrong);
  try {
    const told = await startUntilTold();
    expect(told).toMatch(
      new RegExp(`WARNING: pod nx-persistent/nx-pgbouncer-\\S+ cannot start: image ${wrong} \\(container \\S+\\): Err`),
    );
    expect(told).toMatch(/config set --path bana-data-layer:images.pgbouncer local.bana\/debian-pgbouncer:1.24$/m);
  } finally {
    restoreConfiguration();
    await launch(["start"]);
  }
  // A Deployment's rollout does not wait for its terminating pods.
  const staying = (await poolers()).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  expect(staying.map(({ metadata }) => metadata.uid)).toEqual([old?.metadata.uid]);
});

test("plain Pulumi tells a wrong image too; when it is killed, the next update repairs what its state does not know", async () => {
  const writing = startWriting();
  await written(writing, 5, 60);
  // With parameters, their trial would fail on the image before any server gets it.
  await unset("redis.config");
  await configure("images.redis", "local.bana/pypi-redis:none");
  const { command, args, options } = pulumiCommand(["up", "--yes", "--skip-preview"]);
  const update = spawn(command, args, { cwd: options.cwd, env: options.env, stdio: ["ignore", "pipe", "ignore"] });
  const ended = once(update, "close");
  let printed = "";
  update.stdout.on("data", (chunk: Buffer) => (printed += chunk.toString()));
  try {
    await eventually(() => printed.includes("pod nx-broker/nx-redis-2 cannot start: image"), { timeout: 300 });
  } finally {
    if (update.pid !== undefined) killTree(update.pid);
    await ended;
    restoreConfiguration();
    await pulumi("cancel", "--yes");
  }
  const job = ["job/nx-redis-cluster-init", "--namespace=nx-broker"];
  await kubectl(["delete", ...job]);
  // Meanwhile another tool cuts the applications off from the pooler.
  const selector = '{"spec":{"selector":{"app":"nx-pgbouncer"}}}';
  await kubectl(["patch", "service/nx-pgbouncer", "--namespace=nx-persistent", "--type=merge", "--patch", selector]);
  await pulumi("up", "--yes", "--skip-preview");
  expect((await redisPods()).map(isReady)).toEqual([true, true, true]);
  expect(await kubectl(["get", ...job, "--output=jsonpath={.status.succeeded}"])).toBe("1");
  await written(writing, 5, 120);
  await writing.stop();
  expect(await missing(writing.acknowledged)).toEqual(none);
  await pulumi("preview", "--expect-no-changes");
});

describe("PostgreSQL's servers change one after the other while a client writes", () => {
  const client = { namespace: "nx-backend", name: "one-by-one-client" };
  const maxConnections = (server: typeof primary) => sql(server, "show max_connections");
  let operator: Login;

  /** Updates both servers, and expects that the replica was back before the primary's new pod existed. */
  async function expectReplicaFirst(): Promise<void> {
    const old = await get<Pod>("pod", primary);
    const printed = await pulumi("up", "--yes", "--skip-preview");
    expect(printed).toMatch(/StatefulSet nx-postgresql-primary updating .*0 of 1 pods are (ready|updated)/);
    expect(printed).not.toMatch(/selected nothing|\$\.status/);
    const [{ metadata }, { status }] = [await get<Pod>("pod", primary), await get<Pod>("pod", replica)];
    expect(metadata.uid).not.toBe(old.metadata.uid);
    const ready = status.conditions?.find(({ type }) => type === "Ready");
    expect(ready?.status).toBe("True");
    expect(Date.parse(ready?.lastTransitionTime ?? "")).toBeLessThanOrEqual(Date.parse(metadata.creationTimestamp));
  }

  beforeAll(async () => {
    await startClients(client);
    operator = { host: hosts.pgbouncer, user: "nx_seller_operator", password: await passwordOf("nx_seller_operator") };
    await query(client, operator, "drop table if exists written; create table written (id int primary key)");
    await eventually(replicaStreams);
  });
  afterAll(async () => {
    restoreConfiguration();
    await removeClients();
  });

  test("a mistyped image costs only the replica, and the right one heals it; fewer connections follow more", async () => {
    const writer = startWriter(client, operator);
    const { uid } = (await get<Pod>("pod", primary)).metadata;
    // With parameters, their trial would fail on the image before the replica gets it.
    await unset("postgresql.parameters");
    await configure("images.postgresql", "local.bana/debian-postgresql:none");
    const { code, stdout, stderr } = await tryPulumi(["up", "--yes", "--skip-preview"]);
    expect(code).not.toBe(0);
    expect(stdout + stderr).toContain(`did not roll out: pod nx-persistent/${replica.name} cannot start: image`);
    expect((await get<Pod>("pod", primary)).metadata.uid).toBe(uid);
    const atError = writer.committed.length;
    await eventually(() => writer.committed.length > atError);

    restoreConfiguration();
    await configure("postgresql.maxConnections", "110");
    await expectReplicaFirst();
    expect([await maxConnections(primary), await maxConnections(replica)]).toEqual(["110", "110"]);

    restoreConfiguration();
    await expectReplicaFirst();
    // PostgreSQL refuses to start a standby with fewer than its primary has had.
    expect([await maxConnections(primary), await maxConnections(replica)]).toEqual(["100", "110"]);

    const committed = await writer.stop();
    const stored = new Set((await query(client, operator, "select id from written")).split("\n").map(Number));
    expect(committed.filter((id) => !stored.has(id))).toEqual([]);
    await pulumi("preview", "--expect-no-changes");
  });
});
