/** A rolling restart has pods of two modes, and only those of neighboring modes can talk to each other. */
import { usesCloudNativePg, usesStrimzi } from "../operators/installed.ts";
import { setCommand } from "../../settings/commands.ts";
import { withRegistry } from "../../settings/images.ts";
import type { Settings } from "../../settings/index.ts";
import { tlsModes, type TlsMode } from "../../settings/tls.ts";
import type { ObservedObjects } from "../../kubernetes/update/repairs.ts";
import { servers } from "./servers.ts";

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

/** Says which clients the step from this mode cuts off. */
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

/** An image that does not start would leave the stores in different modes. */
export function warningOfImages({ images, kafka }: Settings, observed: ObservedObjects): string | undefined {
  const declared = [...Object.values(images).map((image) => withRegistry(images, image)), kafka.strimzi.version];
  const namespaces: readonly string[] = Object.values(servers).map(({ namespace }) => namespace);
  const replaced = ["StatefulSet", "Deployment", "Cluster", "Kafka"]
    .flatMap((kind) => observed[kind] ?? [])
    .filter(({ metadata }) => namespaces.includes(metadata?.namespace ?? ""))
    .flatMap(({ spec }) => [
      spec?.imageName,
      spec?.kafka?.version,
      ...(spec?.template?.spec?.containers ?? []).map(({ image }) => image),
    ])
    .filter((image) => image !== undefined && !declared.includes(image));
  if (replaced.length === 0) return undefined;
  return (
    `This update changes tls.mode, and also replaces ${[...new Set(replaced)].join(", ")}. If the new image does not start, ` +
    "clients are cut off until the step ends. Change the image in an update of its own"
  );
}

/** Names the clients that cannot connect while a step is unfinished. */
export function cutOffByStep(from: TlsMode, to: TlsMode): string {
  const typesense = (scheme: string) =>
    `Typesense's clients and the search workers, once Typesense has restarted: shared-config still says ${scheme}`;
  const clients: Partial<Record<`${TlsMode} to ${TlsMode}`, string>> = {
    "offered to required": `clients in clear text of each store that has restarted; ${typesense("http")}`,
    "required to offered": typesense("https"),
    "offered to off": "clients that use TLS, of each store that has restarted",
  };
  return `Cut off: ${clients[`${from} to ${to}`] ?? "no client that uses clear text"}.`;
}

/**
 * Says which clients are cut off while a step is unfinished, and how to finish or undo it.
 * @param update the command that updates the stack
 */
export function afterFailedStep(from: TlsMode, to: TlsMode, update: string): string {
  return [
    `The step of tls.mode from ${from} to ${to} is unfinished.`,
    cutOffByStep(from, to),
    `To finish the step, correct the cause and run ${update}.`,
    `To take it back, run ${setCommand("tls.mode", from)}, and then ${update}.`,
  ].join("\n");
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
