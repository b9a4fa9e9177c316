import { expect, test } from "@jest/globals";
import { parse } from "yaml";
import { nodesOf } from "../../../components/layer/placement/nodes.ts";
import { blocksOf } from "../../support/page.ts";
import { node } from "../../support/preflight.ts";
import { podsIn } from "./invariants.ts";
import { planOf } from "../../support/golden/plan.ts";

/** The page's blocks for a stack, merged by their sections. */
function settingsOf(stack: string): Record<string, object> {
  const services = blocksOf("docs/bana.md", "The services", "yaml").slice(0, stack === "production" ? 2 : 1);
  const settings: Record<string, object> = {};
  for (const block of [...services, ...blocksOf("docs/bana.md", `The ${stack} cluster`, "yaml")]) {
    for (const [key, values] of Object.entries(parse(block) as Record<string, object>)) {
      const section = key.replace("bana-data-layer:", "");
      settings[section] = { ...settings[section], ...values };
    }
  }
  return settings;
}

export function testCluster(stack: string, pools: readonly string[]): void {
  test(`the settings for BANA's services and ${stack} cluster fit its pools, its registry and its Prometheus`, async () => {
    const { resources } = await planOf(stack, settingsOf(stack));
    const taints = (pool: string) =>
      pool === "system" ? [{ key: "dedicated", value: pool, effect: "NoSchedule" }] : [];
    const nodes = pools.map((pool) => node(pool, { "node.kubernetes.io/pool": pool }, taints(pool)));
    const pods = podsIn(resources).map(({ pod }) => pod.spec);
    expect(pods.length).toBeGreaterThan(10);
    for (const pod of pods) {
      expect(nodesOf(pod as object, nodes)).toHaveLength(1);
      expect(pod).toMatchObject({ imagePullSecrets: [{ name: "nx-registry" }] });
    }
    const all = JSON.stringify(resources.map(({ inputs }) => inputs));
    expect(all.match(/"(image|imageName)":"(?!registry\.example\.com\/mirror\/)[^"]*/g)).toBeNull();
    expect(resources.filter(({ type }) => type.includes("monitoring.coreos.com"))).toEqual([]);
    expect(all).toContain('"kubernetes.io/metadata.name":"nx-watcher"');
    expect(all.includes('"name":"SVC-"')).toBe(stack === "production");
  });
}
