/** A captured database in which each test starts with an excluded table and an excluded column. */
import { beforeEach } from "@jest/globals";
import { capturedDatabase } from "./database.ts";

export const usual = ["sale.Sessions", "sale.users.hash"];
const tables = `create table sale.sessions (token text primary key, scores real[]); insert into sale.sessions values ('a');
  create table sale.users (id int primary key, hash text, note text); insert into sale.users values (1, 'a')`;

export const partitioned = (name: string, columns: string) => `drop table sale.${name} cascade;
  create table sale.${name} (id int, ${columns}) partition by list (id);
  create table sale.part partition of sale.${name} default; insert into sale.part values (1, 'a')`;
export const outside = (partition: string) => `create table away.tokens (id int, hash text) partition by list (id);
  create table ${partition} partition of away.tokens default`;
export const keyless = "alter table sale.users drop constraint users_pkey";

export function excludingDatabase(port: number) {
  const captured = capturedDatabase(port);
  const { superuser, migrate, problems } = captured;
  /** The two steps of the init Job that concern the entries, which are much faster than the whole Job. */
  const exclude = (...entries: readonly string[]) =>
    superuser(`call debezium.set_exclusions($$${JSON.stringify(entries)}$$); select debezium.read_journal(true)`);
  const notices = () => superuser("select * from debezium.notices()");
  const exposures = async () => (await problems()).filter((line) => line.startsWith("the excluded"));
  /** The topics for which `status` fails after their exposure has ended. */
  const leaked = async () => /(?<=^the topics of ).*(?= must be assumed)/m.exec((await problems()).join("\n"))?.[0];
  const forget = () =>
    superuser(`select debezium.beat(); delete from debezium.request; delete from debezium.notice;
             delete from debezium.lost_slot; delete from debezium.exposed_topic; update debezium.declaration set unfiltered = '{}'`);

  beforeEach(async () => {
    await exclude(...usual);
    await migrate(tables);
    await forget();
  });

  return { ...captured, exclude, notices, exposures, leaked, forget };
}
