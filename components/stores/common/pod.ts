import type { Transport } from "../../contract/tls.ts";
import type { ExporterSettings } from "../../kubernetes/objects/exporter.ts";
import type { PodArgs } from "../../kubernetes/objects/pod.ts";

/** What a store makes each of its pods from. */
export interface StorePodArgs<Settings, StoreTransport = Transport> extends Pick<PodArgs, "pool" | "checksums"> {
  readonly settings: Settings;
  readonly image: string;
  readonly transport: StoreTransport;
}

export type StoreExporterArgs<Of = Transport> = Omit<StorePodArgs<ExporterSettings, Of>, "pool" | "checksums">;

export const shell = (script: string) => ["sh", `/scripts/${script}`];

export function probe(command: string[], periodSeconds: number, timeoutSeconds: number, failureThreshold: number) {
  return { exec: { command }, periodSeconds, timeoutSeconds, failureThreshold };
}
