import type { ClusterApi } from "../../../components/kubernetes/client/api.ts";
import { expiryWarningDays, tlsRecord, type TlsRecord } from "../../../components/contract/tls.ts";
import { settingAt } from "../../../components/settings/commands.ts";
import { readServers } from "../../../components/layer/tls/live-servers.ts";
import { cutOffByStep } from "../../../components/layer/tls/steps.ts";
import type { Kubectl } from "../cluster/kubectl.ts";
import { pulumiHint, startHint, type Target } from "../pulumi/target.ts";
import type { Served } from "./certificates.ts";
import { clearTextClients } from "./clear-text.ts";
import { check, failure, joined, reported, row, type Report } from "./report.ts";

interface Verified {
  readonly kubectl: Kubectl;
  readonly served: readonly Served[];
}

/** @param verified is undefined without the stack's state, which has the servers' addresses */
export async function tlsReport(target: Target, api: ClusterApi, verified?: Verified): Promise<Report> {
  const record = await api.read<{ data: TlsRecord }>({ apiVersion: "v1", kind: "ConfigMap", metadata: tlsRecord });
  const mode = record?.data.mode ?? "off";
  const step = await stepReport(target, api, mode);
  if (verified === undefined) return step;
  const { kubectl, served } = verified;
  const certificates = certificatesReport(served, (await api.time()) ?? Date.now(), mode, startHint(target));
  if (mode !== "offered") return joined([step, certificates]);
  const inClearText = await check("tls", async () => {
    const clients = await clearTextClients(kubectl, api, served);
    const limit = "Kafka and Typesense cannot tell, and only open connections count";
    const lines = [...clients, `${clients.length > 0 ? "no other client" : "no client"}. ${limit}`];
    return { lines: lines.map((line) => row("tls", "clear text", line)), problems: [] };
  });
  return joined([step, certificates, inClearText]);
}

async function stepReport(target: Target, api: ClusterApi, mode: TlsRecord["mode"]): Promise<Report> {
  const changed = (await readServers(api)).changedFrom(mode);
  const [first] = changed;
  if (first === undefined) return joined([]);
  const update = startHint(target);
  // No step leads from `off` to `required`: this is a new layer.
  if (mode === "off" && first.mode === "required") {
    const details = [
      "The layer is only partly deployed. If no update is running, finish it with:",
      { command: update },
    ];
    return reported(row("tls", "changing", "the first update has not ended"), failure("update-unfinished", details));
  }
  const setBack = pulumiHint(target, "config", "set", "--path", settingAt("tls.mode"), mode);
  const details = [
    `These servers already have the mode ${first.mode}: ${changed.map(({ name }) => name).join(", ")}.`,
    cutOffByStep(mode, first.mode),
    "To finish the step, if no update is running, correct the cause and run:",
    { command: update },
    "To take it back, run:",
    { command: `${setBack} && ${update}` },
  ];
  return reported(row("tls", "changing", `from ${mode} to ${first.mode}`), failure("tls-step-unfinished", details));
}

/** The reason why a pod's certificate is refused is a problem of its store. */
function certificatesReport(served: readonly Served[], time: number, mode: string, update: string): Report {
  const ends = served.flatMap(({ certificate }) => (certificate ? Date.parse(certificate.validTo) : []));
  if (ends.length === 0) {
    if (mode === "off") return joined([]);
    const text = "no server has shown a certificate";
    return reported(
      row("tls", "unknown", text),
      failure("certificates-unknown", [`tls.mode is ${mode}, but ${text}.`]),
    );
  }
  const needRenewal = (state: string, headline: string, text: string) =>
    reported(
      row("tls", state, text),
      failure("certificate-expires", [`TLS: ${text}. Renew them with:`, { command: update }], headline),
    );
  const end = Math.min(...ends);
  const until = `the servers' certificates are valid until ${new Date(end).toISOString()}`;
  if (end < time) return needRenewal("expired", "Certificates have expired", until);
  const refused = served.filter(({ certificate, problem }) => certificate && problem).map(({ pod }) => pod);
  if (refused.length > 0)
    return needRenewal(
      "invalid",
      "Certificates are invalid",
      `clients refuse the certificates of ${refused.join(", ")}`,
    );
  if (end < time + expiryWarningDays * 86_400_000) return needRenewal("expiring", "Certificates expire soon", until);
  return reported(row("tls", mode, until));
}
