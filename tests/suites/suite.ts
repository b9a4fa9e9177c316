import type { SettingValues } from "./settings.ts";

export interface Suite {
  /** For `npm test -- e2e NAME`. It is no part of a file's name, since such a word selects files. */
  readonly name: string;
  /** The stack of its cluster. Only the suite of {@link connectorTests} has none. */
  readonly stack?: "local" | "local-production";
  /** An estimate of its duration on two cores, until a pass is recorded. */
  readonly minutes?: number;
  /** As `npm start -- --nodes`. @default 1 */
  readonly nodes?: number;
  /** Whether the tests start on an empty cluster. Otherwise the stack is up before the first one. @default false */
  readonly startsEmpty?: boolean;
  /** Changes of the stack's file, which are made before the first update. */
  readonly settings?: SettingValues;
  /** Whether `debezium.capture` keeps its default. Otherwise the stack also captures `public` and `payment`. @default false */
  readonly hasDefaultCapture?: boolean;
  /** A variable without which the suite runs only if it is named. */
  readonly needs?: string;
  /** Files of `tests/e2e/`, in the order in which they run: those that do not undo their changes come last. */
  readonly files: readonly string[];
  /** A change in one of these folders or files makes the suite stale, as does a change in one of its `files`. */
  readonly covers: readonly string[];
}

/** Stands for all files of `policies/tests/e2e/`, which have their own jest configuration. */
export const policyTests = "policies";

/**
 * Stands for the files of {@link connectorFolders}, which run the real Debezium without a cluster. They take a third of the time of all
 * integration tests, so they form a suite, which runs when a change concerns it.
 */
export const connectorTests = "connectors";
export const connectorFolders = ["tests/integration/values", "tests/integration/fencing"];

export const ofClients = [
  "components/layer/clients.ts",
  "components/stores/kafka/statefulset/jobs",
  "components/stores/postgresql/reconcile",
  "components/stores/redis/logins",
  "components/stores/typesense/keys",
  "docs/logins.md",
  "docs/examples/own-policies.yaml",
];
export const ofRotation = [
  ...ofClients,
  "components/layer/rotation.ts",
  "components/layer/shared-config.ts",
  "components/settings/rotation.ts",
  "tools/launcher/status/rotation.ts",
];
export const ofTls = [
  "components/layer/tls",
  "components/stores/redis/bus-switch.ts",
  ...["postgresql", "redis", "kafka/statefulset", "typesense"].map(
    (store) => `components/stores/${store}/transport.ts`,
  ),
  ...["certificates", "clear-text", "tls"].map((file) => `tools/launcher/status/${file}.ts`),
  "docs/tls.md",
];
export const ofParameters = [
  "components/kubernetes/objects/trial.ts",
  "components/layer/trials.ts",
  ...["parameters.ts", "trial.sh", "trial.sql", "trial.ts"].map((file) => `components/stores/postgresql/${file}`),
  "docs/parameters.md",
];
