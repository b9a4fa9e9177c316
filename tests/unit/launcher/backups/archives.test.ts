import { withArchives, type Archives } from "../../../../tools/launcher/backups/archives.ts";
import type { ServerReport } from "../../../../tools/launcher/backups/report.ts";
import { reportText } from "../../../../tools/launcher/backups/table.ts";

const day = (number: number) => `2026-11-0${number}T00:00:00Z`;
const store = {
  metadata: { name: "nx-postgresql" },
  spec: { configuration: { destinationPath: "s3://b/postgresql" } },
};
const running: ServerReport = {
  ...{ store: "PostgreSQL", server: "nx-postgresql", state: "running", restores: "any moment", place: "", backups: [] },
  ...{ first: day(1), last: day(9), problems: [] },
};
const reportsOf = (archives: Archives | string) => withArchives([running], store, archives);
const hole = { first: day(1), last: day(2), missing: "000000010000000000000007" };

test("a hole before the newest base backup ends a stretch, and only warns", () => {
  const reports = reportsOf({ "nx-postgresql": [hole, { first: day(3), last: day(8) }] });
  expect(reports[0]?.problems).toEqual([]);
  expect(reportText(reports)).toMatch(
    /recovered: from 2026-11-03 .* to 2026-11-09 .*latest\n +and from 2026-11-01 .* to about 2026-11-02 .*WARNING: WAL file 0+10+7 is missing/s,
  );
});

test("a hole after it fails, and the stretch ends there", () => {
  expect(reportsOf({ "nx-postgresql": [hole] })).toMatchObject([
    { last: day(2), problems: [expect.stringContaining(hole.missing)] },
  ]);
});

test("a base backup with a hole in its own WAL recovers nothing", () => {
  const reports = reportsOf({ "nx-postgresql": [{ first: day(1), missing: hole.missing }] });
  expect(reportText(reports)).toMatch(/can be recovered: nothing.*PROBLEM: .* is useless/s);
});

test.each([[{}], ["no answer"]])("the operator's word is not enough if the bucket says %j", (archives) => {
  expect(reportsOf(archives)[0]?.problems).toHaveLength(1);
});

test("the archive of a lost layer's cluster is listed", () => {
  const reports = reportsOf({
    "nx-postgresql": [{ first: day(1) }],
    "nx-postgresql-a": [{ first: day(1), last: day(2) }],
  });
  expect(reports[1]).toMatchObject({ state: "deleted", place: "s3://b/postgresql/nx-postgresql-a", last: day(2) });
});
