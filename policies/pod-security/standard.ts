import { settingFor, type NamespaceSettings, type Settings, type ViolationLevel } from "../crossguard/settings.ts";
import type { Level } from "./check.ts";
import { parseVersion } from "./version.ts";

/** A level of the Pod Security Standards in one of their versions. */
export interface Standard {
  /** @default "restricted" */
  readonly level?: Level;
  /** `latest` or `v1.N`. @default "latest" */
  readonly version?: string;
}

export interface PodSecuritySettings extends Settings, Standard {
  readonly namespaces?: Readonly<Record<string, ViolationLevel | (NamespaceSettings & Standard)>>;
}

/** The standard that applies to a namespace. */
export function standardOf(
  settings: PodSecuritySettings,
  namespace: string | undefined,
): { level: Level; minor: number } {
  const own = settingFor(settings.namespaces, namespace);
  const { level = settings.level, version = settings.version }: Standard = typeof own === "object" ? own : {};
  return { level: level ?? "restricted", minor: parseVersion(version ?? "latest") };
}

/** Whether some namespace has a standard of its own. */
export function variesByNamespace({ namespaces = {} }: PodSecuritySettings): boolean {
  return Object.values(namespaces).some((own) => typeof own === "object" && (own.level ?? own.version) !== undefined);
}
