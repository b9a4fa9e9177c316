import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { readdirSync } from "node:fs";
import path from "node:path";
import { stringify } from "yaml";
import type { MonitoringInUse, Settings } from "../../settings/index.ts";
import { commonLabels } from "../../contract/names.ts";
import { readFiles } from "../../kubernetes/objects/config-files.ts";
import { database } from "../../stores/postgresql/cloudnative-pg/endpoints.ts";
import type { LayerTls } from "../../contract/tls.ts";
import { rulesOf } from "./alerts/rules.ts";
import { targets, type Target } from "./targets.ts";

/** Namespace of rules and dashboards. */
const namespace = "nx-internal";
const apiVersion = "monitoring.coreos.com/v1";

/** Where `npm run docs` writes the dashboards. */
const dashboards = path.join(import.meta.dirname, "dashboards");

export interface MonitoringArgs {
  readonly settings: Settings;
  readonly monitoring: MonitoringInUse;
  readonly tls: Pick<LayerTls, "expires"> | undefined;
  /** What the alerts watch. They come last: a store that is being installed is not down. */
  readonly stores: readonly pulumi.Resource[];
}

/** Tells Prometheus what to read, and when to call somebody; gives Grafana its dashboards. */
export class Monitoring extends pulumi.ComponentResource {
  constructor(
    name: string,
    { settings, monitoring, tls, stores }: MonitoringArgs,
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super("bana:data:Monitoring", name, {}, opts);
    const own = { parent: this };
    const afterStores = { ...own, dependsOn: [...stores] };
    const rules = pulumi.output(tls?.expires).apply((expires) => rulesOf(settings, expires));
    const labels = { ...monitoring.labels, ...commonLabels };
    if (monitoring.discovery !== "annotations") {
      for (const target of targets(settings)) podMonitor(target, labels, own);
      new k8s.apiextensions.CustomResource(
        "nx-alerts",
        { apiVersion, kind: "PrometheusRule", metadata: { name: "nx-alerts", namespace, labels }, spec: rules },
        afterStores,
      );
    } else {
      for (const target of targets(settings)) annotatedService(withoutUnused(target, settings), own);
      const data = { "nx-alerts.yaml": rules.apply((known) => stringify(known, { lineWidth: 0 })) };
      new k8s.core.v1.ConfigMap("nx-alerts", { metadata: { name: "nx-alerts", namespace, labels }, data }, afterStores);
    }
    for (const file of readdirSync(dashboards).filter((each) => each.endsWith(".json"))) {
      const dashboard = `nx-dashboard-${path.basename(file, ".json")}`;
      const metadata = {
        name: dashboard,
        namespace,
        // What the sidecar of Grafana's Helm chart looks for.
        labels: { ...commonLabels, grafana_dashboard: "1" },
        annotations: { grafana_folder: "BANA data layer" },
      };
      new k8s.core.v1.ConfigMap(dashboard, { metadata, data: readFiles(dashboards, [file]) }, own);
    }
    this.registerOutputs();
  }
}

const portOf = ({ endpoint, name }: Target): readonly [name: string, port: number] => {
  const [port, ...others] = Object.entries(endpoint.ports);
  if (port === undefined || others.length > 0) throw new Error(`the target ${name} must have one port`);
  return port;
};

function podMonitor(
  target: Target,
  labels: Readonly<Record<string, string>>,
  opts: pulumi.CustomResourceOptions,
): void {
  const { endpoint, path: metricsPath, params = {} } = target;
  const name = `nx-${target.name}`;
  const [port] = portOf(target);
  new k8s.apiextensions.CustomResource(
    `${name}-monitor`,
    {
      apiVersion,
      kind: "PodMonitor",
      metadata: { name, namespace: endpoint.namespace, labels },
      spec: {
        selector: { matchLabels: endpoint.pods },
        podMetricsEndpoints: [
          {
            port,
            // Alerts and dashboards name the pod then, not its address.
            relabelings: [{ sourceLabels: ["__meta_kubernetes_pod_name"], targetLabel: "instance" }],
            ...(metricsPath !== undefined && { path: metricsPath }),
            ...(Object.keys(params).length > 0 && {
              params: Object.fromEntries(Object.entries(params).map(([key, value]) => [key, [value]])),
            }),
          },
        ],
      },
    },
    opts,
  );
}

/**
 * The target without PostgreSQL clusters that applications do not use. Alerts leave them out by the names of their pods, which
 * annotations do not tell Prometheus.
 */
function withoutUnused(target: Target, { postgresql }: Settings): Target {
  const { endpoint } = target;
  if (endpoint.pods !== database.pods) return target;
  return { ...target, endpoint: { ...endpoint, pods: { ...endpoint.pods, "cnpg.io/cluster": postgresql.active } } };
}

/** Of a Service and not of the pods: operators would restart theirs for an annotation. */
function annotatedService(target: Target, opts: pulumi.CustomResourceOptions): void {
  const { endpoint, path: metricsPath, params = {} } = target;
  const name = `nx-${target.name}-metrics`;
  const [portName, port] = portOf(target);
  const annotations = {
    "prometheus.io/scrape": "true",
    "prometheus.io/port": String(port),
    ...(metricsPath !== undefined && { "prometheus.io/path": metricsPath }),
    ...Object.fromEntries(Object.entries(params).map(([key, value]) => [`prometheus.io/param_${key}`, value])),
  };
  new k8s.core.v1.Service(
    name,
    {
      metadata: {
        name,
        namespace: endpoint.namespace,
        labels: commonLabels,
        annotations: { "pulumi.com/skipAwait": "true", ...annotations },
      },
      spec: {
        clusterIP: "None",
        // A server that is not ready has metrics too.
        publishNotReadyAddresses: true,
        selector: endpoint.pods,
        ports: [{ name: portName, port, targetPort: port, protocol: "TCP" }],
      },
    },
    opts,
  );
}
