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

/** The shared login in a layer with generations. */
export interface PublishedLogins {
  /** They replace the variables of generation 1. */
  readonly variables: Readonly<Record<string, pulumi.Input<string>>>;
  /** Created when all stores accept them. */
  readonly ready: readonly pulumi.Resource[];
}

export const caVariable = (tls: PublishedTls["tls"]): Record<string, pulumi.Input<string>> =>
  tls ? { APP_ENV_TLS_CA: tls.ca } : {};

/** Connection variables of the backend services: `shared-config` and `nx-shared-secret` in `nx-backend`. */
export class SharedConfig extends pulumi.ComponentResource {
  constructor(
    name: string,
    {
      stores,
      tls,
      serversAtMode,
      logins,
    }: PublishedTls & { readonly stores: ByStore<Store>; readonly logins?: PublishedLogins | undefined },
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super("bana:data:SharedConfig", name, {}, opts);
    const own = { parent: this };
    const place = { namespace: "nx-backend" } as const;
    const variables = Object.values(stores).map(({ sharedVariables }) => sharedVariables);
    const data = merged([caVariable(tls), ...variables.map(({ plain }) => plain)]);
    // A pod that starts between the two changes would get a name and a password of different generations. So the Secret changes first,
    // and has the names too.
    const names = Object.entries(logins?.variables ?? {}).filter(([key]) => key in data);
    const secrets = { ...merged(variables.map(({ secret }) => secret)), ...logins?.variables };
    const secret = opaqueSecret("nx-shared-secret", place, secrets, { ...own, dependsOn: [...(logins?.ready ?? [])] });
    const dependsOn = [...serversAtMode, ...(logins ? [secret] : [])];
    configMap("shared-config", place, { ...data, ...Object.fromEntries(names) }, { ...own, dependsOn });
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
