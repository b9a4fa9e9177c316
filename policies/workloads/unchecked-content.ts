/** What decides the pods that the pack cannot see. A baseline accepts them only while it stays the same. */
import type { Part } from "../crossguard/exemption.ts";
import { asSecret } from "../kubernetes/properties.ts";
import { derivedFrom } from "../kubernetes/secrets.ts";
import type { Value } from "../kubernetes/value.ts";

const version = /(?<=[-/:@]v?)(\d+)\.\d+\.\d+(?!\.?\d)(-(alpha|beta|rc)\.?\d*)?/g;
const credentials = /(?<=:\/\/)[^/]*@|\?.*/g;

/** A release's chart, major version and values. Minor versions and new credentials are routine. */
export function contentOfRelease(release: Value): Part {
  const chart = release.get("chart").textIfKnown();
  const pinned = release.get("version");
  return {
    value: chart && derivedFrom(chart, chart.replace(credentials, "").replace(version, "$1.x")),
    unchecked: [
      pinned.isSecret ? undefined : /\d+/.exec(pinned.content() ?? "")?.[0],
      markedOf(release.get("repositoryOpts", "repo")),
      markedOf(release.get("values")) ?? {},
      markedOf(release.get("postrender")) || undefined,
      release
        .get("valueYamlFiles")
        .items()
        .map((file) => markedOf(file.get("hash"))),
    ],
  };
}

export function contentOfCustomResource(object: Value): Part {
  const fields = object.fields().filter(([key]) => !["apiVersion", "kind", "metadata", "status"].includes(key));
  return { unchecked: Object.fromEntries(fields.map(([key, value]) => [key, markedOf(value)])) };
}

/** A part of a secret has no marker of its own. */
function markedOf({ isSecret, marked }: Value): unknown {
  return isSecret ? asSecret(marked) : marked;
}
