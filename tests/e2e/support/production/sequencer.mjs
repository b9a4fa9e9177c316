import { inOrder } from "../order.mjs";

/**
 * Runs the files in a fixed order, since they share one stack, which the first one creates. The last one previews stacks
 * staging and production. It needs an empty cluster, because the API server validates a preview's objects against existing ones.
 */
export default inOrder({
  first: [
    "provision.test.ts",
    "operators.test.ts",
    "custom-resources.test.ts",
    "postgresql-backup.test.ts",
    "flows.test.ts",
    "postgresql-recovery.test.ts",
  ],
  last: [
    "debezium.test.ts",
    "redis.test.ts",
    "typesense.test.ts",
    "search.test.ts",
    "silent-loss.test.ts",
    "postgresql-switchover.test.ts",
    "postgresql-failover.test.ts",
    "typesense-nodes.test.ts",
    "destroy.test.ts",
    "own-configuration.test.ts",
  ],
});
