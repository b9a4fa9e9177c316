import { rotationRecord } from "../../../components/contract/rotation.ts";
import type { ClusterApi } from "../../../components/kubernetes/client/api.ts";
import { settingAt } from "../../../components/settings/commands.ts";
import { pulumiHint, startHint, type Target } from "../pulumi/target.ts";
import { joined, reported, row, warning, type Report } from "./report.ts";

/** Warns between the two updates of a rotation, because nothing else fails if the second one is forgotten. */
export async function rotationReport(target: Target, api: ClusterApi): Promise<Report> {
  const { object } = await api.lookUp<{ data?: { generations?: string } }>(
    `/api/v1/namespaces/${rotationRecord.namespace}/configmaps/${rotationRecord.name}`,
  );
  const [former, current] = object?.data?.generations?.split(",") ?? [];
  if (current === undefined) return joined([]);
  const revoke = pulumiHint(target, "config", "set", "--path", settingAt("rotation.generations"), current);
  return reported(
    row("logins", "rotating", `generations ${former} and ${current} both work`),
    warning("rotation-unfinished", [
      `The applications' Secrets have generation ${current}, but the stores still accept generation ${former}.`,
      "Restart every application and client that has not started since. Then revoke the former credentials:",
      { command: `${revoke} && ${startHint(target)}` },
    ]),
  );
}
