import type * as pulumi from "@pulumi/pulumi";
import type { Namespace } from "../../../contract/names.ts";
import { CredentialSecret } from "./credential-secret.ts";

/** A client's password for one store. Its Secret is beside the store, where a takeover finds it; the client gets a copy. */
export class ClientLogin extends CredentialSecret {
  constructor(
    { store, namespace }: { readonly store: string; readonly namespace: Namespace },
    { name, passwordVersion }: { readonly name: string; readonly passwordVersion: number },
    opts: pulumi.ComponentResourceOptions,
  ) {
    const secret = { username: name, namespace, passwordVersion, keys: () => ({}) };
    super("bana:data:ClientLogin", `nx-${store}-client-${name.replaceAll("_", "-")}`, secret, opts);
  }
}

/** The name before `.a` and `.b` of the shared login's later passwords, in stores where it has no name. No client can have it. */
export const sharedLogin = "nx";

/** The checksums of a pod that must run again when one of these passwords changes. */
export const checksumsOf = (logins: readonly ClientLogin[]): Record<string, pulumi.Output<string>> =>
  Object.fromEntries(logins.map(({ username, checksum }) => [`client-${username}`, checksum]));
