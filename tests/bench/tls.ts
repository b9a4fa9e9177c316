import { ApplicationPod } from "../e2e/support/application-pod.ts";
import { configure, pulumi } from "../e2e/support/stack.ts";
import { inTurns, throughput, type Measurement } from "./measure.ts";

const stores = ["postgresql", "redis", "kafka", "typesense"] as const;
const minimumRatio = 0.8;

async function stepTo(...modes: readonly string[]): Promise<void> {
  for (const mode of modes) {
    await configure("tls.mode", mode);
    await pulumi("up", "--yes", "--skip-preview");
  }
}

async function writesPerSecond(): Promise<Record<string, number>> {
  const pod = new ApplicationPod("load", "load.mjs");
  await pod.start();
  const measure = (store: string) => async () => Number(await pod.run([store], { timeout: 120 }));
  return inTurns(3, Object.fromEntries(stores.map((store) => [store, measure(store)]))).finally(() => pod.remove());
}

/**
 * Minutes lie between the modes, so `off` is measured before and after, and the better run counts.
 * Leaves `cluster.clientPorts` changed, so it comes last.
 */
export async function tls(): Promise<Measurement[]> {
  await configure("cluster.clientPorts", "authenticated");
  await stepTo("off");
  const before = await writesPerSecond();
  await stepTo("offered", "required");
  const required = await writesPerSecond();
  await stepTo("offered", "off");
  const after = await writesPerSecond();
  return stores.map((store) =>
    throughput(
      `${store}, writes of 1 kB at tls.mode required vs. off`,
      required[store] ?? NaN,
      minimumRatio,
      Math.max(before[store] ?? NaN, after[store] ?? NaN),
      "/s",
    ),
  );
}
