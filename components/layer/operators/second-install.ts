import { setCommand } from "../../settings/commands.ts";
import type { Settings } from "../../settings/index.ts";
import { error, refused, type Finding } from "../../kubernetes/client/finding.ts";
import type { ClusterApi } from "../../kubernetes/client/api.ts";
import { isOfDataLayer } from "../../contract/names.ts";
import { operators, type Operator } from "./catalog.ts";
import { deploymentAt, deploymentsOf, titleOf, type Deployment } from "./deployments.ts";

/**
 * Settings that install an operator which somebody else has installed, in whatever namespace: both would work on the same
 * objects, and the update would take over its definitions and webhooks.
 */
export async function checkInstalls(cluster: ClusterApi, settings: Settings): Promise<readonly Finding[]> {
  const installed = operators.filter(({ isInstalled }) => isInstalled(settings));
  const findings = installed.map(async (operator) => {
    const { state, object: own } = await deploymentAt(cluster, operator.namespace, operator.deployment);
    if (isOfDataLayer(own?.metadata.labels)) return [];
    const all = own ? [own] : await deploymentsOf(cluster, operator);
    if (all === undefined) return state === "absent" ? [error(unknown(operator))] : [];
    const other = all.find(({ metadata }) => !isOfDataLayer(metadata.labels));
    return other === undefined ? [] : [refused(useIt(operator, other))];
  });
  return (await Promise.all(findings)).flat();
}

const unknown = ({ title }: Operator) =>
  `${title} would be installed, and this user may not look for another installation. Run this update as a user who may list ` +
  "Deployments in all namespaces";

const set = (key: string, value: string) => setCommand(`operators.${key}`, value);

function useIt({ section, title, namespace }: Operator, found: Deployment): string {
  const isForPostgresql = section === "cloudNativePg" || section === "barmanCloud";
  const commands = [
    // They run in one namespace, so that both have the same mode.
    ...(isForPostgresql ? ["cloudNativePg", "barmanCloud"] : [section]).map((each) => set(`${each}.mode`, "existing")),
    ...(section !== "certManager" && found.metadata.namespace !== namespace
      ? [set(`${isForPostgresql ? "cloudNativePg" : section}.namespace`, found.metadata.namespace)]
      : []),
  ];
  return (
    `${title} runs already, and somebody else has installed it: Deployment ${titleOf(found)}. Use it with ` +
    `${commands.join(" and ")}. "Use an existing operator" in docs/operators.md has what it needs`
  );
}
