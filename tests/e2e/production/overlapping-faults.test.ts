/**
 * An application writes to every store and migrates, while the faults of a seeded schedule overlap. Afterwards the layer must heal
 * without a person, and the data itself is compared. CONTRIBUTING.md describes the variables that choose seeds or a schedule.
 */
import { eventually } from "../../support/eventually.ts";
import { carryOut, patience, type Performed } from "../support/faults/faults.ts";
import { Ledger } from "../support/faults/ledger.ts";
import { rotate } from "../support/faults/rotation.ts";
import { chosenRuns, format } from "../support/faults/schedule.ts";
import { launch } from "../support/launcher.ts";
import { allReady } from "../support/nodes/placement.ts";
import { Writers } from "../support/nodes/writers.ts";
import { serverPods, sql, sqlIn } from "../support/production/cluster.ts";
import { pulumi } from "../support/stack.ts";

const update = () => pulumi("up", "--yes", "--skip-preview", "--suppress-outputs");

/** Waits for a primary, which may be failing over. */
const onPrimary = (statements: string) => eventually(() => sql(statements), patience);

/** Redis replicates asynchronously, so a frozen master may lose what it acknowledges just before it stops, or as it wakes up. */
const secondsOf = ({ from, until }: Performed) =>
  Array.from({ length: Math.ceil((until - from) / 1000) + 2 }, (_, second) => from + second * 1000);

// Every line of the report begins with this title, so a failure has the seed and the schedule.
const runs = chosenRuns(process.env).map((run) => [run.seed, format(run.steps), run.steps] as const);

describe.each(runs)("seed %d, schedule '%s':", (seed, _schedule, steps) => {
  const writers = new Writers();
  const ledger = new Ledger(seed);
  let redisFailures: readonly number[];

  // The schedule has a limit of its own, because it waits for stores to recover and for an update.
  beforeAll(async () => {
    await allReady();
    await Promise.all([writers.start(), ledger.start()]);
    await eventually(() => launch(["status"]), patience);
    const performed = await carryOut(steps, {
      snapshot: () => onPrimary(`call debezium.send_tables('${ledger.accounts}', 'public.items')`),
      rotate: () => rotate(update, () => Promise.all([writers.reconnect(), ledger.reconnect()])),
    });
    redisFailures = performed
      .filter(({ step }) => step.fault === "freeze" && step.target === "redis")
      .flatMap(secondsOf);
  }, 2_400_000);
  afterAll(() => Promise.all([writers.remove(), ledger.remove()]));

  test("the layer heals without a person", async () => {
    await allReady();
    await Promise.all([writers.flow(), ledger.flow()]);
    await eventually(() => launch(["status"]), patience);
  });

  test("no acknowledged row, event, key, message or document is lost", async () => {
    // A follower of one partition can lag behind the others, but what is lost stays lost.
    await eventually(async () => expect(await writers.losses(...redisFailures)).toEqual([]));
  });

  describe("after the last write", () => {
    beforeAll(() => ledger.stop());

    test("no statement was refused, the balances add up, and all servers have the same rows", async () => {
      expect(ledger.refused).toEqual([]);
      expect(ledger.commits.migration).toBeGreaterThan(0);
      expect(await sql(`select sum(balance), count(*) from ${ledger.accounts}`)).toBe("0|10000");
      const digests = [ledger.accounts, "public.items"]
        .map((table) => `select md5(string_agg(t::text, ' ' order by id)) from ${table} t;`)
        .join("\n");
      const expected = await sql(digests);
      for (const { metadata } of await serverPods()) {
        const server = { namespace: "nx-persistent", name: metadata.name };
        await eventually(async () => expect(await sqlIn(server, digests)).toBe(expected));
      }
    });

    test("the printed consumer's copies equal the tables", async () => {
      const now = await sql("select now()");
      await eventually(async () => (await sql(`select debezium.captured_until() > '${now}'`)) === "t", patience);
      expect(await ledger.differencesOfCopies()).toEqual([]);
    });

    test("the search collection equals its table on every node", async () => {
      await eventually(async () => expect(await ledger.differencesOfSearch()).toEqual([]), { timeout: 120 });
    });
  });
});
