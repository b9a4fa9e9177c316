import { parseQuantity } from "../../../components/settings/quantity.ts";
import type { Case } from "../case.ts";
import { settingsOf } from "../stacks.ts";

const limit = parseQuantity(settingsOf("production").typesense.resources.limits.memory) ?? 0;
const memory = (container: string) =>
  `container_memory_rss{namespace="nx-search", pod="nx-typesense-1", container="${container}"}`;

export const typesenseCases: readonly Case[] = [
  {
    alert: "BanaTypesenseMemoryUsed",
    stack: "production",
    when: "a server is close to its limit",
    series: { [memory("typesense")]: [0.5 * limit, 0.88 * limit] },
  },
  {
    alert: "BanaTypesenseMemoryUsed",
    stack: "production",
    when: "only the whole pod, with its sidecars, uses that much",
    fires: false,
    series: { [memory("typesense")]: [0.5 * limit, 0.75 * limit], [memory("")]: [0.5 * limit, 0.88 * limit] },
  },
];
