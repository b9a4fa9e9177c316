/** What no unit test proves: the events and the words of a real controller whose pods are refused. */
import { readFileSync, writeFileSync } from "node:fs";
import { kubectl } from "./support/kubernetes.ts";
import { launch, launchUntil } from "./support/launcher.ts";
import { session } from "./support/session.ts";
import { configure, pulumi, tryPulumi } from "./support/stack.ts";

const range = {
  apiVersion: "v1",
  kind: "LimitRange",
  metadata: { name: "large-containers", namespace: "nx-persistent" },
  spec: { limits: [{ type: "Container", min: { memory: "8Gi" } }] },
};

test("while npm start waits, it tells which pods a LimitRange refuses, and why", async () => {
  const { configFile } = session();
  const configuration = readFileSync(configFile, "utf8");
  await kubectl(["apply", "--filename=-"], JSON.stringify(range));
  await configure("pgbouncer.maxClientConnections", "201");
  try {
    const { code, stdout } = await launchUntil(["start"], /cannot create its pods/);
    expect(code).toBe(130);
    expect(stdout).toMatch(
      /WARNING: ReplicaSet nx-persistent\/nx-pgbouncer-\S+ cannot create its pods: minimum memory usage per Container is 8Gi/,
    );
  } finally {
    await kubectl(["delete", "limitrange", range.metadata.name, "--namespace", range.metadata.namespace]);
    writeFileSync(configFile, configuration);
    await launch(["start"]);
  }
});

test("plain Pulumi gives a Job up whose pod is refused, and runs it at the next update", async () => {
  const namespace = "--namespace=nx-persistent";
  // A quota with a scope passes the checks before the update.
  await kubectl(["create", "quota", "no-pods", namespace, "--hard=pods=0", "--scopes=NotBestEffort"]);
  await kubectl(["delete", "job", "nx-postgresql-cdc-init", namespace]);
  try {
    const { code, stdout } = await tryPulumi(["up", "--yes", "--skip-preview"]);
    expect(code).not.toBe(0);
    expect(stdout).toMatch(/nx-postgresql-cdc-init cannot complete: it cannot create its pods: .*quota: no-pods/);
  } finally {
    await kubectl(["delete", "quota", "no-pods", namespace]);
    await pulumi("up", "--yes", "--skip-preview");
  }
  await pulumi("preview", "--expect-no-changes");
});
