import * as pulumi from "@pulumi/pulumi";
import { statusOf, type ClusterApi } from "../../../kubernetes/client/api.ts";
import type { ServerName } from "../../../settings/index.ts";
import { roleOf, type Server } from "./live-primary.ts";
import { otherServer } from "./pods.ts";
import { queryOn } from "./query.ts";

const usableSlots =
  "select slot_name from pg_replication_slots where failover and not temporary and wal_status is distinct from 'lost'";

/**
 * Slots that consumers of changes could go on with after a failover; undefined if the server does not answer. One that hangs is no
 * reason against the switch, which restarts it.
 */
export const slotsOn = (api: ClusterApi, name: ServerName): Promise<readonly string[] | undefined> =>
  queryOn(api, name, "list its replication slots", usableSlots).catch((error: unknown) => {
    if (statusOf(error) !== 403) return undefined;
    throw new Error(
      `This user of the cluster may not run commands in ${name}, so the replication slots cannot be checked before the switch. ` +
        "Grant get and create on pods/exec in namespace nx-persistent",
    );
  });

/**
 * Refuses to switch the servers' roles before the standby has copies of the primary's slots, which takes a minute or two after
 * its first start. Later, when both servers have stopped for the switch, promote.sh could only refuse it.
 */
export const refuseEarlySwitch = (api: ClusterApi): pulumi.ResourceHook =>
  new pulumi.ResourceHook("refuse-early-switch", async ({ name, oldInputs, newInputs }) => {
    const [now, wanted] = [roleOf(oldInputs as Server), roleOf(newInputs as Server)];
    if (now === wanted) return;
    const server = name as ServerName;
    const [former, next] = now === "primary" ? [server, otherServer(server)] : [otherServer(server), server];
    const [slots, copies] = await Promise.all([slotsOn(api, former), slotsOn(api, next)]);
    const missing = copies && slots?.filter((slot) => !copies.includes(slot));
    if (missing === undefined || missing.length === 0) return;
    throw new Error(
      `${next} cannot become the primary yet: it has no copy of the replication slot ${missing.join(", ")}, and changes that are not ` +
        "read from it would be lost. Nothing was changed. Run the update again in a minute or two",
    );
  });
