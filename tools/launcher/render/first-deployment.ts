/** Makes the layer as for an empty cluster. It assumes what `prepareDataLayer` would ask the cluster, and downloads nothing. */
import { existsSync } from "node:fs";
import { ClusterApi } from "../../../components/kubernetes/client/api.ts";
import { log } from "../../../components/contract/messages.ts";
import { namespaces } from "../../../components/contract/names.ts";
import { DataLayer } from "../../../components/data-layer.ts";
import * as installed from "../../../components/layer/operators/installed.ts";
import { type Manifests, parseManifest, readManifest } from "../../../components/layer/operators/manifest.ts";
import { withFewerRights } from "../../../components/layer/operators/rights.ts";
import { choosePlacement } from "../../../components/layer/placement/choose.ts";
import { monitoringInUse, type Settings } from "../../../components/settings/index.ts";
import * as releases from "../../../components/settings/operators.ts";
import { planTls } from "../../../components/layer/tls/plan.ts";
import { unchecked } from "./record.ts";
import type { Note } from "./settings.ts";

const operators = [
  ["cloudNativePg", releases.cloudNativePgReleases, installed.installsOperators],
  ["barmanCloud", releases.barmanCloudReleases, installed.installsBarmanCloud],
  ["certManager", releases.certManagerReleases, installed.installsCertManager],
  ["strimzi", releases.strimziReleases, installed.installsStrimzi],
] as const;

async function manifestsOnDisk(settings: Settings, note: Note): Promise<Manifests> {
  const manifests: Record<string, Manifests["strimzi"]> = {};
  for (const [name, release, isInstalled] of operators) {
    if (!isInstalled(settings)) continue;
    const given = settings.operators[name];
    if (given.manifest !== undefined && existsSync(given.manifest)) {
      manifests[name] = parseManifest(await readManifest(name, release, given));
    } else {
      note(
        `The objects of ${release.title} ${given.version} are missing, because operators.${name}.manifest ` +
          `names no file on this machine. Save ${release.manifest(given.version)} and set its path.`,
      );
    }
  }
  return manifests;
}

function withAssumptions(settings: Settings, note: Note): Settings {
  const { cluster, monitoring } = settings;
  if (installed.usesCloudNativePg(settings) || installed.usesStrimzi(settings))
    note("A deployment may add the API server's own addresses and ports to the operators' network policies.");
  if (installed.usesStrimzi(settings))
    note("Strimzi chooses the images of Kafka's pods, so the list of images may lack them.");
  if (cluster.takeOver !== undefined) note("cluster.takeOver is ignored, because an empty cluster has no layer.");
  if (cluster.givenNamespaces) note("The six namespaces are assumed to exist, with restricted Pod Security.");
  const asksCluster = monitoringInUse(monitoring) !== undefined && monitoring.discovery === undefined;
  if (asksCluster)
    note("monitoring.discovery is not set. The output assumes that the cluster has the Prometheus operator.");
  return {
    ...settings,
    cluster: { ...cluster, takeOver: undefined },
    monitoring: asksCluster ? { ...monitoring, discovery: "pod-monitors" } : monitoring,
  };
}

export async function firstDeployment(given: Settings, note: Note): Promise<DataLayer> {
  note("No cluster was checked for its nodes, storage, operators or existing data. `pulumi preview` does that.");
  note(
    "A deployment on three or more nodes adds rules that keep a store's pods apart, and may widen disruption budgets.",
  );
  const settings = withAssumptions(given, note);
  const cluster = unchecked(
    new ClusterApi({
      send: () => Promise.resolve({ status: 404, body: "" }),
      route: () => Promise.reject(new Error("Rendering has no cluster in which a command could run")),
    }),
    settings.cluster.givenNamespaces ? namespaces : [],
  );
  const found = { cluster: undefined, owner: undefined, hasLayer: false, read: () => Promise.resolve(undefined) };
  const placement = await choosePlacement(cluster, settings);
  for (const warning of placement.warnings) await log.warn(warning);
  return new DataLayer("bana", {
    settings,
    manifests: await withFewerRights(cluster, await manifestsOnDisk(settings, note)),
    context: settings.cluster.context,
    postgresqlClusters: new Map(),
    found,
    placement,
    tls: await planTls(cluster, found, settings, {}),
    cluster,
  });
}
