import type { ClusterApi, LiveObject } from "../../../components/kubernetes/client/api.ts";
import { clusterWith } from "../../support/mock-cluster.ts";
import type { Planned } from "../../support/golden/plan.ts";

/** Marks a value that Pulumi keeps secret. */
const secretSignature = "4dabf18193072939515e22adb298388d";

const plain = (value: unknown): unknown =>
  typeof value === "object" && value !== null && secretSignature in value
    ? (value as { value?: unknown }).value
    : value;

/** A cluster that has the planned objects, with the Secrets' texts in Base64. */
export function clusterOf(resources: readonly Planned[]): ClusterApi {
  const objects = resources
    .filter(({ type }) => type.startsWith("kubernetes:"))
    .map(({ inputs }): LiveObject => {
      const { stringData, ...object } = inputs as unknown as LiveObject & { readonly stringData?: object };
      if (stringData === undefined) return object;
      const texts = Object.entries(plain(stringData) as Record<string, unknown>);
      const encoded = texts.map(([key, text]) => [key, Buffer.from(String(plain(text))).toString("base64")]);
      return { ...object, data: Object.fromEntries(encoded) as unknown };
    });
  return clusterWith(objects);
}
