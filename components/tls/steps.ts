/** A rolling restart has pods of two modes, and only those of neighboring modes can talk to each other. */
import { usesCloudNativePg, usesStrimzi } from "../operators/installed.ts";
import { setCommand } from "../settings/commands.ts";
import type { Settings } from "../settings/index.ts";
import { tlsModes, type TlsMode } from "../settings/tls.ts";

/** @param running the modes that the servers have */
export function refusalOfJump(running: readonly TlsMode[], wanted: TlsMode): string | undefined {
  const far = running.find((mode) => Math.abs(tlsModes.indexOf(mode) - tlsModes.indexOf(wanted)) > 1);
  if (far === undefined) return undefined;
  return [
    `tls.mode cannot go to ${wanted} while servers run at ${far}; nothing was changed. Take these steps (docs/tls.md):`,
    `  1. ${setCommand("tls.mode", "offered")}, and update until that succeeds`,
    `  2. switch the applications to ${wanted === "off" ? "clear text" : "TLS"}`,
    `  3. ${setCommand("tls.mode", wanted)}, and update`,
  ].join("\n");
}

/** Whom the step from this mode cuts off. */
export function warningOfStep(from: TlsMode, settings: Settings): string | undefined {
  const { mode } = settings.tls;
  const clients: Partial<Record<`${TlsMode} to ${TlsMode}`, string | false>> = {
    "off to offered": usesCloudNativePg(settings) && "PostgreSQL's clients that trust only CloudNativePG's CA",
    "offered to required":
      "all clients that use clear text, including Typesense's on HTTP, whose port changes to HTTPS",
    "required to offered": "Typesense's clients on HTTPS, whose port changes to HTTP",
    "offered to off": "all clients that use TLS with the layer's CA, which is deleted",
  };
  const affected = clients[`${from} to ${mode}`];
  return affected
    ? `tls.mode ${mode} cuts off ${affected}. Prepare them first: docs/tls.md, "Change the mode"`
    : undefined;
}

export function warningOfLimits(settings: Settings): string {
  const clear = [
    ...(settings.typesense.replicas > 1 ? ["Typesense's Raft, with every document and every created API key"] : []),
    ...(usesStrimzi(settings) ? [] : ["health requests between Kafka's brokers"]),
    ...(settings.objectStore.endpoint?.startsWith("http:") ? ["backups to objectStore.endpoint"] : []),
    "Kafka Connect's REST API",
    "metrics",
  ];
  return `Still in clear text with tls.mode required: ${clear.join("; ")}. See docs/tls.md, "Limits"`;
}
