import { interpolate, type Output } from "@pulumi/pulumi";
import type { Address } from "./address.ts";
import type { Namespace } from "./names.ts";

/** A store's login: user, password, and the Secret that clients read them from. */
export interface Credential {
  readonly username: string;
  /** Namespace of the user's clients, and so of the Secret. */
  readonly namespace: Namespace;
  /** Has at least the keys `username` and `password`. */
  readonly secretName: string;
  /** A Pulumi secret. */
  readonly password: Output<string>;
  /** Digest of the password. Not a Pulumi secret, so that previews show the pods that it restarts. */
  readonly checksum: Output<string>;
}

/** @throws Error if none of the logins has this name */
export function loginNamed<Login extends Pick<Credential, "username">>(logins: readonly Login[], name: string): Login {
  const found = logins.find(({ username }) => username === name);
  if (!found) throw new Error(`there is no login ${name}`);
  return found;
}

/** A text as a part of a URI. Passwords of a layer that was taken over may have any characters. */
export const inUri = (text: Output<string>): Output<string> => text.apply(encodeURIComponent);

/** A libpq connection string; a Pulumi secret. */
export const postgresqlUri = (
  { username, password }: Pick<Credential, "username" | "password">,
  { host, port }: Address,
  database: string,
): Output<string> => interpolate`postgresql://${username}:${inUri(password)}@${host}:${port}/${database}`;
