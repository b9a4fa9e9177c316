import * as pulumi from "@pulumi/pulumi";

type Keepers = pulumi.Output<Readonly<Record<string, string>> | undefined>;

/**
 * Key in the keepers of a random password, with that of a layer that was taken over. The state keeps it, because the
 * resource ignores changes of this key, until the version is raised.
 */
export const adoptedKey = (version: number): string => `adopted${version}`;

/** The value that was taken over, or else the generated one. */
export const adoptedOr = (keepers: Keepers, generated: pulumi.Output<string>, version: number): pulumi.Output<string> =>
  keepers.apply((kept) => {
    const adopted = kept?.[adoptedKey(version)];
    return adopted === undefined ? generated : pulumi.secret(adopted);
  });
