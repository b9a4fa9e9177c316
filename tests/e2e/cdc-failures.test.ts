import { debezium, loseSlot, removeApplication, type Running, start, startApplication } from "./support/cdc.ts";
import { removeClients, startClients } from "./support/clients.ts";
import { eventually } from "../support/eventually.ts";
import { IndexedTable } from "./support/indexed-table.ts";
import { isReady, type Named, replacePod } from "./support/kubernetes.ts";
import { primary, sql } from "./support/postgresql.ts";
import { containerProcess } from "./support/processes.ts";

const client = { namespace: "nx-backend", name: "cdc-client" };
const broker = { namespace: "nx-broker", name: "nx-kafka-1" };
const orders = new IndexedTable(client, "sale.orders");
const deadline = { timeout: 300, interval: 1 };

beforeAll(async () => {
  await Promise.all([startClients(client), startApplication()]);
  await orders.start();
});
afterAll(async () => {
  orders.stop();
  await Promise.all([removeClients(), removeApplication()]);
});

/** Kills a container without a graceful shutdown. */
async function kill(pod: Named, container: string): Promise<void> {
  process.kill((await containerProcess(pod, container)).pid, "SIGKILL");
}
const worker = async (): Promise<Named> => ({ namespace: "nx-search", name: (await debezium()).metadata.name });

describe("a row deleted while Debezium is down", () => {
  test("is deleted from the search index too, even if the database is otherwise idle", async () => {
    await orders.sql("insert into sale.orders values (-5, 'forgotten', 0)");
    await eventually(() => orders.ops(-5).includes("c"), deadline);
    await sql(primary, "checkpoint");
    await kill(await worker(), "debezium");
    await orders.sql("delete from sale.orders where id = -5");
    await eventually(() => orders.ops(-5).includes("d"), deadline);
    expect(orders.ops(-5)).not.toContain("r");
    await eventually(async () => isReady(await debezium()), deadline);
  });
});

describe("ten thousand changes while Debezium, a broker and the primary fail", () => {
  const count = 10_000;
  let changes: Running<{ done: number }>;
  const done = async (minimum: number): Promise<void> => {
    await eventually(() => {
      const last = changes.lines.at(-1)?.done ?? 0;
      if (last < minimum) throw new Error(`${last} of ${minimum} changes; ${changes.errors.slice(-3).join("; ")}`);
    }, deadline);
  };

  test("are all committed", async () => {
    changes = start("change", String(count));
    await done(1500);
    await kill(await worker(), "debezium");
    await done(3500);
    await kill(broker, "kafka");
    await done(5500);
    await replacePod(primary);
    await done(count);
    await changes.ended;
  });

  test("each produce an event", async () => {
    const numbers = Array.from({ length: count }, (_, index) => index + 1);
    await eventually(() => {
      const values = new Set(orders.events.map(({ after }) => after?.["change"]));
      const deleted = new Set(orders.events.filter(({ op }) => op === "d").map(({ key }) => key?.id));
      const missing = numbers.filter((n) => (n % 5 === 0 ? !deleted.has(n - 4) : !values.has(n)));
      if (missing.length > 0)
        throw new Error(
          `${missing.length} changes without an event: ${missing.slice(0, 10).join()}; ${orders.errors.join("; ")}`,
        );
    }, deadline);
  });

  test("leave each row's last event equal to the row in the table", async () => {
    const rows = (await orders.sql("select id, change from sale.orders order by id")).split("\n");
    await eventually(() => {
      const last = new Map(
        orders.events.flatMap(({ key, op, after }) => (key && op !== "tombstone" ? [[key.id, after?.["change"]]] : [])),
      );
      const kept = [...last].filter(([, change]) => change !== undefined).sort(([a], [b]) => Number(a) - Number(b));
      expect(kept.map((row) => row.join("|"))).toEqual(rows);
    }, deadline);
    expect(rows).toHaveLength((count / 5) * 2);
  });

  test("leave as many documents in the search index as rows in the table", async () => {
    expect(await orders.documents()).toBe((count / 5) * 2);
    expect(await orders.sql("select count(*) from sale.orders where note = 'updated'")).toBe(String(count / 5));
  });
});

describe("a slot that was dropped", () => {
  test("is replaced by a failover slot at the next heartbeat, and missed changes are re-read from the tables", async () => {
    const slot = "pg_replication_slots where slot_name = 'nx_debezium'";
    await loseSlot("insert into sale.orders values (-6, 'missed', 0)");
    await eventually(() => {
      expect(orders.ops(-6)).toEqual(["r"]);
    }, deadline);
    await eventually(async () => {
      expect(await sql(primary, `select failover from ${slot} and active`)).toBe("t");
    }, deadline);
    await orders.sql("insert into sale.orders values (-7, 'noticed', 0)");
    await eventually(() => orders.ops(-7).includes("c"), deadline);
    await eventually(async () => isReady(await debezium()), deadline);
  });

  test("is reported until an operator has dealt with the deletions that appear in no event", async () => {
    const problems = "select * from debezium.problems()";
    expect(await sql(primary, problems)).toMatch(/^at .* the replication slot was lost and was created again/);
    await sql(primary, "delete from debezium.lost_slot");
    await eventually(async () => expect(await sql(primary, problems)).toBe(""), deadline);
  });
});
