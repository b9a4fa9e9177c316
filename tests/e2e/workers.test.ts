/** The embedded cluster with three workers, without a data layer. */
import { basename } from "node:path";
import { clusterOptions } from "../../tools/launcher/pulumi/environment.ts";
import { screenReporter } from "../../tools/launcher/terminal/report.ts";
import { start } from "../../tools/local/index.ts";
import { shutDownNode } from "../../tools/local/node/lifecycle.ts";
import { layout, readSpec } from "../../tools/local/node/spec.ts";
import { workerPool } from "../../tools/local/node/topology.ts";
import { eventually } from "../support/eventually.ts";
import { apply, deletePod, exec, get, kubectl, list, type Pod, readyPod, tryExec } from "./support/kubernetes.ts";
import { bringBack, cutOff, kill, letVolumesMove, noticedAsLost, workers } from "./support/nodes/nodes.ts";
import { containerProcess, processes } from "./support/processes.ts";
import { session } from "./support/session.ts";

const namespace = "workers";
const at = (name: string) => ({ namespace, name });
const volume = { name: "data", persistentVolumeClaim: { claimName: "data" } };

/** A web server for its volume, if it has one. */
const pod = (name: string, node: string, volumes: readonly { name: string }[] = []) => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { ...at(name), labels: { name } },
  spec: {
    nodeSelector: { "kubernetes.io/hostname": node },
    tolerations: [workerPool],
    terminationGracePeriodSeconds: 1,
    securityContext: { runAsUser: 1000, fsGroup: 1000 },
    volumes,
    containers: [
      {
        name: "main",
        image: readSpec(session().stateDir).images.helper,
        command: ["busybox", "httpd", "-f", "-p", "8080", "-h", "/"],
        volumeMounts: volumes.map((each) => ({ name: each.name, mountPath: "/data" })),
      },
    ],
  },
});

/** What a pod gets from the server: its file, an error, or "silence". */
async function answerTo(client: string, host = "server"): Promise<string> {
  const command = `busybox timeout 5 busybox wget -qO- http://${host}:8080/data/file 2>&1`;
  const { code, stdout } = await tryExec(at(client), ["sh", "-c", command]);
  return code === 143 ? "silence" : stdout.trim();
}

const serves = (client = "friend") =>
  eventually(async () => expect(await answerTo(client)).toBe("kept"), { timeout: 120 });
const serverAddress = async () => (await get<Pod>("pod", at("server"))).status.podIP;
const runs = (pid: number) => processes().some((each) => each.pid === pid);

/** What `npm start` does before it deploys. */
async function startCluster(): Promise<void> {
  const { stateDir } = session();
  await start({ ...clusterOptions(basename(stateDir), screenReporter(layout(stateDir).logs)), nodes: workers.length });
}

beforeAll(async () => {
  const claim = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Mi" } } };
  const service = { selector: { name: "server" }, ports: [{ port: 8080 }] };
  await kubectl(["create", "namespace", namespace]);
  await eventually(() => get("serviceaccount", at("default")));
  await apply(
    { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: at("data"), spec: claim },
    { apiVersion: "v1", kind: "Service", metadata: at("server"), spec: service },
    pod("server", "worker-1", [volume]),
    pod("friend", "worker-2"),
    pod("stranger", "worker-3"),
  );
  for (const name of ["server", "friend", "stranger"]) await readyPod(at(name));
  await exec(at("server"), ["sh", "-c", "echo kept > /data/file"]);
});

test("each worker is in a zone of its own", async () => {
  const zones = (await list("nodes")).flatMap(({ metadata }) => metadata.labels?.["topology.kubernetes.io/zone"] ?? []);
  expect(zones).toEqual(["zone-a", "zone-b", "zone-c"]);
});

test("a network policy tells the pods of other nodes apart", async () => {
  await serves("stranger");
  const named = (name: string) => ({ podSelector: { matchLabels: { name } } });
  const spec = { ...named("server"), ingress: [{ from: [named("friend")] }] };
  await apply({ apiVersion: "networking.k8s.io/v1", kind: "NetworkPolicy", metadata: at("server"), spec });
  await eventually(async () => expect(await answerTo("stranger")).toBe("silence"));
  expect(await answerTo("friend")).toBe("kept");
});

test("a worker that is cut off is silent, and its pods keep running", async () => {
  const { pid } = await containerProcess(at("server"), "main");
  await cutOff("worker-1");
  expect(await answerTo("friend", await serverAddress())).toBe("silence");
  await bringBack("worker-1");
  await serves();
  expect(runs(pid)).toBe(true);
});

test("a dead worker is silent, Kubernetes notices it, and the next start brings it back", async () => {
  const { pid } = await containerProcess(at("server"), "main");
  await kill("worker-1");
  expect(runs(pid)).toBe(false);
  await noticedAsLost("worker-1");
  expect(await answerTo("friend", await serverAddress())).toBe("silence");
  await startCluster();
  await serves();
});

test("a volume stays in its zone until volumes may move", async () => {
  await deletePod(at("server"));
  await apply(pod("server", "worker-3", [volume]));
  await eventually(async () => {
    expect(JSON.stringify((await get<Pod>("pod", at("server"))).status)).toContain("PersistentVolume's node affinity");
  });
  await letVolumesMove();
  await serves();
});

test("the cluster restarts with its workers, data and policies", async () => {
  await shutDownNode(session().stateDir);
  await startCluster();
  await serves();
  await eventually(async () => expect(await answerTo("stranger")).toBe("silence"));
});

test("a volume that has moved is deleted with its claim", async () => {
  await kubectl(["delete", "namespace", namespace]);
  await eventually(async () => expect(await list("persistentvolumes")).toEqual([]));
});
