import { getVersion } from "@pulumi/kubernetes/utilities.js";
import { isAtLeast } from "../settings/operators.ts";
import { warning, type Finding } from "../cluster/finding.ts";

/** The package pins an older one, but a program that imports it can override that. */
export function checkProviderVersion(): Promise<readonly Finding[]> {
  const version = getVersion();
  const text =
    `@pulumi/kubernetes ${version}: from 4.29 on, the provider refuses to create an object that exists, so takeovers, kept ` +
    "volumes and prepared namespaces fail. Use the version in the data layer's package.json";
  return Promise.resolve(isAtLeast(version, "4.29.0") ? [warning(text)] : []);
}
