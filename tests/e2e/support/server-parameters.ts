/** The parameters of docs/parameters.md, on either stack. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseDocument } from "yaml";
import { mandatoryPolicies } from "../../../tools/launcher/pulumi/policy-pack.ts";
import { ApplicationPod } from "./application-pod.ts";
import { mergeConfiguration } from "./configuration-file.ts";
import { eventually } from "../../support/eventually.ts";
import { kubectl, list, type Pod } from "./kubernetes.ts";
import { launch } from "./launcher.ts";
import { isLocal, testOnLocal } from "./on-local.ts";
import { blocksOf } from "../../support/page.ts";
import { redisCli } from "./redis.ts";
import { session } from "./session.ts";
import { configure, planned, pulumi, tryPulumi, unset } from "./stack.ts";

const up = ["up", "--yes", "--skip-preview", "--suppress-outputs"];
const block = (language: string) => blocksOf("docs/parameters.md", "Set them", language).join("");
const application = new ApplicationPod("tuned", "client-rights.mjs");
const asApplication = async (...statements: string[]): Promise<unknown> =>
  JSON.parse(await application.run(["sql", ...statements], { timeout: 60 }));

/** Redis and Kafka get their parameters in the same way on both stacks, so only `local` restarts them. */
function setParameters(): void {
  const sections = parseDocument(block("yaml"));
  if (!isLocal()) for (const store of ["redis", "kafka"]) sections.delete(`bana-data-layer:${store}`);
  mergeConfiguration(String(sections));
}

/** The stores' pods, with how often their containers have restarted. */
const servers = async () =>
  (await list<Pod>("pods"))
    .filter(({ metadata }) => /^nx-(postgresql(-primary|-replica)?|redis|kafka)-\d+$/.test(metadata.name))
    .map(({ metadata, status }) => [metadata.uid, status.containerStatuses?.map(({ restartCount }) => restartCount)]);

async function failedUpdate(): Promise<string> {
  const { code, stdout, stderr } = await tryPulumi(up);
  expect(code).not.toBe(0);
  return stdout + stderr;
}

/**
 * @param restart what the preview says of PostgreSQL
 * @param sql runs SQL as superuser at the primary
 */
export function describeServerParameters(restart: string, sql: (statements: string) => Promise<string>): void {
  beforeAll(async () => {
    setParameters();
    await application.start();
  });
  afterAll(() => application.remove());

  testOnLocal("what the servers reject ends the update with their words, and stops no pod", async () => {
    const before = await servers();
    await configure("postgresql.parameters.max_locks_per_transaction", "many");
    await configure("redis.config.auto-aof-rewrite-min-size", "large");
    await configure('kafka.config["offsets.retention.minutes"]', "long");
    const said = await failedUpdate();
    expect(said).toContain('postgresql.parameters: invalid value for parameter "max_locks_per_transaction": "many"');
    expect(said).toMatch(/redis\.config: .*auto-aof-rewrite-min-size.*argument must be a memory value/);
    expect(said).toContain("kafka.config: Invalid value long for configuration offsets.retention.minutes");
    expect(await servers()).toEqual(before);
  });

  test("an extension or a value that PostgreSQL's image does not accept ends the update, and stops no pod", async () => {
    const before = await servers();
    setParameters();
    await configure("postgresql.extensions[2]", "postgis");
    expect(await failedUpdate()).toContain('extension "postgis" is not available');

    setParameters();
    const ofLibrary = 'postgresql.parameters["pg_stat_statements.track"]';
    await configure(ofLibrary, "everything");
    const ignored = await failedUpdate();
    await unset(ofLibrary);
    expect(ignored).toContain('invalid value for parameter "pg_stat_statements.track": "everything"');
    expect(await servers()).toEqual(before);
  });

  testOnLocal("the preview says what restarts, and the policy pack needs the page's exemption", async () => {
    setParameters();
    const [pack = "", folder = "", option = "", mandatory = ""] = mandatoryPolicies;
    const exempt = join(session().stateDir, "policies.json");
    const given = JSON.parse(readFileSync(mandatory, "utf8")) as object;
    writeFileSync(exempt, JSON.stringify({ ...given, ...(JSON.parse(block("json")) as object) }));
    const blocked = await tryPulumi(["preview", ...mandatoryPolicies]);
    expect(blocked).toMatchObject({ stdout: expect.stringContaining("has no limits.cpu") as unknown });
    expect(blocked.code).not.toBe(0);
    const preview = await pulumi("preview", pack, folder, option, exempt);
    expect(preview).toContain("StatefulSet nx-broker/nx-redis restarts its pods");
    expect(preview).toContain("StatefulSet nx-broker/nx-kafka restarts its pods");
  });

  test("the right values heal it, and reach PostgreSQL", async () => {
    expect(await pulumi("up", "--yes", "--suppress-outputs")).toContain(restart);
    const shown = ["max_wal_size", "max_locks_per_transaction", "statement_timeout"].map((name) => `show ${name}`);
    // The pooler's sessions keep their defaults until their lifetime ends.
    await eventually(async () => expect(await asApplication(...shown)).toEqual([["1GB"], ["128"], ["30s"]]));
    expect(await asApplication("select similarity('chair', 'chair')")).toEqual([[1]]);
    expect(await sql("show statement_timeout; select count(*) > 0 from public.pg_buffercache")).toBe("0\nt");
    expect(await planned()).toEqual([]);
    await eventually(() => launch(["status"]), { timeout: 240 });
  });

  testOnLocal("the values also reach Redis and Kafka", async () => {
    const node = { namespace: "nx-broker", name: "nx-redis-0" };
    expect(await redisCli(node, "config", "get", "auto-aof-rewrite-min-size")).toContain(String(85 * 2 ** 20));
    const limits = "--output=jsonpath={.spec.containers[0].resources.limits}";
    expect(await kubectl(["get", "pod", node.name, "--namespace", node.namespace, limits])).toBe('{"memory":"512Mi"}');

    const describe = ["kafka-configs.sh", "--describe", "--all", "--entity-type=brokers", "--entity-name=0"];
    expect(await launch(["connect", "kafka", "--", ...describe])).toContain("offsets.retention.minutes=20160");
  });

  test("removing extensions and a timeout drops nothing, and restarts nothing", async () => {
    const before = await servers();
    await unset("postgresql.extensions");
    await unset("postgresql.parameters.statement_timeout");
    await pulumi(...up);
    const statements = ["show statement_timeout", "select similarity('chair', 'chair')"];
    await eventually(async () => expect(await asApplication(...statements)).toEqual([["0"], [1]]));
    expect(await servers()).toEqual(before);
  });

  test("a new output format reaches the clients of the poolers, and so does its removal", async () => {
    const format = (style: string) =>
      eventually(async () => expect(await asApplication("show intervalstyle")).toEqual([[style]]));
    await configure("postgresql.parameters.intervalstyle", "iso_8601");
    await pulumi(...up);
    await format("iso_8601");
    await unset("postgresql.parameters.intervalstyle");
    await pulumi(...up);
    await format("postgres");
  });
}
