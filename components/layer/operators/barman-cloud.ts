import type { NodePool, OperatorsSettings } from "../../settings/index.ts";
import { barmanCloud } from "./endpoints.ts";
import type { ManifestObject } from "./manifest.ts";
import { deployment, disruptionBudget, labeled } from "./transform.ts";

export interface BarmanCloudArgs {
  readonly manifest: readonly ManifestObject[];
  readonly settings: OperatorsSettings["barmanCloud"];
  readonly replicas: number;
  readonly image: string;
  readonly sidecarImage: string;
  readonly pool: NodePool;
  /** SHA-256 of the certificates if they come from files: a change restarts the plugin, which reads them at its start. */
  readonly certificates?: string;
}

const grpc = { tcpSocket: { port: barmanCloud.ports.grpc } };

/**
 * The Service without a cluster IP. The operator's gRPC client then knows all pods, and takes the first that answers; a cluster IP
 * would lead it to a lost node until Kubernetes notices.
 */
const headless = (service: ManifestObject): ManifestObject => ({
  ...service,
  spec: { ...(service["spec"] as object), clusterIP: "None" },
});

/**
 * The objects of the Barman Cloud plugin. The operator begins no failover unless the plugin answers.
 * The manifest's Secret only names the sidecar's image, which is a plain variable here. Its certificates are
 * cert-manager's unless they come from files.
 */
export function barmanCloudObjects(args: BarmanCloudArgs): readonly ManifestObject[] {
  const { manifest, settings, replicas, certificates } = args;
  return manifest
    .filter(({ apiVersion, kind }) => !(kind === "Namespace" || (apiVersion === "v1" && kind === "Secret")))
    .filter(({ apiVersion }) => certificates === undefined || !apiVersion.startsWith("cert-manager.io/"))
    .map((object) => (object.kind === "Service" ? headless(object) : object))
    .flatMap((object) => (object.kind === "Deployment" && replicas > 1 ? [object, disruptionBudget(object)] : [object]))
    .map((object) =>
      object.kind === "Deployment"
        ? deployment(object, {
            image: args.image,
            replicas,
            // With an election only the leader serves. The plugin keeps no state, and retries conflicting updates of its Roles.
            moreArgs: ["--leader-elect=false"],
            strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } },
            resources: settings.resources,
            pool: args.pool,
            env: { SIDECAR_IMAGE: args.sidecarImage },
            container: {
              startupProbe: { ...grpc, periodSeconds: 2, failureThreshold: 60 },
              readinessProbe: { ...grpc, periodSeconds: 10 },
              livenessProbe: { httpGet: { path: "/healthz", port: 8081 }, periodSeconds: 10 },
            },
            scratch: "64Mi",
            ...(certificates !== undefined && { annotations: { "checksum/certificates": certificates } }),
          })
        : object,
    )
    .map(labeled);
}
