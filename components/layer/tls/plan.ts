/** Compares the setting `tls` with what the servers have. Only reads. */
import type { ClusterApi } from "../../kubernetes/client/api.ts";
import { log, Refusal } from "../../contract/messages.ts";
import { tlsRecord, trustedCa, type TlsRecord } from "../../contract/tls.ts";
import type { LiveLayer } from "../../ownership/live-layer.ts";
import { setCommand } from "../../settings/commands.ts";
import type { Settings } from "../../settings/index.ts";
import { readDownPods } from "../../kubernetes/update/lost-pods.ts";
import type { ObservedObjects } from "../../kubernetes/update/repairs.ts";
import { checkClock } from "./clock.ts";
import { readServers } from "./live-servers.ts";
import { planRenewal, type RenewalPlan } from "./renewal.ts";
import { afterFailedStep, refusalOfJump, warningOfImages, warningOfLimits, warningOfStep } from "./steps.ts";

export interface TlsPlan extends RenewalPlan {
  /** Whether no update has reached this mode yet. */
  readonly changesMode?: boolean;
  /** What an error adds if the update fails while it changes the mode. */
  readonly advice?: string;
}

/** @throws Refusal if the servers cannot take the step to the declared mode, or a clock is wrong */
export async function planTls(
  api: ClusterApi,
  found: Pick<LiveLayer, "read" | "former">,
  settings: Settings,
  observed: ObservedObjects,
): Promise<TlsPlan> {
  const { mode } = settings.tls;
  const dataOf = async (name: string) =>
    (await found.read({ apiVersion: "v1", kind: "ConfigMap", metadata: { ...tlsRecord, name } }))?.["data"];
  const [trusted, record] = (await Promise.all([trustedCa.configMap, tlsRecord.name].map(dataOf))) as [
    Readonly<Record<string, string>> | undefined,
    TlsRecord | undefined,
  ];
  if (mode === "off" && !trusted && !record) return {};
  const { running, withData } = await readServers(api);
  const away = (await readDownPods(api, withData))[0]?.cause;
  const refusal = refusalOfJump(running, mode);
  if (refusal !== undefined) throw new Refusal(refusal);
  const [first] = running;
  if (away !== undefined && first !== undefined && !running.includes(mode)) {
    throw new Refusal(
      `tls.mode cannot change while a server is away: ${away}. Nothing was changed. ` +
        `Bring the node back or replace it. To apply other changes now: ${setCommand("tls.mode", first)}`,
    );
  }
  if (mode !== "off") await checkClock(api);
  // After a failed step, all servers that must agree may have the new mode, and applications still the former one.
  const from = [...running, ...(record ? [record.mode] : [])].find((each) => each !== mode);
  const advice = from && afterFailedStep(from, mode, "`pulumi up`");
  const warnings = [
    from && warningOfStep(from, settings),
    from && warningOfImages(settings, observed),
    mode === "required" ? warningOfLimits(settings) : undefined,
  ];
  for (const warning of warnings) if (warning) await log.warn(warning);
  if (mode === "off") return { advice };
  const plan = await planRenewal(api, found, settings, { ca: trusted?.[trustedCa.key], record, running, away });
  return { changesMode: record?.mode !== mode || plan.replacesCa, advice, ...plan };
}
