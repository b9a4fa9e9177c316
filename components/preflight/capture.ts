import type { V1ConfigMap } from "@kubernetes/client-node";
import { appendCommand } from "../settings/commands.ts";
import { captures } from "../settings/debezium.ts";
import type { Settings } from "../settings/index.ts";
import { kindOf, type PlannedResource } from "../capacity/workload.ts";
import type { ClusterApi } from "../cluster/api.ts";
import { refused, warning, type Finding } from "../cluster/finding.ts";
import { isOfDataLayer } from "../contract/names.ts";
import { liveObject } from "./live.ts";

const connectorIn = (files: V1ConfigMap | undefined) => files?.data?.["connector.json"];

/** The connector's regular expressions, as entries of `debezium.capture`. The layer's own tables are none. */
function capturedBy(connector: string): string[] {
  const { "table.include.list": tables = "" } = JSON.parse(connector) as Partial<Record<string, string>>;
  const entries = tables.split(",").map((table) => table.replace("\\..*", "").replace("\\.", "."));
  return entries.filter((entry) => !entry.startsWith("debezium."));
}

/** Compares `debezium.capture` with what is captured now. A list in the stack's configuration replaces the default one. */
export async function checkCapture(
  cluster: ClusterApi,
  { debezium }: Settings,
  planned: readonly PlannedResource[],
): Promise<readonly Finding[]> {
  const files = planned.find((each) => kindOf(each) === "ConfigMap" && connectorIn(each.inputs));
  const live: V1ConfigMap | undefined = files && (await liveObject(cluster, files)).object;
  const connector = connectorIn(live);
  // The connector of a layer that was made by hand is not continued.
  if (connector === undefined || !isOfDataLayer(live?.metadata?.labels)) return [];
  const before = capturedBy(connector);
  const { capture, stopCapturing } = debezium;
  const lost = before.filter((name) => !captures([...capture, ...stopCapturing], name));
  if (lost.length > 0) {
    return [
      refused(
        `debezium.capture: it no longer has ${lost.join(", ")}, whose changes would be in no event. To go on capturing them: ` +
          `${appendCommand("debezium.capture", capture.length, lost)}. To stop it: ` +
          appendCommand("debezium.stopCapturing", stopCapturing.length, lost),
      ),
    ];
  }
  const added = capture.filter((name) => !captures(before, name));
  if (added.length === 0) return [];
  return [
    warning(
      `debezium.capture: rows that ${added.join(", ")} has already get no events. After the update, ` +
        "`npm run status` has the command that sends them",
    ),
  ];
}
