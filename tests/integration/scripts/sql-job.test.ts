/** Every SQL Job yields to the application. */
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { writeFileSync } from "node:fs";
import path from "node:path";
import type pg from "pg";
import { SearchDatabase } from "../search/servers.ts";
import { scripts } from "../../support/servers/server.ts";

const database = new SearchDatabase(26100);
const { primary } = database.pair;
let app: pg.Client;

function fileWith(sql: string): string {
  const file = path.join(scripts, "job.sql");
  writeFileSync(file, sql);
  return file;
}

beforeAll(async () => {
  await database.start();
  app = await database.connect();
  await app.query("set application_name = importer; create table sale.early (); create table sale.late ()");
});
afterAll(() => database.remove());

test("a Job lets other sessions pass while it needs a lock, and finishes when the lock is free", async () => {
  await app.query("begin; lock sale.late");
  const job = primary.startJob(fileWith("begin; lock sale.early; alter table sale.late add note text; commit;"));
  await primary.until(() => job.output().includes("gave way to the session with PID"));
  await app.query("lock sale.early; commit");
  expect(await job.result).toMatchObject({ code: 0 });
  expect(primary.sql("select count(note) from sale.late")).toBe("0");
});

test("a Job runs again after a migration has changed the same catalog row", async () => {
  await app.query("begin; grant select on sale.late to public");
  const job = primary.startJob(fileWith("set lock_timeout = 0; grant select on sale.late to repl_user;"));
  await primary.until(() => primary.sql("select count(*) from pg_locks where not granted") === "1");
  await app.query("commit");
  expect(await job.result).toEqual({ code: 0, output: expect.stringContaining("tuple concurrently updated") });
});

test("the last line of a Job that cannot finish names the blocking session", async () => {
  const { rows } = await app.query<{ pid: number }>("select pg_backend_pid() as pid");
  await app.query("begin; table sale.late");
  const { code, output } = primary.job(fileWith("truncate sale.late;"), "LOCK_PATIENCE=2");
  await app.query("commit");
  expect(code).toBe(3);
  expect(output.trim().split("\n").at(-1)).toMatch(
    new RegExp(`^ERROR: .*PID ${rows[0]?.pid} .user "nx_seller_operator", application "importer", .* open for \\d+ s`),
  );
});

test("any other error ends a Job at once", () => {
  const output = expect.stringMatching(/^[^\n]*division by zero\n$/);
  expect(primary.job(fileWith("select 1 / 0;"))).toEqual({ code: 3, output });
});

test("a Job waits for less than the server's deadlock_timeout", () => {
  primary.sql("alter role all set deadlock_timeout = '200ms'");
  const file = fileWith(
    "do $$ begin assert current_setting('lock_timeout')::interval between '1ms' and '100ms'; end $$;",
  );
  expect(primary.job(file)).toEqual({ code: 0, output: "" });
});
