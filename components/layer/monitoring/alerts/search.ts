import type { Settings } from "../../../settings/index.ts";
import { usesSearch } from "../../../settings/search.ts";
import { search as signals } from "../signals.ts";
import type { Alert } from "./alert.ts";

const command =
  "kubectl --namespace nx-search exec deployment/nx-search-worker --container worker -- node /program/start.mjs status";

const alerts = (collections: readonly string[]): readonly Alert[] => [
  {
    name: "BanaSearchBehind",
    summary: "Searches in {{ $labels.collection }} may lack the changes of the last {{ $value | humanizeDuration }}",
    expr: `(${signals.heartbeatAge} or ${signals.lastHeartbeatAge(collections)}) > 60`,
    for: "3m",
    severity: "warning",
    command,
  },
  {
    name: "BanaSearchIncomplete",
    summary: "The collection {{ $labels.collection }} cannot be built, misses changes, or lacks rows that are refused",
    expr: `${signals.problems} > 0`,
    for: "15m",
    severity: "warning",
    command,
  },
];

export const searchAlerts = (settings: Settings): readonly Alert[] =>
  usesSearch(settings) ? alerts(Object.keys(settings.search.collections)) : [];
