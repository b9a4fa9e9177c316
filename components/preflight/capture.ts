import type { V1Job } from "@kubernetes/client-node";
import { appendCommand } from "../settings/commands.ts";
import type { Settings } from "../settings/index.ts";
import { kindOf, type PlannedResource } from "../capacity/workload.ts";
import type { ClusterApi } from "../cluster/api.ts";
import { refused, warning, type Finding } from "../cluster/finding.ts";
import { liveObject } from "./live.ts";

/** Whether a list of `debezium.capture` has a schema or table, or the table's schema. */
const covers = (list: readonly string[], name: string) => list.some((each) => `${name}.`.startsWith(`${each}.`));

/** What a Job prepares the database to capture; undefined for a Job with other work. */
const capturedBy = (job: V1Job | undefined) =>
  job?.spec?.template.spec?.containers[0]?.env?.find(({ name }) => name === "CAPTURED")?.value?.split(" ");

/** Compares `debezium.capture` with what is captured now. A list in the stack's configuration replaces the default one. */
export async function checkCapture(
  cluster: ClusterApi,
  { debezium }: Settings,
  planned: readonly PlannedResource[],
): Promise<readonly Finding[]> {
  const job = planned.find((each) => kindOf(each) === "Job" && capturedBy(each.inputs));
  const object: V1Job | undefined = job && (await liveObject(cluster, job)).object;
  const before = capturedBy(object);
  // A Job that failed, as for a mistyped schema, has changed nothing.
  if (before === undefined || !object?.status?.succeeded) return [];
  const { capture, stopCapturing } = debezium;
  const lost = before.filter((name) => !covers([...capture, ...stopCapturing], name));
  if (lost.length > 0) {
    return [
      refused(
        `debezium.capture: it no longer has ${lost.join(", ")}, whose changes would be in no event. To go on capturing them: ` +
          `${appendCommand("debezium.capture", capture.length, lost)}. To stop it: ` +
          appendCommand("debezium.stopCapturing", stopCapturing.length, lost),
      ),
    ];
  }
  const added = capture.filter((name) => !covers(before, name));
  if (added.length === 0) return [];
  return [
    warning(
      `debezium.capture: rows that ${added.join(", ")} has already get no events. To send them once, see "Send tables again" in ` +
        "docs/change-data-capture.md",
    ),
  ];
}
