import { inOrder } from "./order.mjs";

/**
 * Runs the files in a fixed order, since they share one stack. All tests need the stack that the first one creates. The
 * second one mostly waits, for minutes, while unit tests and lint use the processors. The last ones take down the node or
 * the stack. Tests that add nodes to Redis and Typesense run late, because the other tests expect three and one and added
 * nodes cannot be removed.
 */
export default inOrder({
  first: ["provision.test.ts", "cdc-health.test.ts"],
  last: [
    "power-loss.test.ts",
    "redis-replicas.test.ts",
    "typesense-nodes.test.ts",
    "kafka.test.ts",
    "destroy.test.ts",
    "quickstart.test.ts",
    "given-namespaces.test.ts",
    "upgrade.test.ts",
    "interrupted-up.test.ts",
    "hand-made.test.ts",
  ],
});
