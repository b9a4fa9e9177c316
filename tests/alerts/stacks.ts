import { readSettings } from "../../components/settings/index.ts";
import type { Settings } from "../../components/settings/index.ts";
import { configurationOf, withManifests } from "../support/golden/plan.ts";

/** What a stack of the tests has beside the settings of staging or production. */
const stacks = {
  staging: { from: "staging", settings: {} },
  production: { from: "production", settings: {} },
  /** Applications use a recovered PostgreSQL cluster. The former one still runs. */
  recovered: {
    from: "production",
    settings: {
      postgresql: {
        recovery: { "nx-postgresql-b": { from: "nx-postgresql", latest: true } },
        active: "nx-postgresql-b",
      },
    },
  },
  search: {
    from: "staging",
    settings: {
      search: {
        collections: { products: { documents: "sale.products", fields: [{ name: "title", type: "string" }] } },
      },
    },
  },
  /** Topics have a `min.insync.replicas` or a retention of their own. */
  topics: {
    from: "staging",
    settings: {
      kafka: {
        topics: {
          "ledger.strict": { partitions: 1, config: { "min.insync.replicas": 3 } },
          "ledger.loose": { partitions: 1, config: { "min.insync.replicas": 1 } },
          refunds: { partitions: 1, config: { "retention.ms": 2 * 3_600_000 } },
        },
      },
    },
  },
} as const satisfies Readonly<
  Record<string, { readonly from: string; readonly settings: Readonly<Record<string, object>> }>
>;

export type Stack = keyof typeof stacks;
export const stackNames = Object.keys(stacks) as readonly Stack[];

export function settingsOf(stack: Stack): Settings {
  const { from, settings } = stacks[stack];
  const given = withManifests(configurationOf(from));
  const changed = Object.entries(settings).map(([section, values]) => {
    const key = `bana-data-layer:${section}`;
    return [key, JSON.stringify({ ...(JSON.parse(given[key] ?? "{}") as object), ...values })] as const;
  });
  return readSettings("bana-data-layer", { ...given, ...Object.fromEntries(changed) });
}
