import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { adoptedKey, adoptedOr } from "../../../contract/adopted.ts";
import { digestOfPassword } from "./digest.ts";

export interface GeneratedPassword {
  /** A Pulumi secret. */
  readonly value: pulumi.Output<string>;
  /** Digest of the password. Not a Pulumi secret, which would hide the pod templates that contain it from previews. */
  readonly checksum: pulumi.Output<string>;
}

/**
 * Generates a password: 32 letters and digits (190 bits), which need no quoting in URIs, ini and properties files.
 *
 * @param version a changed number generates a new password
 */
export function generatedPassword(
  name: string,
  version: number,
  opts: pulumi.CustomResourceOptions,
): GeneratedPassword {
  const { result, keepers } = new random.RandomPassword(
    `${name}-password`,
    { length: 32, special: false, keepers: { version: String(version) } },
    { ...opts, ignoreChanges: [`keepers.${adoptedKey(version)}`] },
  );
  const value = adoptedOr(keepers, result, version);
  const checksum = pulumi.all([value, result]).apply(([password, generated]) => digestOfPassword(password, generated));
  return { value, checksum: pulumi.unsecret(checksum) };
}
