/** Daily work on a layer at `required`. The first deployment and expired certificates are in production/tls-required.test.ts. */
import { eventually } from "../support/eventually.ts";
import { ApplicationPod } from "./support/application-pod.ts";
import { kubectl } from "./support/kubernetes.ts";
import { buildMinutes, series, startMonitoring } from "./support/prometheus.ts";
import { paste, runbookBlock } from "./support/runbook.ts";
import { configure, planned, pulumi, takeOverWithEmptyState } from "./support/stack.ts";
import { publishedCa, up } from "./support/tls/checks.ts";

beforeAll(async () => {
  await configure("tls.mode", "required");
  await configure("clients.reports.redis.prefixes[0]", "reports:");
  await configure("clients.reports.typesense.search[0]", "products");
  await up();
});

test("a client needs only its Secret", async () => {
  const client = new ApplicationPod("reports", "client-rights.mjs", {
    namespace: "nx-backend",
    secret: "nx-client-reports",
  });
  await client.start();
  expect(await client.run(["redis", "acl whoami"], { timeout: 60 })).toBe('["reports"]');
  await client.remove();
});

test("the runbook's commands show the mode, the certificates' end and Redis' state", async () => {
  const follow = (title: string, until?: string) => paste(runbookBlock(title, "Staging", 0, until));
  expect(await follow("Clear text is refused")).toBe("required");
  expect(await follow("An unfinished TLS step")).toMatch(/^nx-typesense-0 +required$/m);
  expect(await follow("An expired certificate", "kubectl get cluster")).toMatch(/20\d\d-\d\d-\d\d/);
  expect(await follow("Redis refuses writes")).toMatch(/^role:master/m);
});

test("a state that takes the layer over keeps the CA and the servers' certificates", async () => {
  const read = () =>
    Promise.all([
      publishedCa(),
      kubectl(["get", "configmap", "nx-tls", "--namespace=nx-persistent", "--output=jsonpath={.data}"]),
    ]);
  const before = await read();
  await takeOverWithEmptyState();
  await pulumi("up", "--yes", "--skip-preview");
  expect(await read()).toEqual(before);
  expect(await planned()).toEqual([]);
});

test(
  "the exporters reach their stores",
  async () => {
    await startMonitoring();
    const healthy = [
      "redis_up == 1",
      "kafka_brokers == 3",
      "probe_success == 1",
      `pg_up{standby=""} == 1`,
      `pg_up{standby="true"} == 1`,
      "pgbouncer_up == 1",
    ];
    for (const expr of healthy)
      await eventually(async () => expect({ [expr]: await series(expr) }).not.toEqual({ [expr]: [] }), {
        timeout: 180,
      });
  },
  buildMinutes * 60_000,
);
