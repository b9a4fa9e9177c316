/** The way from a commit to the search is stopped at each link in turn. */
import { eventually } from "../../support/eventually.ts";
import { kubectl } from "../support/kubernetes.ts";
import { launch, tryLaunch } from "../support/launcher.ts";
import { Writers } from "../support/nodes/writers.ts";
import { freeze } from "../support/processes.ts";
import { primaryPod, sql } from "../support/production/cluster.ts";
import { buildMinutes, series, startMonitoring } from "../support/prometheus.ts";
import { startIn } from "../support/running.ts";
import { silence } from "../support/silence.ts";

type Undo = () => unknown;

interface Stall {
  readonly link: string;
  readonly stop: () => Undo | Promise<Undo>;
  /** What `status` says. */
  readonly says: readonly RegExp[];
  readonly alerts: readonly string[];
}

const [capture, search, operator] = ["BanaCaptureStopped", "BanaSearchBehind", "BanaOperatorDown"];
const patience = { timeout: 300, interval: 3 };
const writers = new Writers();

/** Those of the three that are pending or firing. */
async function alerts(): Promise<string[]> {
  const active = await series(`ALERTS{alertname=~"${capture}|${search}|${operator}"}`);
  return active.map(({ alertname = "" }) => alertname).sort();
}

async function isWell(): Promise<void> {
  await eventually(async () => expect(await alerts()).toEqual([]), patience);
  await eventually(() => launch(["status"]), patience);
}

/** A session takes a replica's slot: PostgreSQL does not release it after an error that is caught. */
async function holdSlot(): Promise<Undo> {
  const input = `do $$ declare slot record; begin
      loop
        select * into strict slot from pg_replication_slots where slot_name ^@ '_cnpg_' order by slot_name limit 1;
        exit when slot.active_pid = pg_backend_pid();
        perform pg_terminate_backend(slot.active_pid, 5000);
        begin perform pg_replication_slot_advance(slot.slot_name, '0/1'); exception when others then end;
      end loop;
    end $$;
    select pg_sleep(900)`;
  const ignore = () => undefined;
  startIn(await primaryPod(), ["psql", "application_name=holder"], { input, onLine: ignore, onErrorLine: ignore });
  return () => sql("select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'holder'");
}

async function cutOff(namespace: string, ...names: readonly string[]): Promise<Undo> {
  const undo = await Promise.all(names.map((name) => silence({ namespace, name })));
  return () => Promise.all(undo.map((each) => each()));
}

async function stopWatchdog(): Promise<Undo> {
  const scale = (to: number) =>
    kubectl(["scale", "--namespace=nx-persistent", "deployment/nx-postgresql-watchdog", `--replicas=${to}`]);
  await scale(0);
  return () => scale(2);
}

const beforeKafka = /^search +failing .*\n(.*\n)*.* have not reached Kafka/m;
const afterKafka = /^store +ready +Debezium(.*\n)*search +failing/m;

const stalls: readonly Stall[] = [
  {
    link: "a replica's slot is held",
    stop: holdSlot,
    says: [/change events are \d+ s behind: .* slot _cnpg_nx_postgresql_\d, which a session holds/, beforeKafka],
    alerts: [capture, search],
  },
  {
    link: "Debezium is frozen",
    stop: () => freeze(/ConnectDistributed/),
    says: [/change events are \d+ s behind: Debezium (writes no heartbeat|is not connected)/, beforeKafka],
    alerts: [capture, search],
  },
  {
    link: "Kafka is away",
    stop: () => freeze(/ kafka\.Kafka /),
    says: [/^store +(failing|no pod) +Kafka/m, /change events are \d+ s behind/, beforeKafka],
    alerts: [capture, search],
  },
  {
    link: "the search workers are frozen",
    stop: () => freeze(/start\.mjs work/),
    says: [afterKafka, /no worker follows it/],
    alerts: [search],
  },
  {
    link: "Typesense refuses writes",
    stop: () => cutOff("nx-search", "nx-typesense-1", "nx-typesense-2"),
    says: [afterKafka, /^search +failing +([^:]+):[^]*^ +\1: .*Typesense/m],
    alerts: [search],
  },
  {
    link: "the watchdog is gone",
    stop: stopWatchdog,
    says: [/Deployment nx-persistent\/nx-postgresql-watchdog/],
    alerts: [operator],
  },
];

beforeAll(async () => {
  await startMonitoring();
  await writers.start();
  const fresh = "cnpg_bana_capture_age_seconds < 30 and on () bana_search_heartbeat_age_seconds < 30";
  await eventually(async () => (await series(fresh)).length === 1, patience);
  await isWell();
}, buildMinutes * 60_000);
afterAll(() => writers.remove());

test.each(stalls)("while $link, status and Prometheus say so, and both clear by themselves", async (stall) => {
  const undo = await stall.stop();
  try {
    await eventually(async () => expect(await alerts()).toEqual(stall.alerts), patience);
    const { code, stdout } = await tryLaunch(["status"]);
    for (const words of stall.says) expect(stdout).toMatch(words);
    expect(stdout).not.toContain("not registered");
    expect(code).toBe(1);
  } finally {
    await undo();
  }
  await isWell();
});

test("new rows reach the search, and nothing acknowledged is lost", async () => {
  expect(await writers.losses()).toEqual([]);
});
