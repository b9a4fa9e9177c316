import { expect, test } from "@jest/globals";
import { asArguments } from "../../../components/stores/postgresql/parameters.ts";
import { postgresqlTrial } from "../../../components/stores/postgresql/trial.ts";
import { postgresql } from "../../../tools/local/images/postgresql.ts";
import { settingsWith } from "../../support/preflight.ts";
import { Container } from "./container.ts";

type Parameters = Record<string, string>;

async function tried(parameters: Parameters, deployed: Parameters = {}) {
  const settings = settingsWith({ postgresql: { parameters, extensions: ["pg_trgm"], sharedBuffers: "16MB" } });
  const template = { spec: { containers: [{ args: asArguments(deployed) }] } };
  const trial = postgresqlTrial(settings, {
    StatefulSet: [{ metadata: { name: "nx-postgresql-primary" }, spec: { template } }],
  });
  const pod = await Container.of(postgresql);
  pod.mount("scripts", trial?.files ?? {});
  return pod
    .run(["sh", "/tmp/scripts/trial.sh", ...(trial?.args ?? [])], trial?.env as Parameters)
    .finally(() => pod.remove());
}

test("right values pass without a word", async () => {
  const parameters = {
    ...{
      "auto_explain.log_min_duration": "2s",
      "pg_stat_statements.track": "all",
      "pg_trgm.similarity_threshold": "0.5",
    },
    ...{
      "plpgsql.variable_conflict": "use_column",
      statement_timeout: "1ms",
      exit_on_error: "on",
      client_min_messages: "log",
    },
    ...{ datestyle: "iso, dmy", default_text_search_config: "simple", quote_all_identifiers: "on" },
  };
  expect(await tried(parameters)).toEqual({ code: 0, output: "" });
});

test("all values that the server would ignore fail, with its words in the last line", async () => {
  const { code, output } = await tried({
    ...{
      "auto_explain.log_min_duration": "2sec",
      "pg_stat_statements.track": "everything",
      "pg_stat_statements.maxx": "1",
    },
    ...{ "pg_trgm.similarity_threshold": "7", "plpgsql.check_asserts": "maybe", default_table_access_method: "zheap" },
    log_min_messages: "fatal",
  });
  expect(code).toBe(1);
  for (const words of [
    '"2sec"',
    '"everything"',
    'name "pg_stat_statements.maxx"',
    "outside the valid range",
    "Boolean",
    '"zheap"',
  ])
    expect(output.trim().split("\n").at(-1)).toContain(words);
});

test("a wrong value that is deployed warns, and another wrong one fails", async () => {
  const deployed = { "pg_stat_statements.track": "everything" };
  expect(await tried(deployed, deployed)).toEqual({
    code: 0,
    output: expect.stringMatching(/^WARNING: .*"everything"/),
  });
  expect(await tried({ "pg_stat_statements.track": "every" }, deployed)).toMatchObject({ code: 1 });
});

test("what only the application's database may know is a warning", async () => {
  const { code, output } = await tried({ "pgaudt.log": "ddl", default_text_search_config: "public.vietnamese" });
  expect(code).toBe(0);
  expect(output).toMatch(/^WARNING: .*vietnamese.*\nWARNING: .*pgaudt.log/);
});

test("a value with which the server does not start fails", async () => {
  expect(await tried({ log_min_messages: "loud" })).toEqual({ code: 1, output: expect.stringContaining('"loud"') });
});
