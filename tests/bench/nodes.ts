import { bringBack, kill, nodeOf, noticedAsLost, workers } from "../e2e/support/nodes/nodes.ts";
import { redundant } from "../e2e/support/nodes/placement.ts";
import { followers, stores, Writers } from "../e2e/support/nodes/writers.ts";
import { primaryPod } from "../e2e/support/production/cluster.ts";
import { type Measurement, noneOf, seconds } from "./measure.ts";

/** Targets in seconds. */
const limits = { postgresql: 30, redis: 15, kafka: 30, typesense: 30, events: 120, search: 120 };

/** Kills each of three nodes in turn, while clients write to every store. */
export async function nodes(): Promise<Measurement[]> {
  const writers = new Writers();
  const measurements: Measurement[] = [];
  const deaths: number[] = [];
  await writers.deploy();
  await redundant();
  for (const node of workers) {
    const dead = node === (await nodeOf(await primaryPod())) ? `${node} dies with the primary` : `${node} dies`;
    await kill(node);
    const since = Date.now();
    deaths.push(since);
    // What Kubernetes does then can cause a second pause.
    await noticedAsLost(node);
    await writers.flow();
    measurements.push(
      ...stores.map((each) => seconds(`${dead}: pause of ${each}`, writers.longestPause(each, since), limits[each])),
      ...followers.map((each) => seconds(`${dead}: delay of ${each}`, writers.longestDelay(each, since), limits[each])),
    );
    await bringBack(node);
    await redundant();
  }
  const losses = await writers.losses(...deaths);
  await writers.remove();
  return [...measurements, noneOf("acknowledged writes or events that are lost", losses.length, writers.acknowledged)];
}
