/** Keeps the objects of a layer as they were before the takeover, and what their servers knew, in a Secret beside them. */
import { gunzipSync, gzipSync } from "node:zlib";
import type { ClusterApi, LiveObject } from "../../kubernetes/client/api.ts";
import { writeTo } from "../../kubernetes/update/writes.ts";
import type { HandMade } from "./facts.ts";

const secret = {
  apiVersion: "v1",
  kind: "Secret",
  metadata: { name: "nx-data-layer-before", namespace: "nx-persistent" },
} as const;

interface Saved {
  readonly data?: { readonly facts?: string };
}

const decoded = (text: string) => JSON.parse(gunzipSync(Buffer.from(text, "base64")).toString()) as HandMade;

/** What an interrupted takeover has found out: some of the servers that knew it may be gone. */
export async function savedFacts(api: ClusterApi): Promise<HandMade | undefined> {
  const facts = (await api.read<Saved>(secret))?.data?.facts;
  return facts === undefined ? undefined : decoded(facts);
}

/** The object without what the API server adds to it, and refuses in a new one. */
function withoutIdentity(object: LiveObject): object {
  const { name, namespace, labels, annotations } = object.metadata;
  const fields = Object.entries(object).filter(([key]) => key !== "status");
  return { ...Object.fromEntries(fields), metadata: { name, namespace, labels, annotations } };
}

/** Saves the first time only: later, the objects may be those of this program already. */
export async function save(api: ClusterApi, objects: readonly LiveObject[], facts: HandMade): Promise<void> {
  if (await api.read(secret)) return;
  const list = { apiVersion: "v1", kind: "List", items: objects.map(withoutIdentity) };
  const compressed = (content: object) => gzipSync(JSON.stringify(content)).toString("base64");
  const data = { "objects.json.gz": compressed(list), facts: compressed(facts) };
  const content = { ...secret, type: "Opaque", data };
  await writeTo(api, "to save the objects before the takeover").create(content);
}
