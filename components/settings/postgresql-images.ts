/**
 * The major version of PostgreSQL in an image's tag: 17 of `postgres:17-alpine`, `…:17.2.0-debian-12` and `…:pg17.2`. Undefined for a
 * digest alone, a date or a name, which do not tell.
 */
export function majorOf(image: string): number | undefined {
  const tag = /:([^/:@]+)(?:@.*)?$/.exec(image)?.[1] ?? "";
  const major = Number(/^(?:v|pg|postgres(?:ql)?-?)?(\d{1,2})(?![\dA-Za-z])/.exec(tag)?.[1]);
  return major >= 9 ? major : undefined;
}

interface Sections {
  readonly images: { readonly cloudNativePgPostgresql: string };
  readonly postgresql: {
    readonly recovery: Readonly<Record<string, { readonly from: string; readonly upgradeTo?: string | undefined }>>;
  };
}

export interface ChosenImage {
  /** Without `images.registry`. */
  readonly image: string;
  /** The path of the setting that has it. */
  readonly setting: string;
}

/**
 * The image of a CloudNativePG cluster's data and backups. A recovered cluster inherits the image of its source unless it is upgraded, so
 * that every backup is restored by the major version that wrote it.
 */
export function clusterImage(settings: Sections, cluster: string): ChosenImage {
  const recovery = settings.postgresql.recovery[cluster];
  if (recovery === undefined)
    return { image: settings.images.cloudNativePgPostgresql, setting: "images.cloudNativePgPostgresql" };
  if (recovery.upgradeTo === undefined) return clusterImage(settings, recovery.from);
  return { image: recovery.upgradeTo, setting: `postgresql.recovery.${cluster}.upgradeTo` };
}
