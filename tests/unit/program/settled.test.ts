import { afterAll, beforeAll, beforeEach, expect, test } from "@jest/globals";
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { stringify } from "yaml";

/** Runs the wait in a separate Node process: jest cannot load the client, an ES module. */
const script = `
  const [, folder, file, name, argument] = process.argv;
  const { [name]: wait } = await import(folder + "/" + file);
  const { openClusterApi } = await import(folder + "/../../cluster/api.ts");
  await wait(openClusterApi({ context: "fake" }), "nx-postgresql-b", JSON.parse(argument)).catch((error) => {
    process.stderr.write(error.message);
  });
`;
const settled = ["settled.ts", "untilSettled", '{"calmPolls":2,"patienceMs":500,"hopelessMs":100,"pollMs":10}'];
const gone = ["former.ts", "untilGone", "100"];
const folderOfSources = path.resolve(import.meta.dirname, "../../../components/postgresql/cloudnative-pg");
const unrecoverable = "Cluster is unrecoverable and needs manual intervention";

interface Claim {
  readonly metadata: { readonly name: string; readonly namespace: string };
  readonly spec: { readonly resources: { readonly requests: { storage: string } } };
}

let folder: string;
let server: Server;
/** What the API server has. */
let status: object;
/** What the operator does each time that somebody reads the cluster. */
let operate: () => void;
let jobs: object[];
let pods: object[];
let claims: Claim[];
let log: string;

const listOf = (items: readonly object[]) => ({ apiVersion: "v1", kind: "List", metadata: {}, items });

function answerTo(resource: string): unknown {
  switch (resource) {
    case "clusters":
      operate();
      // The operator goes on when its volumes are large enough.
      return claims.some(({ spec }) => spec.resources.requests.storage === "2Gi")
        ? { spec: { instances: 3, storage: { size: "4Gi" } }, status: { phase: "Not enough disk space" } }
        : { spec: { instances: 3, imageName: "registry/postgresql:17.2", storage: { size: "4Gi" } }, status };
    case "": {
      const kinds = ["Cluster", "Job", "Pod", "PersistentVolumeClaim"];
      return { resources: kinds.map((kind) => ({ kind, name: `${kind.toLowerCase()}s`, namespaced: true })) };
    }
    case "jobs":
      return listOf(jobs);
    case "pods":
      return listOf(pods);
    default:
      return listOf(claims);
  }
}

beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), "settled-"));
  server = createServer((request, response) => {
    const [, resource = "", name = "", part = ""] =
      /\/namespaces\/nx-persistent\/([a-z]+)\/?([^/?]*)\/?([a-z]*)/.exec(request.url ?? "") ?? [];
    let body = "";
    request.on("data", (chunk: Buffer) => (body += chunk.toString()));
    request.on("end", () => {
      if (request.method === "DELETE") pods = [];
      if (request.method === "PATCH") {
        const claim = claims.find(({ metadata }) => metadata.name === name);
        const [{ value }] = JSON.parse(body) as [{ value: string }];
        if (claim !== undefined) claim.spec.resources.requests.storage = value;
      }
      const answer = part === "log" ? log : JSON.stringify(answerTo(resource));
      response.writeHead(200, { "content-type": part === "log" ? "text/plain" : "application/json" }).end(answer);
    });
  });
  await new Promise<void>((listening) => server.listen(0, "127.0.0.1", listening));
  const address = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`;
  const kubeconfig = {
    apiVersion: "v1",
    kind: "Config",
    clusters: [{ name: "fake", cluster: { server: address, "insecure-skip-tls-verify": true } }],
    users: [{ name: "fake", user: {} }],
    contexts: [{ name: "fake", context: { cluster: "fake", user: "fake" } }],
  };
  writeFileSync(path.join(folder, "config"), stringify(kubeconfig));
});
afterAll(async () => {
  server.closeAllConnections();
  await new Promise((closed) => server.close(closed));
  rmSync(folder, { recursive: true });
});
beforeEach(() => {
  status = { phase: "Cluster in healthy state", readyInstances: 3, currentPrimary: "nx-postgresql-b-1" };
  [jobs, pods, claims, log, operate] = [[], [], [], "", () => undefined];
});

/** The error that the wait ends with; "" if it succeeds. */
const problem = async (wait = settled): Promise<string> => (await printedBy(wait)).stderr;

/** The error, and on standard output what is told meanwhile. */
async function printedBy(wait: readonly string[]) {
  const node = [
    "--disable-warning=ExperimentalWarning",
    "--input-type=module",
    "--eval",
    script,
    folderOfSources,
    ...wait,
  ];
  const env = { ...process.env, KUBECONFIG: path.join(folder, "config") };
  return promisify(execFile)(process.execPath, node, { env, timeout: 120_000 });
}

test("a healthy cluster is ready", async () => {
  expect(await problem()).toBe("");
});

test("a recovery that fails ends the wait with the error in the Job's log, and says how to correct and undo it", async () => {
  status = { phase: "Setting up primary", conditions: [{ type: "Initialized", status: "True" }] };
  const name = "nx-postgresql-b-1-full-recovery";
  jobs = [{ metadata: { name }, status: { active: 1, failed: 2 } }];
  pods = [{ metadata: { name: "p" }, spec: { containers: [{ name: "full-recovery" }] }, status: { phase: "Failed" } }];
  log =
    '{"level":"info","msg":"x"}\n{"level":"error","msg":"Error","error":"rpc error: code = Unknown desc = no target backup found"}\n{"level":"in';
  const message = await problem();
  expect(message).toContain(`Job ${name} fails: no target backup found`);
  expect(message).toMatch(/config set --path \S+recovery\.nx-postgresql-b\.targetTime.*config rm --path/s);
});

test("a server that cannot start ends the wait with the reason of its pod", async () => {
  status = {
    phase: "Waiting for the instances to become active",
    readyInstances: 2,
    currentPrimary: "nx-postgresql-b-1",
  };
  const message = "0/3 nodes are available: 3 Insufficient memory.";
  const conditions = [{ type: "PodScheduled", status: "False", message }];
  pods = [{ metadata: { name: "nx-postgresql-b-2" }, status: { phase: "Pending", conditions } }];
  expect(await problem()).toContain(`pod nx-postgresql-b-2: ${message}`);
});

/** A cluster that is whole when the pod with this image is gone. */
function cannotPull(requested: string, image = requested): void {
  const state = { waiting: { reason: "ImagePullBackOff", message: "not found" } };
  const containers = [{ name: "postgres", image, state }];
  const annotations = { "cnpg.io/podSpec": JSON.stringify({ containers: [{ name: "postgres", image: requested }] }) };
  const metadata = { namespace: "nx-persistent", name: "nx-postgresql-b-2", annotations };
  pods = [{ metadata, status: { containerStatuses: containers } }];
  operate = () => (status = { ...status, readyInstances: 3 - pods.length });
}

test.each(["registry/postgresql:17.99", "regsitry/postgresql:17.2"])(
  "a server that cannot pull the former image %s is replaced",
  async (image) => {
    cannotPull(image);
    expect(await problem()).toBe("");
  },
);

test.each(["registry/postgresql:17.2", "mirror/postgresql:17.2"])(
  "one that cannot pull the declared image as %s ends the wait, and stays",
  async (image) => {
    cannotPull("registry/postgresql:17.2", image);
    const patient = [...settled.slice(0, 2), '{"calmPolls":2,"patienceMs":600000,"hopelessMs":100,"pollMs":10}'];
    expect(await problem(patient)).toMatch(/cannot start: .*not found\n.*images.cloudNativePgPostgresql IMAGE/);
    expect(pods).toHaveLength(1);
  },
);

const ago = (minutes: number) => new Date(Date.now() - minutes * 60_000).toISOString();

test("a server in a crash loop ends the wait with its last error, although the operator changes its phase each time", async () => {
  const phases = ["Waiting for the instances to become active", "Cluster in healthy state"];
  operate = () => {
    phases.reverse();
    status = { phase: phases[0], readyInstances: 2, currentPrimary: "nx-postgresql-b-1" };
  };
  const lastState = { terminated: { exitCode: 1, startedAt: ago(1), finishedAt: ago(0) } };
  const crashed = { name: "postgres", ready: false, started: false, restartCount: 7, lastState };
  const state = { running: { startedAt: ago(0) } };
  pods = [{ metadata: { name: "nx-postgresql-b-2" }, status: { containerStatuses: [{ ...crashed, state }] } }];
  log = '{"level":"info","record":{"error_severity":"FATAL","message":"could not map anonymous shared memory"}}';
  expect(await problem()).toContain(
    "pod nx-postgresql-b-2: container postgres ended with exit code 1: could not map anonymous shared memory",
  );
});

test.each([
  ["copies a database", () => (jobs = [{ metadata: { name: "join" }, status: { ready: 1, failed: 1 } }])],
  [
    "replays WAL",
    () => {
      const state = { running: { startedAt: ago(50) } };
      pods = [
        { metadata: { name: "b-2" }, status: { containerStatuses: [{ name: "postgres", started: false, state }] } },
      ];
    },
  ],
])("a server that %s for longer than the operator may stand still does not end the wait", async (_, work) => {
  work();
  let end: number | undefined;
  operate = () => {
    end ??= Date.now() + 3000;
    const isReady = Date.now() > end;
    const phase = isReady ? "Cluster in healthy state" : "Waiting for the instances to become active";
    status = { phase, readyInstances: isReady ? 3 : 2, currentPrimary: "nx-postgresql-b-1" };
  };
  expect(await problem()).toBe("");
});

test("a cluster that needs help does not keep the update waiting", async () => {
  status = { phase: unrecoverable, phaseReason: "No pods are active", currentPrimary: "nx-postgresql-b-1" };
  expect(await problem()).toContain(`${unrecoverable} (No pods are active)`);
});

test("what the operator says cannot act on the terminal", async () => {
  status = {
    phase: unrecoverable,
    phaseReason: "Đĩa hỏng\u001b[2K\u009b1A\r\u202e",
    currentPrimary: "nx-postgresql-b-1",
  };
  const { stdout, stderr } = await printedBy(settled);
  const told = String.raw`${unrecoverable} (Đĩa hỏng\u001b[2K\u009b1A\u000d\u202e)`;
  expect(stdout).toContain(told);
  expect(stderr).toContain(told);
});

const claim = (name: string, storage: string): Claim => ({
  metadata: { name, namespace: "nx-persistent" },
  spec: { resources: { requests: { storage } } },
});

test("claims of full volumes get the declared size", async () => {
  claims = [claim("nx-postgresql-b-1", "2Gi"), claim("nx-postgresql-b-2", "2Gi")];
  expect(await problem()).toBe("");
  expect(claims).toEqual([claim("nx-postgresql-b-1", "4Gi"), claim("nx-postgresql-b-2", "4Gi")]);
});

test("volumes that are full at the declared size need a larger setting", async () => {
  status = { phase: "Not enough disk space", currentPrimary: "nx-postgresql-b-1" };
  claims = [claim("nx-postgresql-b-1", "4Gi")];
  expect(await problem()).toMatch(/full at 4Gi.*postgresql\.storage SIZE/);
});

test("a new cluster is not made among the volumes of a former one of its name", async () => {
  expect(await problem(gone)).toBe("");
  claims = [claim("nx-postgresql-b-1", "4Gi")];
  expect(await problem(gone)).toContain("of a former PostgreSQL cluster nx-postgresql-b");
});
