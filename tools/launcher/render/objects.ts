/** Turns recorded resources into Kubernetes objects that have no secret, and nothing that differs between two runs. */
import { runtime } from "@pulumi/pulumi";
import { tlsRecord, trustedCa, type TlsRecord } from "../../../components/contract/tls.ts";
import type { ManifestObject } from "../../../components/layer/operators/manifest.ts";
import { sha256 } from "../../../components/stores/common/passwords/digest.ts";
import { isMapping, type Mapping } from "../../../components/settings/merge-patch.ts";
import { passwordOf, type Planned } from "./record.ts";

export interface Rendered extends Planned {
  readonly inputs: ManifestObject;
}

/** This is not base64, so the API server refuses a Secret that has it in `data`. */
const secretPlaceholder = "<secret>";

type Replacement = readonly [text: string, placeholder: string];

/** A server that got the digest of a recorded password would accept a password that everybody knows. */
const ofPasswords = (resources: readonly Planned[]): Replacement[] =>
  resources
    .filter(({ type }) => type.endsWith(":RandomPassword"))
    .map(({ name, inputs }) => {
      const { version } = inputs["keepers"] as { readonly version: string };
      return [sha256(passwordOf(name)), `<digest-of-${name}-version-${version}>`];
    });

/** Every run issues new certificates. Their expiry is in a ConfigMap and, as a number, in an alert. */
function ofCertificates(resources: readonly Planned[]): Replacement[] {
  const dataOf = (name: string) =>
    resources
      .map(({ inputs }) => inputs as ManifestObject)
      .find(({ kind, metadata }) => kind === "ConfigMap" && metadata.name === name)?.["data"];
  const record = dataOf(tlsRecord.name) as TlsRecord | undefined;
  if (record === undefined) return [];
  const checksums = [...JSON.stringify(resources).matchAll(/(?<="checksum\/tls":")\w+/g)].map(([checksum]) => checksum);
  return [
    [String((dataOf(trustedCa.configMap) as Mapping)[trustedCa.key]), "<certificate>"],
    [record.expires, "<expiry>"],
    [`vector(${Date.parse(record.expires) / 1000})`, "vector(<expiry>)"],
    ...[...new Set(checksums)].map((each) => [each, `<digest-of-certificates-version-${record.keyVersion}>`] as const),
  ];
}

const isSecret = (value: unknown): value is Mapping => isMapping(value) && runtime.specialSigKey in value;

function replaced(value: unknown, replacements: readonly Replacement[]): unknown {
  if (typeof value === "string") return replacements.reduce((text, [from, to]) => text.replaceAll(from, to), value);
  if (Array.isArray(value)) return value.map((item) => replaced(item, replacements));
  if (isSecret(value)) return secretPlaceholder;
  if (!isMapping(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, replaced(item, replacements)]));
}

/** `stringData` would accept any text, so all keys move to `data`. */
function refusedSecret({ data, stringData, ...secret }: Mapping): Mapping {
  const keys = [data, stringData].flatMap((each) => Object.keys((isSecret(each) ? each["value"] : each) ?? {}));
  return { ...secret, data: Object.fromEntries(keys.sort().map((key) => [key, secretPlaceholder])) };
}

const placeOf = ({ component, inputs: { kind, metadata } }: Rendered) =>
  [component, kind, metadata.namespace, metadata.name].join(" ");

/** The objects, sorted by component, kind, namespace and name. */
export function objectsOf(resources: readonly Planned[]): readonly Rendered[] {
  const replacements = [...ofPasswords(resources), ...ofCertificates(resources)];
  return resources
    .filter(({ type }) => type.startsWith("kubernetes:"))
    .map((resource) => {
      const { apiVersion, kind, metadata, ...rest } = resource.inputs;
      const object = { apiVersion, kind, metadata, ...(kind === "Secret" ? refusedSecret(rest) : rest) };
      return { ...resource, inputs: replaced(object, replacements) as ManifestObject };
    })
    .sort((a, b) => (placeOf(a) < placeOf(b) ? -1 : 1));
}
