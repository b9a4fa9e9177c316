import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import type { NodePool } from "../../settings/index.ts";
import { portName } from "../../contract/endpoint.ts";
import { commonLabels } from "../../contract/names.ts";
import { checksum, readFiles } from "../../kubernetes/config-files.ts";
import { leavingLostNodes, configFiles, restrictedPod, type PodArgs } from "../../kubernetes/pod.ts";
import { watchdog } from "./endpoints.ts";

const name = watchdog.pods["app.kubernetes.io/name"];
const { namespace } = watchdog;
const script = "watchdog.py";

/**
 * Seconds after the operator's decision in which a failed primary may stop by itself; without synchronous replicas, after the
 * operator's own `switchoverDelay`. With the 20 seconds that the operator needs to notice the failure and the 20 of a promotion,
 * writes pause for about a minute.
 */
const patience = 20;

export interface WatchdogArgs {
  /** Image with Python 3. */
  readonly image: string;
  readonly pool: NodePool;
}

/** Only what the script does: it reads which primary the operator has given up, and deletes its pod. */
const rules = [
  { apiGroups: ["postgresql.cnpg.io"], resources: ["clusters"], verbs: ["list"] },
  { apiGroups: [""], resources: ["pods"], verbs: ["get", "delete"] },
];

const pod = ({ image, pool }: WatchdogArgs, files: Readonly<Record<string, string>>): PodArgs => {
  const port = portName(watchdog, "probes");
  return {
    labels: watchdog.pods,
    checksums: { files: checksum(files) },
    // The lost machine may be that of the primary too.
    pool: { ...pool, tolerations: [...pool.tolerations, ...leavingLostNodes(pool.tolerations)] },
    serviceAccount: name,
    uid: 26,
    gracePeriod: 5,
    spread: watchdog.pods,
    volumes: { scripts: configFiles(name) },
    initContainers: [],
    container: {
      name: "watchdog",
      image,
      command: ["python3", `/scripts/${script}`],
      env: {
        ACCOUNT: "/var/run/secrets/kubernetes.io/serviceaccount",
        NAMESPACE: namespace,
        PATIENCE: String(patience),
        INTERVAL: "2",
        PORT: String(watchdog.ports.probes),
      },
      mounts: { scripts: "/scripts" },
      ports: watchdog.ports,
      startupProbe: { tcpSocket: { port }, periodSeconds: 2, failureThreshold: 60 },
      readinessProbe: { httpGet: { path: "/", port }, periodSeconds: 10 },
      // Without the API server, a restart would not help.
      livenessProbe: { tcpSocket: { port }, periodSeconds: 30 },
      resources: { requests: { cpu: "10m", memory: "32Mi" }, limits: { cpu: "500m", memory: "64Mi" } },
    },
  };
};

/** Deletes the pod of a primary that hangs: the operator elects another one, but waits for ever until this one has stopped. */
export class Watchdog extends pulumi.ComponentResource {
  constructor(args: WatchdogArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:PostgresqlWatchdog", name, {}, opts);
    const own = { parent: this };
    const metadata = { name, namespace, labels: { ...commonLabels, ...watchdog.pods } };
    const files = readFiles(import.meta.dirname, [script]);
    const needed = [
      new k8s.core.v1.ConfigMap(name, { metadata, data: files }, own),
      new k8s.core.v1.ServiceAccount(name, { metadata, automountServiceAccountToken: false }, own),
      new k8s.rbac.v1.Role(name, { metadata, rules }, own),
      new k8s.rbac.v1.RoleBinding(
        name,
        {
          metadata,
          roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name },
          subjects: [{ kind: "ServiceAccount", name, namespace }],
        },
        own,
      ),
    ];
    new k8s.apps.v1.Deployment(
      name,
      {
        // Without backups a mirror may lack the image, and then all the rest must still be updated.
        metadata: { ...metadata, annotations: { "pulumi.com/skipAwait": "true" } },
        spec: {
          replicas: 1,
          strategy: { type: "Recreate" },
          selector: { matchLabels: watchdog.pods },
          template: restrictedPod(pod(args, files)),
        },
      },
      { ...own, dependsOn: needed },
    );
    this.registerOutputs();
  }
}
