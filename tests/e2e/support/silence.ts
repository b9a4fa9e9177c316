import { succeed } from "../../support/command.ts";
import { get, type Named, type Pod } from "./kubernetes.ts";
import { nodeProcess } from "./processes.ts";

/**
 * Drops all packets from and to a pod, without any reply, as when its machine is lost or the network is cut: its peers'
 * connections stay open. It also holds for a pod that is deleted afterwards. Returns the function that undoes it.
 */
export async function silence(pod: Named): Promise<() => Promise<void>> {
  const { podIP } = (await get<Pod>("pod", pod)).status;
  if (podIP === undefined) throw new Error(`pod ${pod.name} has no address`);
  const node = nodeProcess();
  // The node's iptables, since the machine may have none. The first chain sees packets before they are routed or translated.
  const change = async (action: "--insert" | "--delete"): Promise<void> => {
    for (const end of ["--source", "--destination"]) {
      await succeed("nsenter", [
        ...[`--target=${node}`, "--mount", "--net", "--", "iptables", "--wait", "--table", "raw"],
        ...[action, "PREROUTING", end, podIP, "--jump", "DROP"],
      ]);
    }
  };
  await change("--insert");
  return async () => change("--delete");
}
