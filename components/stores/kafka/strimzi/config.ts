/** Strimzi restarts a broker at every reconciliation, for as long as it reports another text than the declared one. */
import * as pulumi from "@pulumi/pulumi";
import { Refusal } from "../../../contract/messages.ts";
import { setCommand } from "../../../settings/commands.ts";

/** The values as Kafka reports them. */
export const asReported = (config: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(config).map(([key, value]) => [key, canonical(value.trim())]));

function canonical(value: string): string {
  if (/^(true|false)$/i.test(value)) return value.toLowerCase();
  return /^[+-]?\d+$/.test(value) ? String(BigInt(value)) : value.replace(/\s*,\s*/g, ",");
}

/** The thread pools that Kafka 4 resizes online, with their default sizes. */
const threadPools = {
  "background.threads": 10,
  "log.cleaner.threads": 1,
  "num.io.threads": 8,
  "num.network.threads": 3,
  "num.recovery.threads.per.data.dir": 2,
  "num.replica.fetchers": 1,
};

interface Kafka {
  readonly spec?: { readonly kafka?: { readonly config?: Readonly<Record<string, unknown>> } };
}

/**
 * Kafka rejects a size beyond half or double, and the size that Strimzi stored before outlasts the restart. The limit also holds for
 * a first value, so that each accepted change can be taken back in one update.
 */
export function checkThreadPools(before: Kafka, after: Kafka): void {
  const problems = Object.entries(threadPools).flatMap(([key, usual]) => {
    const sizeIn = ({ spec }: Kafka) => Math.max(Number(spec?.kafka?.config?.[key] ?? usual), 1);
    const [now, wanted] = [sizeIn(before), sizeIn(after)];
    const isTooFar = wanted > now * 2 || wanted < now / 2;
    if (!isTooFar) return [];
    const step = wanted > now ? now * 2 : Math.ceil(now / 2);
    return (
      `kafka.config: ${key} cannot go from ${now} to ${wanted} in one update. Kafka at most halves or doubles it, and Strimzi ` +
      `could restart the brokers without end. Update in steps, first with ${setCommand(["kafka", "config", key], step)}`
    );
  });
  if (problems.length > 0) throw new Refusal(problems.join("\n"));
}

export const refuseThreadJumps = (): pulumi.ResourceHook =>
  new pulumi.ResourceHook(
    "refuse-thread-jumps",
    ({ oldInputs, newInputs }) => {
      checkThreadPools(oldInputs as Kafka, newInputs as Kafka);
    },
    { onDryRun: true },
  );
