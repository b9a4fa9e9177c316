import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi } from "../../../kubernetes/client/api.ts";
import { until } from "../../../kubernetes/client/until.ts";
import type { ServerName } from "../../../settings/index.ts";
import { log } from "../../../contract/messages.ts";
import { roles } from "../names.ts";
import type { Server } from "./live-primary.ts";
import { loginChecksum, otherServer } from "./pods.ts";
import { queryOn } from "./query.ts";

const TIMEOUT_MS = 5 * 60 * 1000;

/**
 * Whether the standby has a password that its primary does not know yet. The primary learns it when it restarts, and the standby
 * streams again only then.
 */
function hasNewLogin(before: Server, after: Server): boolean {
  const [now, wanted] = [before, after].map(
    ({ spec }) => spec?.template?.metadata?.annotations?.[`checksum/${loginChecksum(roles.replication)}`],
  );
  return now !== wanted;
}

/**
 * In an update that changes both servers, the primary's turn comes when the standby streams again. The primary's StatefulSet must
 * depend on the standby's, so that the standby's pod has come back with the change before.
 */
export function standbyFirst(api: ClusterApi, primary: ServerName): pulumi.ResourceHook {
  const standby = otherServer(primary);
  const query = `select state from pg_stat_replication where application_name = '${standby}-0'`;
  /** What keeps the standby from streaming; undefined if it streams. */
  const obstacle = async (): Promise<string | undefined> => {
    try {
      const states = await queryOn(api, primary, "say who replicates", query);
      if (states.includes("streaming")) return undefined;
      return states.length === 0 ? "it is not connected" : `its state is ${states.join(", ")}`;
    } catch (error) {
      return `${primary} does not answer: ${(error as Error).message}`;
    }
  };
  let isStandbyChanged = false;

  return new pulumi.ResourceHook("standby-first", async ({ name, oldInputs, newInputs }) => {
    if (name === standby) {
      isStandbyChanged = true;
      if ((await obstacle()) === undefined) return;
      await log.warn(
        `${standby} does not stream from ${primary}, which is changed only after ${standby} has come back. ` +
          `To update everything else meanwhile, stop this update and run \`pulumi up --exclude '**::${standby}'\``,
      );
    } else if (isStandbyChanged && !hasNewLogin(oldInputs as Server, newInputs as Server)) {
      const reason = await until(obstacle, { timeoutMs: TIMEOUT_MS });
      if (reason === undefined) return;
      throw new Error(
        `${standby} has come back with its change, but does not stream from ${primary}: ${reason}. ${primary} was not changed. ` +
          `See \`kubectl logs --namespace nx-persistent ${standby}-0\`, then run the update again`,
      );
    }
  });
}
