/** Compares the setting `tls` with what the servers have. Only reads. */
import type { ClusterApi } from "../cluster/api.ts";
import { log, Refusal } from "../contract/messages.ts";
import { daysLeft, tlsRecord, tlsSecretOf, trustedCa, type TlsRecord } from "../contract/tls.ts";
import type { LiveLayer } from "../ownership/live-layer.ts";
import { setCommand } from "../settings/commands.ts";
import type { Settings } from "../settings/index.ts";
import type { TlsMode } from "../settings/tls.ts";
import { readDownPods } from "../update/lost-pods.ts";
import type { KeyPair } from "./certificate.ts";
import { readServers } from "./live-servers.ts";
import { authoritySecret, lifetimeYears, servers, stores } from "./servers.ts";
import { refusalOfJump, warningOfLimits, warningOfStep } from "./steps.ts";

export interface TlsPlan {
  /** Whether no update has reached this mode yet. */
  readonly isStep?: boolean;
  /** Why this update issues new certificates for the servers. Peers refuse `invalid` ones. */
  readonly renewal?: "due" | "invalid" | undefined;
  /** Of a layer that is taken over, by the names of their Secrets. */
  readonly adopted?: Readonly<Record<string, KeyPair | undefined>>;
}

type Found = Pick<LiveLayer, "read" | "former">;

/** @throws Refusal if the servers cannot take the step to the declared mode */
export async function planTls(api: ClusterApi, found: Found, settings: Settings): Promise<TlsPlan> {
  const { mode, keyVersion } = settings.tls;
  const configMap = (name: string) =>
    found.read({ apiVersion: "v1", kind: "ConfigMap", metadata: { ...tlsRecord, name } });
  const [ca, recorded] = await Promise.all([trustedCa.configMap, tlsRecord.name].map(configMap));
  if (mode === "off" && !ca && !recorded) return {};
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
  for (const warning of running.flatMap((from) => warningOfStep(from, settings) ?? [])) await log.warn(warning);
  if (mode === "off") return {};
  if (mode === "required") await log.warn(warningOfLimits(settings));
  const record = recorded?.["data"] as TlsRecord | undefined;
  const plan = { isStep: record?.mode !== mode, renewal: record && (await renewalOf(record, running, away)) };
  if (!found.former) return plan;
  const adopted = await readKeyPairs(api);
  if (adopted[authoritySecret.name]) {
    const wantsNewKeys = record !== undefined && record.keyVersion !== String(keyVersion);
    return { ...plan, adopted, renewal: plan.renewal ?? (wantsNewKeys ? "due" : undefined) };
  }
  if (running.every((each) => each === "off")) return plan;
  await log.warn(
    `Secret ${authoritySecret.namespace}/${authoritySecret.name} is missing, so the takeover makes a new CA and restarts all ` +
      "servers at once. Applications, exporters and the Deployments in nx-search are cut off until you restart them. To avoid that, restore the Secret first",
  );
  return { isStep: true, renewal: "invalid" };
}

/** @param away why a server is down */
async function renewalOf(record: TlsRecord, running: readonly TlsMode[], away?: string): Promise<TlsPlan["renewal"]> {
  const [days, date] = [daysLeft(record), record.expires.slice(0, 10)];
  if (days > (lifetimeYears.server * 365) / 2) return undefined;
  // A rolling restart may take an hour. It stops at a peer that is refused, or away.
  if (days < 1 / 24 && (running.includes("required") || away !== undefined)) {
    await log.warn(
      `The servers' certificates are valid only until ${date}. An update renews them, and restarts all servers at once`,
    );
    return "invalid";
  }
  if (away !== undefined) {
    await log.warn(`The servers' certificates end on ${date}. Their renewal waits, because ${away}`);
    return undefined;
  }
  await log.info(`The servers' certificates end on ${date}. An update renews them, with rolling restarts`);
  return "due";
}

async function readKeyPairs(api: ClusterApi) {
  const secrets = stores.map((store) => ({ name: tlsSecretOf(store), namespace: servers[store].namespace }));
  const pairs = [authoritySecret, ...secrets].map(async (metadata) => {
    const secret = await api.read<{ data?: Record<string, string> }>({ apiVersion: "v1", kind: "Secret", metadata });
    const [key, certificate] = ["tls.key", "tls.crt"].map((file) => atob(secret?.data?.[file] ?? ""));
    return [metadata.name, key && certificate ? { key, certificate } : undefined] as const;
  });
  return Object.fromEntries(await Promise.all(pairs));
}
