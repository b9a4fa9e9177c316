import * as pulumi from "@pulumi/pulumi";
import { opaqueSecret } from "../../../kubernetes/objects/objects.ts";
import type { KafkaUser } from "../user.ts";
import { customResource, reconciled } from "./custom-resource.ts";
import { brokers } from "./endpoints.ts";
import { checkUserName, kafkaUser, passwords, type Acl } from "./users.ts";

export interface KafkaUsersArgs {
  /** Tells why a user cannot be made ready. */
  readonly onError: pulumi.ErrorHook;
  readonly users: readonly { readonly user: KafkaUser; readonly acls: readonly Acl[] }[];
}

/** The users in Kafka, with their passwords and what they may do. Created when each can log in. */
export class KafkaUsers extends pulumi.ComponentResource {
  constructor(name: string, { users, onError }: KafkaUsersArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:KafkaUsers", name, {}, opts);
    const byUser = Object.fromEntries(users.map(({ user }) => [user.username, user.password]));
    const secret = opaqueSecret(passwords, { namespace: brokers.namespace }, byUser, { parent: this });
    for (const { user, acls } of users) {
      const { username } = user;
      checkUserName(username);
      customResource(
        "KafkaUser",
        { name: username, annotations: reconciled, spec: kafkaUser(username, acls, user.checksum) },
        // The Secret first: the user operator reads it when the KafkaUser changes.
        { parent: this, dependsOn: secret, hooks: { onError: [onError] } },
      );
    }
    this.registerOutputs();
  }
}
