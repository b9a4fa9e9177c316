/** Compares the output of `npm run render` with the objects that Pulumi's state says it has deployed. */
import { type ManifestObject, parseManifest } from "../../../components/layer/operators/manifest.ts";
import { declaredObjects, Hidden } from "../../../tools/launcher/drift/declared.ts";
import { nameOf } from "../../../tools/launcher/drift/drift.ts";
import type { ExportedState } from "../../../tools/launcher/drift/exported-state.ts";

/** The only fields whose values may differ, because a deployment generates them. Both sides must still have each field. */
const mayDiffer = [
  { field: /^Secret \S+ data\./, rendered: /^<secret>$/ },
  { field: /\.annotations\.checksum\//, rendered: /^<digest-of-.*-password-version-1>$/ },
  { field: /^ConfigMap nx-persistent\/nx-data-layer data\.state$/, rendered: /^00000000-/ },
  { field: /^ConfigMap nx-broker\/\S+ data\.cluster-id$/, rendered: /^[\w-]{22}$/ },
];

function leavesOf(value: unknown, path: readonly string[] = []): (readonly [string, unknown])[] {
  if (value instanceof Hidden) return leavesOf(value.value, path);
  if (typeof value !== "object" || value === null) return [[path.join("."), value]];
  const entries = Object.entries(value);
  // An empty selector means something else than a missing one.
  if (entries.length === 0) return [[path.join("."), JSON.stringify(value)]];
  return entries.flatMap(([key, item]) => leavesOf(item, [...path, key]));
}

const fieldsOf = (objects: readonly ManifestObject[]) =>
  new Map<string, unknown>(
    objects.flatMap((object) =>
      leavesOf(object).map(
        ([path, value]) => [`${nameOf(object)} ${path.replace(/^stringData\./, "data.")}`, value] as const,
      ),
    ),
  );

/** One line for each field that differs and must not. `state` must have its secrets, whose values are never shown. */
export function renderedDifferences(yaml: string, state: ExportedState): string[] {
  const rendered = fieldsOf(parseManifest(yaml));
  const deployed = fieldsOf(declaredObjects(state).map(({ inputs }) => inputs as ManifestObject));
  return [...new Set([...rendered.keys(), ...deployed.keys()])].flatMap((field) => {
    if (!rendered.has(field)) return `${field} is only deployed`;
    // To Kubernetes, an empty variable is the same as one without a value, and the state has it in that form.
    if (/\.env\.\d+\.value$/.test(field) && rendered.get(field) === "" && !deployed.has(field)) return [];
    if (!deployed.has(field)) return `${field} is only rendered`;
    const value = rendered.get(field);
    const isGenerated = mayDiffer.some((each) => each.field.test(field) && each.rendered.test(String(value)));
    return isGenerated || value === deployed.get(field) ? [] : `${field} is not deployed as ${JSON.stringify(value)}`;
  });
}
