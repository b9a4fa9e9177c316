/** What the setting `debezium.exclude` names is in no message and in no log. */
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import type { Capture } from "../capture.ts";
import { seedRange } from "../draws.ts";
import { atWatermark, watermarks } from "../gate.ts";
import { schemas, SecretHistory } from "../secret-history.ts";

const odd = ["a,b", "${env:POD_IP}", "a b\\E|(*", "mật_khẩu🔑"];
const entries = [
  ...["sale.sessions", "sale.JobQueue", "sale.visits", "sale.x+", "sale.phiên"],
  ...["sale.users.passwordHash", "sale.users.level", "sale.cards.number", "sale.keyless.token", "sale.priced.token"],
  ...odd.map((name) => `sale.odd.${name}`),
];
const large = "(select string_agg(md5(n::text), '') from generate_series(1, 200) n)";

export function testExclusions(capture: Capture): void {
  const send = (type: string, pattern: string) =>
    capture.column(
      "insert into debezium.signal values (gen_random_uuid(), 'execute-snapshot', $1)",
      JSON.stringify({ type, "data-collections": [pattern] }),
    );
  const leaks = () => `${capture.allMessages()}\n${capture.connector.log}`.match(/.{0,200}s3cret.{0,40}/g) ?? [];

  const [first, last] = seedRange("1-24");
  const histories = Array.from({ length: last - first + 1 }, (_, index) => new SecretHistory(first + index));

  beforeAll(() => capture.exclude([...entries, ...histories.map(({ entry }) => entry)]));
  // The last test removes the entries, unless it fails or is left out.
  afterAll(() => (capture.connector.exclude.length > 0 ? capture.exclude([]) : undefined));

  test("in changes, and in the first, an incremental and a blocking snapshot", async () => {
    await capture.write(`create type sale.level as enum ('low');
      create table sale.sessions (token text primary key); create table sale."JobQueue" (token text);
      create table sale."x+" (token text); create table sale."phiên" (token text);
      create table sale.visits (token text) partition by list (token);
      create table payment.visits partition of sale.visits default;
      create table sale.xx (id int primary key, note text); create table sale.sessions2 (like sale.xx including all);
      create table sale.users (id int primary key, "passwordHash" text not null unique, level sale.level, note text);
      alter table sale.users replica identity full;
      create table sale.cards (id int primary key, number text, note text) partition by list (id);
      create table payment.cards (note text, number text, id int not null);
      alter table sale.cards attach partition payment.cards default;
      create table sale.keyless (token text, id int, note text);
      create table sale.priced (id int primary key, twice int generated always as (id * 2) stored, note text, token text);
      create table sale.odd (id int primary key, ${odd.map((name) => `"${name}" text`).join()}, a text, note text)`);
    await capture.write("alter type sale.level add value 's3cret'");
    const whole = ["sessions", '"JobQueue"', '"x+"', '"phiên"', "visits"];
    const columns = {
      ...{ users: ["passwordHash", "level"], cards: ["number"], priced: ["token", "twice"] },
      ...{ odd, xx: [], sessions2: [] },
    };
    const insert = (id: number) => `${whole.map((name) => `insert into sale.${name} values ('s3cret${id}');`).join("")}
      insert into sale.users values (${id}, 's3cret${id}', 's3cret', 'kept');
      insert into sale.cards values (${id}, 's3cret' || ${large}, 'kept');
      insert into sale.keyless values ('s3cret', ${id}, 'kept');
      insert into sale.priced values (${id}, default, 'kept', 's3cret');
      insert into sale.odd values (${id}, ${odd.map(() => "'s3cret'").join()}, 'kept', 'kept');
      insert into sale.xx values (${id}, 'kept'); insert into sale.sessions2 values (${id}, 'kept');`;
    const tables = ["keyless", ...Object.keys(columns)].map((name) => `sale.${name}`);
    async function expectRightCopiesAndEmptyThem(): Promise<void> {
      await capture.settle();
      expect(leaks()).toEqual([]);
      // The manual's consumer keeps no copy of a table without a key.
      expect(JSON.stringify(capture.messages("sale.keyless").splice(0))).toContain("kept");
      for (const [name, ignored] of Object.entries(columns)) {
        const { copy, database } = await capture.compare(`sale.${name}`, ignored);
        expect([name, copy]).toEqual([name, database]);
        expect(copy).toContainEqual(expect.stringContaining("kept"));
        capture.emptyCopy(`sale.${name}`);
      }
    }

    await capture.write(`${insert(1)} ${insert(2)} ${insert(3)}
      ${tables.map((name) => `update ${name} set note = 'new' where id = 1; delete from ${name} where id = 2;`).join("")}
      ${whole.map((name) => `update sale.${name} set token = token || '!'; delete from sale.${name} where token ~ '2';`).join("")}`);
    await expectRightCopiesAndEmptyThem();
    for (const type of ["incremental", "blocking"]) {
      await send(type, "sale\\..*");
      await expectRightCopiesAndEmptyThem();
    }
    await capture.connector.stop();
    await capture.connector.dropPosition();
    await capture.column("delete from debezium.heartbeat");
    await capture.restart();
    await capture.write(insert(4));
    await expectRightCopiesAndEmptyThem();
    expect(await capture.problems()).toEqual([]);
    expect(await capture.notices()).toEqual([
      expect.stringMatching(/^Debezium cannot carry [^(]*priced \(twice\)[^(]*\(docs/),
      expect.stringMatching(/^no table or column matches (\w+\.hidden[\w.]+,? )+(and \d+ more )?in /),
    ]);
  });

  test("in an event that stops the connector, or that is skipped", async () => {
    await capture.write(`create table sale.users (id int primary key, "passwordHash" text, n numeric(4, 1) not null);
      alter table sale.users replica identity full`);
    await capture.restart({ numericFormat: "precise" });
    await expect(capture.write("insert into sale.users values (1, 's3cret', 'NaN')")).rejects.toThrow("has stopped");
    expect(capture.connector.failure).not.toContain("s3cret");
    // This worker has none of Kafka Connect's own tolerance of errors, so the event is read again in a format that fits it.
    await capture.restart({ badEvents: "skip" });
    await capture.write("delete from sale.users");
    expect(leaks()).toEqual([]);
    await capture.restart();
  });

  test("a snapshot ends when an excluded column is renamed, and continues when it has its name again", async () => {
    await capture.write("create table sale.cards (id int primary key, number text)");
    await capture.write("insert into sale.cards select generate_series(1, 1100), 's3cret'");
    capture.emptyCopy("sale.cards");
    await atWatermark(
      capture,
      watermarks.beforeFirstChunk,
      () => send("incremental", "sale.cards"),
      () => capture.application.query("alter table sale.cards rename number to pan"),
    );
    await capture.until("select count(ticket) = 0 from debezium.request");
    expect(await capture.problems()).toEqual([expect.stringContaining("add sale.cards.pan to debezium.exclude")]);
    await capture.write("alter table sale.cards rename pan to number");
    expect([leaks(), capture.copyOf("sale.cards").length]).toEqual([[], 1100]);
  });

  test("an excluded column may have a type that would stop Debezium", async () => {
    await capture.write("create table sale.cards (id int primary key, number bit(1)[] not null)");
    await capture.write("insert into sale.cards values (1, '{1}'); alter table sale.cards add check (id > 0)");
    expect([capture.copyOf("sale.cards"), capture.warnings, await capture.problems()]).toEqual([[{ id: 1 }], [], []]);
  });

  test("the search finds what reaches a topic through a key, and `status` fails", async () => {
    await capture.write("create table sale.keyless (token text unique)");
    await capture.write("insert into sale.keyless values ('s3cret')");
    expect(leaks()).toHaveLength(1);
    expect(await capture.problems()).toEqual([expect.stringContaining("part of the message keys of sale.keyless")]);
  });

  test.each([
    ["table", "create table sale.logins (token text primary key)"],
    [
      "partition",
      `create schema test; create table test.logins (token text primary key) partition by list (token);
      create table sale.logins partition of test.logins default`,
    ],
  ])("a %s that gets an excluded name fails `status`, and Debezium forgets its former name", async (_, creation) => {
    await capture.write(creation);
    await capture.write("insert into sale.logins values ('public')");
    // In one transaction, so that the heartbeat cannot end the problem first.
    await capture.column("begin");
    await capture.column("alter table sale.logins rename to sessions");
    const problems = await capture.problems();
    await capture.column("commit");
    expect(problems).toEqual([expect.stringContaining("can still reach Kafka in the topic of sale.logins,")]);

    await capture.until("select not exists (select from debezium.former_name)");
    await capture.write("insert into sale.sessions values ('s3cret')");
    expect([leaks(), await capture.problems()]).toEqual([
      [],
      [expect.stringMatching(/^the topics of sale.logins must/)],
    ]);
  });

  /** The tables whose latest messages have other keys than those by which the layer finds gaps. */
  async function wronglyPredictedKeys(): Promise<object[]> {
    const { rows } = await capture.superuser.query<{ name: string; key: string[] }>(
      "select name, key from debezium.known_table where is_captured",
    );
    return rows.flatMap(({ name, key }) => {
      const message = capture.messages(name).at(-1);
      const predicted = key.map((entry) => entry.replace(/"| .*/g, "")).sort();
      const sent = Object.keys(JSON.parse(message?.key ?? "{}") as object).sort();
      return message && predicted.join() !== sent.join() ? { name, predicted, sent } : [];
    });
  }

  test(`no secret of the seeds ${first} to ${last} is in a key or a value unless \`status\` fails for its entry`, async () => {
    const { application } = capture;
    await application.query(`create schema aside; set search_path = ${schemas.join()}`);
    const outcomes = new Set<string>();
    try {
      for (let round = 0; round < 6; round++) {
        const steps = histories.map((history) => history.next());
        for (const migration of steps.flatMap((statements) => statements.slice(0, -1)))
          await application.query(migration).catch((error: Error) => outcomes.add(error.message));
        // Debezium then looks up each key again. The layer's triggers ignore this statement.
        await application.query(`grant select on all tables in schema ${schemas.join()} to current_user`);
        const failures = await capture.column(
          "select message from debezium.findings() where (level, code) = ('failure', 'excluded-values-exposed')",
        );
        await capture.write(steps.map((statements) => statements.at(-1)).join(";"));

        const messages = capture.allMessages();
        const leaking = histories.filter(({ secret }) => messages.includes(secret));
        const reported = histories.filter(({ entry }) => failures.some((line) => line.includes(`excluded ${entry} `)));
        expect(leaking.filter((history) => !reported.includes(history))).toEqual([]);
        expect(await wronglyPredictedKeys()).toEqual([]);
        if (leaking.length > 0) outcomes.add("leaking");
        if (reported.length < histories.length) outcomes.add("passing");
        for (const topic of messages.match(/(?<="topic":"\w+\.)[^"]+/g) ?? []) capture.emptyCopy(topic);
      }
    } finally {
      await application.query("reset search_path; drop schema aside cascade");
    }
    expect([...outcomes]).toEqual(expect.arrayContaining(["leaking", "passing", "division by zero"]));
  });

  test("a table that is sent before the connector has dropped an entry waits, and then gets its column", async () => {
    await capture.write("create table sale.cards (id int primary key, number text)");
    await capture.write("insert into sale.cards values (1, 'wanted')");
    // The update has run the init Job, and has failed before it registered the connector.
    capture.connector.exclude = [];
    capture.prepare();
    await capture.settle();
    await capture.follow((await capture.notices())[0] ?? "", []);
    expect(await capture.problems()).toContainEqual(expect.stringMatching(/^Debezium still excludes /));
    const [now] = await capture.column("select now()::text");
    await capture.until("select debezium.captured_until() > $1", now);
    expect(await capture.column("select ticket from debezium.request")).toEqual([null]);

    await capture.restart();
    expect([await capture.problems(), await capture.notices()]).toEqual([[], []]);
    expect(capture.copyOf("sale.cards")).toEqual([{ id: 1, number: "wanted" }]);
  });
}
