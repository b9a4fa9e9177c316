import type * as pulumi from "@pulumi/pulumi";
import { withRegistry } from "../settings/images.ts";
import type { ByStore } from "../settings/store-names.ts";
import { kafkaTrial } from "../stores/kafka/trial.ts";
import { ServerTrial, type TrialArgs } from "../kubernetes/objects/trial.ts";
import { postgresqlTrial } from "../stores/postgresql/trial.ts";
import { redisTrial } from "../stores/redis/trial.ts";
import type { StoreContext } from "../stores/common/context.ts";

/** The Jobs that try the declared parameters. Every store waits for all of them, so that a wrong value changes none. */
export function serverTrials({ settings, observed, pools, api }: StoreContext, opts: pulumi.ComponentResourceOptions) {
  const trials: ByStore<TrialArgs | undefined> = {
    postgresql: postgresqlTrial(settings, observed),
    redis: redisTrial(settings),
    kafka: kafkaTrial(settings),
    typesense: undefined,
  };
  return Object.values(trials)
    .filter((trial) => trial !== undefined)
    .map(
      (trial) =>
        new ServerTrial({ ...trial, image: withRegistry(settings.images, trial.image) }, pools.default, api, opts),
    );
}
