import type { Settings } from "../../settings/index.ts";
import { log, Refusal } from "../../contract/messages.ts";
import { capacityFindings } from "./findings.ts";
import { poolsOf } from "./pools.ts";
import { isDrill, kindOf, metadataOf, type PlannedResource } from "./workload.ts";
import { workloadsOf } from "./workloads.ts";

/** Pods have no place on the nodes that the settings declare. The message lists all of them, each with the fix. */
export class NoCapacity extends Refusal {
  constructor(problems: readonly string[]) {
    super(
      "The declared nodes have no place for all pods; nothing was changed.\n" +
        problems.map((problem) => `  - ${problem}`).join("\n"),
    );
  }
}

/**
 * Counts what the pods of planned resources request.
 * @param active name of the PostgreSQL cluster that applications use
 * @throws NoCapacity if pods have no place on the declared nodes
 */
export async function checkCapacity(
  nodePools: Settings["nodePools"],
  planned: readonly PlannedResource[],
  active: string,
): Promise<void> {
  const findingsFor = (resources: readonly PlannedResource[]) =>
    capacityFindings(poolsOf(workloadsOf(resources), nodePools));
  const { problems, warnings } = findingsFor(planned);
  // The second cluster of a recovery is temporary, and the declaration may be out of date in an incident.
  const lasting = planned.filter((resource) =>
    kindOf(resource) === "Cluster" ? metadataOf(resource).name === active : !isDrill(resource),
  );
  if (problems.length > 0 && findingsFor(lasting).problems.length > 0) throw new NoCapacity(problems);
  for (const warning of [...problems, ...warnings]) await log.warn(warning);
}
