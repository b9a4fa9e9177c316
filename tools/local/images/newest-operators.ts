/** The newest CloudNativePG and Barman Cloud plugin that the tests run. */
import type { GoCommand } from "../artifacts/go.ts";
import { barmanCloud, barmanCloudSidecar, PACKAGES } from "./barman-cloud.ts";
import { ARCHITECTURE, cloudNativePg } from "./cloudnative-pg.ts";
import type { Image } from "./image.ts";
import { operatorManifests, type OperatorManifest } from "./operators.ts";

export const newestVersions = { cloudNativePg: "1.31.0", barmanCloud: "0.15.0" } as const;

const newest = (command: GoCommand): GoCommand => ({
  ...command,
  name: `newest-${command.name}`,
  module: `newest-${command.module}`,
});
const operator = newest(operatorManifests.cloudNativePg.command);
const plugin = newest(operatorManifests.barmanCloud.command);

export const newestOperatorManifests = {
  cloudNativePg: {
    ...operatorManifests.cloudNativePg,
    command: operator,
    file: `releases/cnpg-${newestVersions.cloudNativePg}.yaml`,
    name: "cnpg.yaml",
  },
  barmanCloud: { ...operatorManifests.barmanCloud, command: plugin, name: "barman-cloud.yaml" },
} satisfies Record<string, OperatorManifest>;

function atVersion(image: Image, version: string, changes: Image["filesystem"]): Image {
  const tagged = (reference = "") => reference.replace(/[\d.]+$/, version);
  return {
    reference: tagged(image.reference),
    upstream: tagged(image.upstream),
    filesystem: { ...image.filesystem, ...changes },
    config: image.config,
  };
}

const { debian } = barmanCloudSidecar.filesystem;

/** The keys are the images' settings. */
export const newestOperatorImages = {
  cloudNativePg: atVersion(cloudNativePg, newestVersions.cloudNativePg, {
    binaries: { [`/operator/manager_${ARCHITECTURE}`]: operator.name },
  }),
  barmanCloud: atVersion(barmanCloud, newestVersions.barmanCloud, { binaries: { "/manager": plugin.name } }),
  barmanCloudSidecar: atVersion(barmanCloudSidecar, newestVersions.barmanCloud, {
    binaries: { "/manager": plugin.name },
    // Barman 3.20 unpacks a base backup with the program tar.
    debian: { ...debian, packages: [...debian.packages, "tar"] },
    pip: { [PACKAGES]: "newest/barman.txt" },
  }),
};
