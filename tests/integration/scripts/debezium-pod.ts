import { afterEach, beforeEach } from "@jest/globals";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { text } from "node:stream/consumers";
import { address, ConnectWorker, statusOf } from "./connect-worker.ts";

/** The folder of Debezium's scripts. */
export const scripts = path.resolve(import.meta.dirname, "../../../components/stores/debezium");
/** Requests to the worker. */
export const connector = "/connectors/nx-debezium";
export const status = `GET ${connector}/status`;
export const config = `PUT ${connector}/config`;
export const restart = `POST ${connector}/restart?includeTasks=true&onlyFailed=true`;
/** The declared configuration of the connector. */
export const configuration = { "topic.prefix": "nx_seller_core" };

/** The folder that all scripts write to. */
export let folder: string;
export let worker: ConnectWorker;
let url: string;
/** What `date +%s` prints. */
let now: number;

/** Sets the scripts' clock forward. */
export function elapse(seconds: number): void {
  now += seconds;
  writeFileSync(path.join(folder, "clock"), `${String(now)}\n`);
}

beforeEach(async () => {
  folder = mkdtempSync(path.join(tmpdir(), "bana-debezium-"));
  writeFileSync(path.join(folder, "connector.json"), `${JSON.stringify(configuration, undefined, 2)}\n`);
  // The scripts do not pause, and their clock stands still.
  mkdirSync(path.join(folder, "bin"));
  writeFileSync(path.join(folder, "bin", "sleep"), "#!/bin/sh\n", { mode: 0o755 });
  writeFileSync(path.join(folder, "bin", "date"), '#!/bin/sh\ncat "$STATE/clock"\n', { mode: 0o755 });
  now = 1_800_000_000;
  elapse(0);
  worker = new ConnectWorker();
  worker.answer("GET /", [200, '{"version":"3.8.0"}']);
  worker.answer(`GET ${connector}/config`, [404, '{"error_code":404,"message":"Connector nx-debezium not found"}']);
  url = await worker.start();
});

afterEach(async () => {
  await worker.stop();
  rmSync(folder, { recursive: true });
});

/**
 * Runs a script as in a pod.
 *
 * @param at address of the pod
 */
export async function run(script: string, at = address): Promise<{ code: unknown; output: string }> {
  const child = spawn("sh", [path.join(scripts, script)], {
    timeout: 40_000,
    env: {
      PATH: `${path.join(folder, "bin")}:${process.env["PATH"] ?? ""}`,
      WORKER: url,
      POD_IP: at,
      CONNECTOR: "nx-debezium",
      CONFIGURATION: path.join(folder, "connector.json"),
      STATE: folder,
      LOGS: folder,
      SOCKETS: folder,
      DATABASE_PORT: "5432",
      CONTAINER_LOG: path.join(folder, "container.log"),
      PROCESS: path.join(folder, "worker.pid"),
    },
  });
  const [ended, ...streams] = await Promise.all([once(child, "close"), text(child.stdout), text(child.stderr)]);
  return { code: ended[0], output: streams.join("") };
}

export const read = (file: string): string => readFileSync(path.join(folder, file), "utf8");

/** What the container's log has. */
export const logged = (): string => (existsSync(path.join(folder, "container.log")) ? read("container.log") : "");

/** Logs a committed offset as Debezium does, among its other lines. */
export function commit(lsn: number): void {
  const lines = `Committing offset '{server=nx}' for partition '{lsn=${String(lsn)}}'\nNo previous offset found\n`;
  appendFileSync(path.join(folder, "offsets.log"), lines);
}

/** The answer that connector and task run. */
export const running = [200, statusOf("RUNNING", "RUNNING")] as const;
