/** Keeps the passwords, keys and IDs of a data layer that a new state takes over. */
import * as pulumi from "@pulumi/pulumi";
import type { ClusterApi } from "../kubernetes/client/api.ts";
import type { KeyPair } from "../kubernetes/objects/certificate.ts";
import { adoptedKey } from "../contract/adopted.ts";
import type { HandMade } from "./hand-made/facts.ts";
import { findPasswords, usedPassword } from "./passwords.ts";

/** What a layer's servers use now. */
export interface Former {
  /** The value of a `RandomPassword`, by its name. */
  readonly password: (resource: string) => string | undefined;
  /** `cluster-id` of Kafka on StatefulSets, and `other-users`, a line each, who stay although no setting declares them. */
  readonly kafka: Readonly<Record<string, string | undefined>>;
  /** The key pair of the watchdog's webhook, if the layer pauses the pooler during switchovers. */
  readonly webhook?: KeyPair | undefined;
  /** What servers know that this program has not made; undefined if it has made them all. */
  readonly handMade?: HandMade | undefined;
}

const kafkaFiles = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "nx-kafka", namespace: "nx-broker" } };
const watchdog = "nx-postgresql-watchdog";

async function readWebhookPair(api: ClusterApi): Promise<KeyPair | undefined> {
  const metadata = { name: watchdog, namespace: "nx-persistent" };
  const secret = await api.read({ apiVersion: "v1", kind: "Secret", metadata });
  const { "tls.key": key, "tls.crt": certificate } = (secret?.["data"] ?? {}) as Partial<Record<string, string>>;
  return key && certificate ? { key: atob(key), certificate: atob(certificate) } : undefined;
}

/** Reads what a layer's servers use now. */
export async function readFormer(api: ClusterApi, handMade?: HandMade): Promise<Former> {
  const [found, live, webhook] = await Promise.all([findPasswords(api), api.read(kafkaFiles), readWebhookPair(api)]);
  const files = (live?.["data"] ?? {}) as Former["kafka"];
  const kafka =
    handMade?.kafkaCluster === undefined
      ? { "cluster-id": files["cluster-id"], "other-users": files["other-users"] }
      : { "cluster-id": handMade.kafkaCluster, "other-users": handMade.kafkaUsers.map((user) => `${user}\n`).join("") };
  return { password: (resource) => usedPassword(found(resource)), kafka, webhook, handMade };
}

/** Gives resources the passwords, keys and IDs that the layer has already, so that nothing restarts and nobody is locked out. */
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
    if (name === `${watchdog}-key` && former.webhook)
      return { props: { ...props, input: pulumi.secret(JSON.stringify(former.webhook)) }, opts };
    return name === "nx-kafka-cluster-id" ? { props: { ...props, keepers: former.kafka }, opts } : undefined;
  };
