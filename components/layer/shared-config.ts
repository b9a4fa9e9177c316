import * as pulumi from "@pulumi/pulumi";
import type { ByStore } from "../settings/store-names.ts";
import type { Store } from "../contract/stores.ts";
import { configMap, opaqueSecret } from "../kubernetes/objects/objects.ts";
import type { LayerTls } from "../contract/tls.ts";

export interface PublishedTls {
  readonly tls: Pick<LayerTls, "ca"> | undefined;
  /** Created when the servers have a new `tls.mode`; empty if it stays. */
  readonly serversAtMode: readonly pulumi.Resource[];
}

export const caVariable = (tls: PublishedTls["tls"]): Record<string, pulumi.Input<string>> =>
  tls ? { APP_ENV_TLS_CA: tls.ca } : {};

/** Connection variables of the backend services: `shared-config` and `nx-shared-secret` in `nx-backend`. */
export class SharedConfig extends pulumi.ComponentResource {
  constructor(
    name: string,
    { stores, tls, serversAtMode }: PublishedTls & { readonly stores: ByStore<Store> },
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super("bana:data:SharedConfig", name, {}, opts);
    const own = { parent: this };
    const place = { namespace: "nx-backend" } as const;
    const variables = Object.values(stores).map(({ sharedVariables }) => sharedVariables);
    const data = merged([caVariable(tls), ...variables.map(({ plain }) => plain)]);
    configMap("shared-config", place, data, { ...own, dependsOn: [...serversAtMode] });
    opaqueSecret("nx-shared-secret", place, merged(variables.map(({ secret }) => secret)), own);
    this.registerOutputs();
  }
}

/**
 * The variables of all stores.
 * @throws Error if two stores set the same variable
 */
export function merged<T>(parts: readonly Readonly<Record<string, T>>[]): Record<string, T> {
  const variables = parts.flatMap((part) => Object.entries(part));
  const names = variables.map(([name]) => name);
  const repeated = names.filter((name, index) => names.indexOf(name) !== index);
  if (repeated.length > 0) throw new Error(`two stores set the shared variable ${[...new Set(repeated)].join(", ")}`);
  return Object.fromEntries(variables);
}
