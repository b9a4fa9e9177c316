import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { debezium } from "./support/cdc.ts";
import { destroyCompletely } from "./support/destroyed.ts";
import { eventually } from "../support/eventually.ts";
import { exec, find, isReady } from "./support/kubernetes.ts";
import { launch, launchInBackground } from "./support/launcher.ts";
import { created } from "./support/objects.ts";
import { primary, replicaStreams } from "./support/postgresql.ts";
import { killTree } from "./support/processes.ts";
import { session } from "./support/session.ts";
import { configure, pulumi, pulumiCommand, state } from "./support/stack.ts";

test("npm start reaches the same state after it was killed during an update as without interruption", async () => {
  const uninterrupted = await created();
  await destroyCompletely();
  const first = launchInBackground(["start"]);
  first.stdout.resume();
  const ended = once(first, "close");
  const server = { namespace: primary.namespace, name: "nx-postgresql-primary" };
  // in the middle of the update: it waits for the primary, which other resources depend on
  try {
    await eventually(async () => (await find("statefulset", server)) !== undefined, { timeout: 300 });
  } finally {
    if (first.pid !== undefined) killTree(first.pid);
  }
  expect(await ended).toEqual([null, "SIGKILL"]);
  // Pulumi writes .attrs files in place, so a kill could leave them empty
  const backend = readdirSync(join(session().stateDir, "pulumi", "backend"), { recursive: true, encoding: "utf8" });
  expect(backend.filter((file) => file.endsWith(".json"))).not.toEqual([]);
  expect(backend.filter((file) => file.endsWith(".attrs"))).toEqual([]);

  await launch(["start"]);
  expect(await created()).toEqual(uninterrupted);
  expect((await state()).pendingOperations).toEqual([]);
  await pulumi("preview", "--expect-no-changes");
  await eventually(replicaStreams);
});

test("plain Pulumi finishes an update that was killed before Debezium had its connector, and can change the worker later", async () => {
  const workers = { namespace: "nx-search", name: "nx-debezium" };
  const connector = "http://localhost:8083/connectors/nx-debezium";
  const inWorker = async (...command: string[]) =>
    exec({ ...workers, name: (await debezium()).metadata.name }, command);
  await inWorker("curl", "--silent", "--fail", "--request", "DELETE", connector);
  const deployment = "--target=**:Deployment::nx-debezium";
  await pulumi("destroy", "--yes", "--skip-preview", "--run-program", deployment, "--target-dependents");

  const up = ["up", "--yes", "--skip-preview"];
  const { command, args, options } = pulumiCommand(up);
  const killed = spawn(command, args, { cwd: options.cwd, env: options.env, stdio: "ignore" });
  const ended = once(killed, "close");
  try {
    await eventually(async () => (await find("deployment", workers)) !== undefined, { timeout: 120, interval: 0.2 });
  } finally {
    if (killed.pid !== undefined) killTree(killed.pid);
    await ended;
  }
  await pulumi("cancel", "--yes");
  await eventually(async () => isReady(await debezium()), { timeout: 180 });
  await eventually(async () => !isReady(await debezium()), { timeout: 180 });

  await pulumi(...up);
  expect(await inWorker("curl", "--silent", `${connector}/status`)).toContain('"tasks":[{"id":0,"state":"RUNNING"');
  await configure("debezium.passwordVersion.cdc_user", "2");
  await pulumi(...up);
});
