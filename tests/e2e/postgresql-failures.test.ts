import { isCapturing } from "./support/cdc.ts";
import { removeClients, startClients } from "./support/clients.ts";
import { eventually } from "../support/eventually.ts";
import { exec, replacePod, tryExec } from "./support/kubernetes.ts";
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
import { containerProcess } from "./support/processes.ts";
import { startWriter } from "./support/writer.ts";

const client = { namespace: "nx-backend", name: "failures-client" };
const recovery = { timeout: 180 };
let operator: Login;

beforeAll(async () => {
  await startClients(client);
  operator = { host: hosts.pgbouncer, user: "nx_seller_operator", password: await passwordOf("nx_seller_operator") };
  await query(
    client,
    operator,
    "create table kept (id int primary key); insert into kept select generate_series(1, 1000)",
  );
});
afterAll(removeClients);

/** The replica streams from an active slot and has all rows of the primary. */
async function expectReplicaInSync(): Promise<void> {
  await eventually(replicaStreams, recovery);
  expect(await sql(primary, "select active from pg_replication_slots where slot_type = 'physical'")).toBe("t");
  await eventually(async () => {
    expect(await sql(replica, "select count(*) from kept")).toBe(await sql(primary, "select count(*) from kept"));
  });
}

describe("SIGKILL of the primary's postmaster while a client writes", () => {
  test("loses no committed row, and the pooler reconnects without a restart", async () => {
    const before = (await poolers()).map(({ metadata }) => metadata.uid);
    await query(client, operator, "drop table if exists written; create table written (id int primary key)");
    const writer = startWriter(client, operator);
    await eventually(() => writer.committed.length >= 50);

    const postmaster = await containerProcess(primary, "postgresql");
    expect(postmaster.name).toBe("postgres");
    process.kill(postmaster.pid, "SIGKILL");
    const atKill = writer.committed.length;
    await eventually(() => writer.committed.length >= atKill + 50, recovery);

    const committed = await writer.stop();
    const stored = new Set((await query(client, operator, "select id from written")).split("\n").map(Number));
    expect(committed.filter((id) => !stored.has(id))).toEqual([]);
    expect((await containerProcess(primary, "postgresql")).pid).not.toBe(postmaster.pid);
    const after = await poolers();
    expect(after.map(({ metadata }) => metadata.uid)).toEqual(before);
    expect(after.flatMap(({ status }) => status.containerStatuses?.map(({ restartCount }) => restartCount))).toEqual([
      0,
    ]);
    await expectReplicaInSync();
  });
});

// As pg_isready, which ends with 2 after the kubelet has killed its probe.
test.each([primary, replica])("a process that a probe leaves behind in $name ends no session", async (server) => {
  // After the end of a session that it takes for a crash, the server replaces all its processes.
  const checkpointer = async (): Promise<string> =>
    sql(server, "select pid from pg_stat_activity where backend_type = 'checkpointer'");
  const before = await checkpointer();
  const orphan = "(while kill -0 $$; do :; done; exit 2) >/dev/null 2>&1 & echo $!";
  const pid = (await exec(server, ["sh", "-c", orphan], { container: "postgresql" })).trim();
  await eventually(
    async () => (await tryExec(server, ["test", "-e", `/proc/${pid}`], { container: "postgresql" })).code === 1,
  );
  expect(await checkpointer()).toBe(before);
});

describe("deleting the primary's and the replica's pods together", () => {
  test("recreates both, and the replica streams again", async () => {
    await Promise.all([replacePod(primary), replacePod(replica)]);
    await expectReplicaInSync();
    await eventually(async () => query(client, operator, "insert into kept values (1001)"));
    await expectReplicaInSync();
  });
});

// tests/integration/scripts/ has the other cases: only a pod shows that the probe ends a server without its slot.
test("a replica whose slot is gone, and the WAL that it kept, clones the primary again", async () => {
  // the primary does not have this file
  const marker = `${await sql(replica, "show data_directory")}/e2e-marker`;
  await exec(replica, ["touch", marker], { container: "postgresql" });
  const isMarked = async (): Promise<boolean> =>
    (await tryExec(replica, ["test", "-e", marker], { container: "postgresql" })).code === 0;
  const drop =
    "select pg_terminate_backend(active_pid) from pg_replication_slots where active_pid is not null;" +
    "select pg_drop_replication_slot(slot_name) from pg_replication_slots where slot_type = 'physical';" +
    "insert into kept values (1002); select pg_switch_wal(); checkpoint";
  await eventually(async () => sql(primary, drop));
  await eventually(async () => !(await isMarked()), recovery);
  await expectReplicaInSync();
  expect(await isMarked()).toBe(false);
});

test("change data capture still runs after all these failures", async () => {
  await eventually(isCapturing, recovery);
});
