import * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../settings/index.ts";
import { allLogins, type LoginVersion } from "../../settings/rotation.ts";
import { usesSearch } from "../../settings/search.ts";
import { Refusal } from "../../contract/messages.ts";
import { captureUser, searchUser } from "../../contract/names.ts";
import type { KafkaStore } from "../../contract/stores.ts";
import { CredentialSecret, type CredentialSecretArgs } from "../common/passwords/credential-secret.ts";

/** SASL mechanism of clients. */
export const mechanism = "SCRAM-SHA-512";

/** The user that all backend services share. */
export const applicationUser = (): string => `nx.${pulumi.getStack()}`;

/** @throws Refusal if the stack's name makes a user that Kubernetes cannot take on StatefulSets, or that has no valid Secret */
export function checkApplicationUser(username: string, longest: number): void {
  const parts = userSecret(username).split(".");
  if (username.length <= longest && parts.every((part) => /^[a-z0-9](.*[a-z0-9])?$/.test(part))) return;
  throw new Refusal(
    `Kafka's user ${username} cannot be part of Kubernetes' names: it may have ${longest} characters, and each part between ` +
      "dots must begin and end with a letter or digit. Use a stack with another name.",
  );
}

/** Name of a user's Secret. Replaces characters that are invalid in Kubernetes names: stack names may contain them. */
export const userSecret = (username: string): string =>
  `nx-kafka-user-${username.toLowerCase().replace(/[^a-z0-9.-]/g, "-")}`;

/** `sasl.jaas.config` of a Java client. */
export const loginModule = (username: string, password: string): string => {
  const quoted = password.replace(/["\\]/g, "\\$&");
  return `org.apache.kafka.common.security.scram.ScramLoginModule required username="${username}" password="${quoted}";`;
};

export type KafkaUserArgs = Omit<CredentialSecretArgs, "keys">;

/** The users of an application in all generations, the first one first. Their Secrets are beside the brokers; the application gets a copy. */
export const usersOf = (settings: Settings, first: LoginVersion): KafkaUserArgs[] =>
  allLogins(settings, first).map(({ name, passwordVersion }) => ({
    username: name,
    namespace: "nx-broker",
    passwordVersion,
  }));

/** The users of Debezium, and of those who only read its events. */
export function ownUsers(settings: Settings): { capture: KafkaUserArgs; readers: KafkaUserArgs[] } {
  const versions = { ...settings.debezium.passwordVersion, ...settings.search.passwordVersion };
  const user = (username: keyof typeof versions) =>
    ({ username, namespace: "nx-search", passwordVersion: versions[username] }) as const;
  return { capture: user(captureUser), readers: usesSearch(settings) ? [user(searchUser)] : [] };
}

/** A user's generated password, and its Secret for clients (keys named as in Strimzi and Kafka's client options). */
export class KafkaUser extends CredentialSecret {
  constructor(
    user: KafkaUserArgs,
    { bootstrapServers, tlsBootstrapServers }: Pick<KafkaStore, "bootstrapServers" | "tlsBootstrapServers">,
    opts?: pulumi.ComponentResourceOptions,
  ) {
    const keys = (password: pulumi.Output<string>) => ({
      "bootstrap.servers": bootstrapServers,
      "security.protocol": bootstrapServers === tlsBootstrapServers ? "SASL_SSL" : "SASL_PLAINTEXT",
      "sasl.mechanism": mechanism,
      "sasl.jaas.config": password.apply((text) => loginModule(user.username, text)),
    });
    super("bana:data:KafkaUser", userSecret(user.username), { ...user, keys }, opts);
  }
}
