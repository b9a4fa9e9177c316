import type * as pulumi from "@pulumi/pulumi";
import { poolerSettings, rolePools } from "../../../settings/pooled-connections.ts";
import { disruptionBudget, metadataOf } from "../../../kubernetes/objects/objects.ts";
import type { StoreContext } from "../../common/context.ts";
import { formatsChecksum } from "../parameters.ts";
import type { PostgresqlTransport } from "../transport.ts";
import type { PoolerSpec } from "./api.ts";
import { pooler } from "./endpoints.ts";
import { namespace, poolersOf } from "./names.ts";
import { operatorObject } from "./object.ts";
import { poolerSpec } from "./pooler.ts";
import { scriptsName } from "./scripts.ts";

export interface PoolerResourceArgs extends StoreContext {
  readonly transport: PostgresqlTransport;
  /** Name of the Secret with the application's login. */
  readonly login: string;
}

/** A `Pooler` of the active cluster, with its disruption budget. */
export function poolerResource(
  poolMode: "transaction" | "session",
  { settings, image, pools, transport, login }: PoolerResourceArgs,
  opts: pulumi.CustomResourceOptions & { readonly parent: pulumi.Resource },
): pulumi.Resource {
  const cluster = settings.postgresql.active;
  const name = poolersOf(cluster)[poolMode];
  const spec = poolerSpec({
    name,
    cluster,
    poolMode,
    settings: poolerSettings(settings),
    rolePools: rolePools(settings),
    image: image("cloudNativePgPooler"),
    pool: pools.stateful,
    transport,
    login,
    formats: formatsChecksum(settings.postgresql),
    scripts: scriptsName,
  });
  const made = operatorObject<PoolerSpec>("Pooler", name, spec, {
    ...opts,
    // The operator sets this when the Pooler is active, and also while it is paused.
    waitFor: "jsonpath={.status.image}",
  });
  if (settings.pgbouncer.replicas > 1)
    disruptionBudget(metadataOf(name, { namespace }), pooler(name), { parent: opts.parent });
  return made;
}
