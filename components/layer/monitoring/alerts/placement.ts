import type { Settings } from "../../../settings/index.ts";
import { clusterNames } from "../../../settings/postgresql-recovery.ts";
import { usesCloudNativePg } from "../../operators/installed.ts";
import { layer, ours } from "../signals.ts";
import type { Alert } from "./alert.ts";

/** kube-state-metrics has this label only if `--metric-labels-allowlist` names it. */
const zone = "label_topology_kubernetes_io_zone";

/** The nodes or zones with more than a third of a replicated store's pods, unless the layer has only one. */
function crowded({ postgresql, redis }: Settings): string {
  const stores = [...clusterNames(postgresql), "nx-kafka", "nx-controller", "nx-typesense"];
  if (redis.replicasPerMaster > 0) stores.push("nx-redis");
  const pods = (selector: string) => `group by (${layer}, pod, node) (kube_pod_info{${ours}, ${selector}})`;
  const servers = `label_replace(${pods(`pod=~"(${stores.join("|")})-[0-9]+"`)}, "store", "$1", "pod", "(.+)-[0-9]+")`;
  const zones = `group by (${layer}, node, ${zone}) (kube_node_labels{${zone}!=""})`;
  const scheduled = pods('node!=""');
  const byNode = (some: string) =>
    `label_replace(${some} and on (${layer}, pod, node) ${scheduled}, "place", "node $1", "node", "(.+)")`;
  const byZone = (some: string) =>
    `label_replace(${some} * on (${layer}, node) group_left (${zone}) ${zones}, "place", "zone $1", "${zone}", "(.+)")`;
  return [byNode, byZone]
    .map(
      (placed) =>
        `(count by (${layer}, store, place) (${placed(servers)}) ` +
        `> on (${layer}, store) group_left () ceil(count by (${layer}, store) (${servers}) / 3) ` +
        `and on (${layer}) count by (${layer}) (group by (${layer}, place) (${placed(scheduled)})) > 1)`,
    )
    .join(" or ");
}

/** None without PostgreSQL's failover: such a layer is not meant to survive the loss of a node. */
export const placementAlerts = (settings: Settings): readonly Alert[] =>
  usesCloudNativePg(settings)
    ? [
        {
          name: "BanaSinglePointOfFailure",
          summary: "The loss of {{ $labels.place }} can stop {{ $labels.store }}, which has {{ $value }} pods there",
          expr: crowded(settings),
          for: "30m",
          severity: "warning",
          command: "kubectl get pods --all-namespaces --output wide",
        },
      ]
    : [];
