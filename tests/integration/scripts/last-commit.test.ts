import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { readFileSync } from "node:fs";
import path from "node:path";
import { Pair, scripts } from "../../support/servers/server.ts";

const script = readFileSync(
  path.resolve(import.meta.dirname, "../../../tools/launcher/backups/last-commit.sh"),
  "utf8",
);
const parameters = {
  listen_addresses: "127.0.0.1",
  hba_file: path.join(scripts, "pg_hba.conf"),
  shared_preload_libraries: "pg_stat_statements",
  archive_mode: "on",
  archive_command: "true",
  track_commit_timestamp: "on",
  // It commits at any time.
  autovacuum: "off",
};
const options = Object.entries(parameters).flatMap(([name, value]) => ["-c", `${name}=${value}`]);

describe("the last commit in the archive", () => {
  const pair = new Pair(25532);
  const { primary } = pair;
  const lastCommit = () => primary.run("sh", "-c", script);

  beforeAll(async () => {
    expect(primary.script("init-primary.sh", ...options)).toMatchObject({ code: 0 });
    primary.start("start-primary.sh", ...options);
    await primary.until(() => primary.sql("select 1", "postgres") === "1");
  });
  afterAll(() => pair.remove());

  test("is not known before a file is archived", () => {
    expect(lastCommit()).toEqual({ code: 0, output: "" });
  });

  test("is the last one of the last archived file that has one", async () => {
    primary.sql("create table written (id int)");
    const committed = primary.sql(
      `select to_char(pg_xact_commit_timestamp(xmin) at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"')
      from pg_class where relname = 'written'`,
    );
    const archive = async () => {
      const file = primary.sql("select pg_walfile_name(pg_switch_wal())");
      const archived = "select last_archived_wal from pg_stat_archiver";
      await primary.until(() => primary.sql(archived) === file);
    };
    await archive();
    // Without a commit.
    primary.sql("select pg_create_restore_point('later')");
    await archive();
    // Another second.
    primary.sql("select pg_sleep(1.1)");
    primary.sql("insert into written values (1)");
    expect(lastCommit()).toEqual({ code: 0, output: `${committed}\n` });
  });
});
