import type { Specified } from "./specification.ts";

function partsOf(image: string) {
  const short = image.replace(/@.*/, "").replace(/^(docker|quay|ghcr)\.io\/(library\/)?/, "");
  const [, folder = "", name = "", tag = ""] = /^(.*\/)?([^:]*):?(.*)$/.exec(short) ?? [];
  const version = /^v?([\d.]*\d)/.exec(tag)?.[1]?.split(".").map(Number);
  return { short, folder, name, version, variant: tag.replace(/[\d.]/g, "") };
}

/** Whether the planned image has the same software from the same source, and no older version of it. */
export function canSucceed(live: string, planned: string, specified: Specified): boolean {
  const [now, next] = [partsOf(live), partsOf(planned)];
  if (now.short === next.short || now.short === specified.image) return true;
  // Another build of PostgreSQL may have other extensions, or another C library, which sorts the indexes differently.
  const isSameSoftware =
    specified.store === "postgresql"
      ? now.name === next.name && now.variant === next.variant
      : now.name.split("-").at(-1) === next.name.split("-").at(-1);
  if (!isSameSoftware || !next.folder.endsWith(now.folder) || !now.version || !next.version) return false;
  const steps = now.version.map((number, index) => (next.version?.[index] ?? number) - number);
  return (steps.find((step) => step !== 0) ?? 0) >= 0;
}
