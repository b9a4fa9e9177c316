import * as k8s from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import type { NodePool, ResourceSettings } from "../../settings/index.ts";
import { portName, type Endpoint } from "../../contract/endpoint.ts";
import { commonLabels } from "../../contract/names.ts";
import { restrictedPod, type InitContainerArgs, type PodArgs } from "./pod.ts";

/** Pods whose metrics Prometheus reads. */
type MetricsEndpoint = Endpoint & { readonly ports: { readonly metrics: number } };

/** What the settings say of all exporters. */
export interface ExporterSettings {
  readonly pool: NodePool;
  readonly resources: ResourceSettings;
  /** Version of the password of the exporters' login. */
  readonly passwordVersion: number;
}

export interface ExporterArgs extends Pick<InitContainerArgs, "args" | "env" | "image"> {
  readonly endpoint: MetricsEndpoint;
  readonly settings: Omit<ExporterSettings, "passwordVersion">;
  readonly checksums?: PodArgs["checksums"];
  readonly tls: PodArgs["tls"];
  /** Volumes by mount path. */
  readonly volumes?: Readonly<Record<string, PodArgs["volumes"][string]>>;
}

/** `nobody`, whom most images of exporters run as. */
const uid = 65534;

/**
 * The pod of an exporter. It is none of the store's own pods: these would restart when monitoring is switched on, and an
 * exporter that does not start would keep them from being ready.
 */
export function exporterPod(args: ExporterArgs): k8s.types.input.core.v1.PodTemplateSpec {
  const { endpoint, settings, checksums = {}, volumes = {}, tls, ...container } = args;
  const tcpCheck = { tcpSocket: { port: portName(endpoint, "metrics") } };
  const named = Object.entries(volumes).map(([path, volume], index) => ({
    name: `files-${index}`,
    path,
    volume,
  }));
  return restrictedPod({
    labels: endpoint.pods,
    checksums,
    pool: settings.pool,
    spread: endpoint.pods,
    uid,
    gracePeriod: 5,
    volumes: Object.fromEntries(named.map(({ name, volume }) => [name, volume])),
    tls,
    initContainers: [],
    container: {
      ...container,
      name: "exporter",
      resources: settings.resources,
      ports: endpoint.ports,
      mounts: Object.fromEntries(named.map(({ name, path }) => [name, path])),
      startupProbe: { ...tcpCheck, periodSeconds: 1, failureThreshold: 120 },
      readinessProbe: tcpCheck,
      livenessProbe: { ...tcpCheck, failureThreshold: 6 },
    },
  });
}

/** An exporter of its own for a whole store. */
export function exporter(name: string, args: ExporterArgs, opts: pulumi.CustomResourceOptions): void {
  const { endpoint } = args;
  new k8s.apps.v1.Deployment(
    name,
    {
      metadata: { name, namespace: endpoint.namespace, labels: { ...commonLabels, ...endpoint.pods } },
      spec: { replicas: 1, selector: { matchLabels: endpoint.pods }, template: exporterPod(args) },
    },
    opts,
  );
}
