/** Keeps the passwords and IDs of a data layer that a new state takes over. */
import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi } from "../kubernetes/client/api.ts";
import { adoptedKey } from "../contract/adopted.ts";
import type { HandMade } from "./hand-made/facts.ts";
import { findPasswords, usedPassword } from "./passwords.ts";

/** What a layer's servers use now. */
export interface Former {
  /** The value of a `RandomPassword`, by its name. */
  readonly password: (resource: string) => string | undefined;
  /** `cluster-id` of Kafka on StatefulSets, and `other-users`, a line each, who stay although no setting declares them. */
  readonly kafka: Readonly<Record<string, string | undefined>>;
  /** What servers know that this program has not made; undefined if it has made them all. */
  readonly handMade?: HandMade | undefined;
}

const kafkaFiles = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "nx-kafka", namespace: "nx-broker" } };

/** Reads what a layer's servers use now. */
export async function readFormer(api: ClusterApi, handMade?: HandMade): Promise<Former> {
  const [found, live] = await Promise.all([findPasswords(api), api.read(kafkaFiles)]);
  const files = (live?.["data"] ?? {}) as Former["kafka"];
  const kafka =
    handMade?.kafkaCluster === undefined
      ? { "cluster-id": files["cluster-id"], "other-users": files["other-users"] }
      : { "cluster-id": handMade.kafkaCluster, "other-users": handMade.kafkaUsers.map((user) => `${user}\n`).join("") };
  return { password: (resource) => usedPassword(found(resource)), kafka, handMade };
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
    return name === "nx-kafka-cluster-id" ? { props: { ...props, keepers: former.kafka }, opts } : undefined;
  };
