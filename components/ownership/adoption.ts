/** Keeps the passwords and IDs of a data layer that a new state takes over. */
import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi, ObjectReference } from "../cluster/api.ts";
import { adoptedKey } from "../contract/adopted.ts";
import type { HandMade } from "./hand-made/facts.ts";
import { passwordsIn } from "./passwords.ts";

/** What a layer's servers use now. */
export interface Former {
  /** The value of a `RandomPassword`, by its name. */
  readonly password: (resource: string) => string | undefined;
  /** Fields whose values the objects of the new state must have too. */
  readonly fields: readonly KeptField[];
  /** What servers know that this program has not made; undefined if it has made them all. */
  readonly handMade?: HandMade | undefined;
}

interface KeptField {
  readonly object: ObjectReference;
  readonly path: readonly string[];
  readonly value: unknown;
}

type Fields = Readonly<Record<string, unknown>>;

const kafka = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "nx-kafka", namespace: "nx-broker" } };
const clusterId = { object: kafka, path: ["data", "cluster-id"] };
/** Users that stay although the settings do not declare them, a line each. */
const otherUsers = { object: kafka, path: ["data", "other-users"] };

/** Fields that the objects' resources ignore from then on. */
const kept = [clusterId, otherUsers];

/** Reads what a layer's servers use now. */
export async function readFormer(api: ClusterApi, handMade?: HandMade): Promise<Former> {
  const reading = kept.map(async ({ object, path }) => ({
    object,
    path,
    value: valueAt(await api.read(object), path),
  }));
  const [password, live] = await Promise.all([passwordsIn(api), Promise.all(reading)]);
  const fields =
    handMade?.kafkaCluster === undefined
      ? live
      : [
          { ...clusterId, value: handMade.kafkaCluster },
          { ...otherUsers, value: handMade.kafkaUsers.map((user) => `${user}\n`).join("") },
        ];
  return { password, fields: fields.filter(({ value }) => value !== undefined), handMade };
}

/** Gives resources the passwords and IDs that the layer has already, so that nothing restarts and nobody is locked out. */
export const keepValues =
  (former: Former): pulumi.ResourceTransformation =>
  ({ type, name, props, opts }) => {
    if (type === "random:index/randomPassword:RandomPassword") {
      const value = former.password(name);
      const { keepers } = props as { keepers: { readonly version: string } };
      // Secret as a whole: a secret inside would reach the program wrapped twice.
      const adopted = pulumi.secret({ ...keepers, [adoptedKey(Number(keepers.version))]: value });
      return value === undefined ? undefined : { props: { ...props, keepers: adopted }, opts };
    }
    const { kind, metadata } = props as Partial<ObjectReference>;
    const own = former.fields.filter(({ object }) => object.kind === kind && object.metadata.name === metadata?.name);
    if (own.length === 0) return undefined;
    return { props: own.reduce<Fields>((object, { path, value }) => withValue(object, path, value), props), opts };
  };

/** The value at a path of an object; undefined if there is none. */
const valueAt = (object: Fields | undefined, path: readonly string[]): unknown =>
  path.reduce<unknown>((value, key) => (value as Fields | undefined)?.[key], object);

/** A copy of the object with another value at a path. */
function withValue(object: Fields, [key = "", ...rest]: readonly string[], value: unknown): Fields {
  return { ...object, [key]: rest.length === 0 ? value : withValue(object[key] as Fields, rest, value) };
}
