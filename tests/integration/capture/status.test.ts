/** What `npm run status` prints for the answers of a real database. */
import { expect, test } from "@jest/globals";
import { readFileSync } from "node:fs";
import path from "node:path";
import { databaseCheck } from "../../../components/stores/debezium/capture/pods.ts";
import { problemFrom } from "../../../tools/launcher/status/messages.ts";
import { summary } from "../../../tools/launcher/status/summary.ts";
import { capturedDatabase } from "./database.ts";

const { database, migrate, superuser, follow } = capturedDatabase(27200);
const fallback = "capture-needs-repair";

async function status() {
  // Nobody reads the slot here, and events must not count as late.
  await superuser("delete from debezium.wal_position; insert into debezium.wal_position values (now(), '0/0')");
  const { code, output } = database.pair.primary.run(...databaseCheck("nx_seller_core"));
  const lines = output.split("\n").filter((line) => !/^$|^ERROR: +change data capture has problems/.test(line));
  const problems = lines.map((line) => problemFrom(line, { subject: "Debezium", fallback, adapt: (each) => each }));
  return { code, problems };
}

test("a gap is printed as the runbook shows it, and its command closes it", async () => {
  expect(await status()).toEqual({ code: 0, problems: [] });
  await migrate("create table sale.orders as select 1 as id; alter table sale.orders add primary key (id)");
  const { code, problems } = await status();
  expect(code).toBe(1);
  const comparable = (text: string) => text.replace(/at \d{4}-\S+ \S+/, "at TIME").replace(/\s+/g, " ");
  const page = readFileSync(path.join(__dirname, "../../../docs/on-call.md"), "utf8");
  expect(comparable(/```text(\nFAILURE.*?)\n```/s.exec(page)?.[1] ?? "")).toBe(comparable(summary(problems)));

  await follow(/^ +kubectl .*/m.exec(summary(problems))?.[0]);
  expect((await status()).problems).toMatchObject([{ headline: "A snapshot has not finished yet" }]);
});

test("a table's name is neither a command, a headline nor a second message", async () => {
  const name = 'sale."no node leads"": kubectl get pods. x\ny"';
  await migrate(`create table ${name} as select 1 as id; alter table ${name} add note text default ''`);
  const details = [
    expect.stringContaining(name.replace("\n", "\\n")),
    { command: expect.stringMatching(/^kubectl exec .*send_tables\(\d+\)'$/) },
  ];
  expect(await status()).toMatchObject({
    code: 0,
    problems: [{ severity: "notice", headline: "Consumers' copies are out of date", details }],
  });
});
