/** The end-to-end suites. Each gets a new cluster, needs no other suite, and must take at most 25 minutes on two cores. */

export interface Suite {
  /** For `npm test -- e2e NAME`. It is no part of a file's name, since such a word selects files. */
  readonly name: string;
  readonly stack: "local" | "local-production";
  /** As `npm start -- --nodes`. @default 1 */
  readonly nodes?: number;
  /** Whether the tests start on an empty cluster. Otherwise the stack is up before the first one. @default false */
  readonly startsEmpty?: boolean;
  /** Files of `tests/e2e/`, in the order in which they run: those that do not undo their changes come last. */
  readonly files: readonly string[];
  /** Run the suite after a change in one of these folders or files. */
  readonly covers: readonly string[];
}

/** Stands for all files of `policies/tests/e2e/`, which have their own jest configuration. */
export const policyTests = "policies";

const production = (...files: readonly string[]) => files.map((file) => `production/${file}`);

const ofClients = [
  "components/clients.ts",
  "components/kafka/statefulset/acls.sh",
  "components/postgresql/reconcile",
  "components/redis/logins",
  "components/typesense/keys",
];
const ofParameters = [
  "components/kubernetes/trial.ts",
  "components/trials.ts",
  ...["parameters.ts", "trial.sh", "trial.sql", "trial.ts"].map((file) => `components/postgresql/${file}`),
  "docs/parameters-and-clients.md",
];

export const suites: readonly Suite[] = [
  {
    name: "core",
    stack: "local",
    files: [
      "provision",
      "cdc",
      "context",
      "drift",
      "flows",
      "password-rotation",
      "postgresql-data-path",
      "redis",
      "typesense",
      "destroy",
    ],
    covers: [
      "components/checks.ts",
      "components/chosen-stores.ts",
      "components/contract",
      "components/data-layer.ts",
      "components/namespaces.ts",
      "components/network",
      "components/passwords",
      "components/prepare.ts",
      "components/program.ts",
      "components/settings",
      "components/shared-config.ts",
      "components/store",
      "tools/launcher",
      "tools/plugins",
    ],
  },
  {
    name: "local-postgresql",
    stack: "local",
    files: ["postgresql-failures", "postgresql-lost-server", "postgresql-pooler", "postgresql-promotion"],
    covers: [
      ...["statefulset", "names.ts", "ownership.sql", "primary-problems.sql"].map(
        (file) => `components/postgresql/${file}`,
      ),
      "docs/pooling.md",
    ],
  },
  {
    name: "local-cdc",
    stack: "local",
    files: ["cdc-health", "cdc-events", "cdc-failures"],
    covers: ["components/debezium", "docs/events.md"],
  },
  {
    name: "local-clients",
    stack: "local",
    files: ["ci", "clients-page", "connect", "read-only", "recipes", "userland", "kafka"],
    covers: [
      "components/kafka",
      "components/preflight",
      "tools/launcher/connect",
      "tools/local/images",
      "docs/clients.md",
      "docs/operations.md",
    ],
  },
  {
    name: "local-search",
    stack: "local",
    files: ["search", "monitoring"],
    covers: ["components/search", "components/monitoring", "components/postgresql/metrics.yaml", "docs/search.md"],
  },
  {
    name: "local-volumes",
    stack: "local",
    files: ["lost-volumes", "storage", "power-loss", "redis-replicas", "typesense-nodes"],
    covers: ["components/redis", "components/typesense", "components/kubernetes/volume-claims.ts", "tools/local"],
  },
  {
    name: "local-updates",
    stack: "local",
    files: ["interrupted-up", "refused-pods", "wrong-image"],
    covers: ["components/kubernetes", "components/update", "components/workarounds", "tools/launcher/pulumi"],
  },
  {
    name: "local-settings",
    stack: "local",
    files: ["client-rights", "server-parameters"],
    covers: [...ofClients, ...ofParameters],
  },
  {
    name: "local-versions",
    stack: "local",
    startsEmpty: true,
    files: ["newest-images"],
    covers: ["components/settings/images.ts", "docs/versions.md"],
  },
  {
    name: "local-nodes",
    stack: "local",
    nodes: 3,
    startsEmpty: true,
    files: ["workers"],
    covers: ["tools/local"],
  },
  {
    name: "install",
    stack: "local",
    startsEmpty: true,
    files: ["production/own-configuration", "quickstart", "given-namespaces", "own-cluster"],
    covers: [
      "components/capacity",
      "components/preflight",
      "tools/package",
      "tests/runner/context.ts",
      "docs/quickstart.md",
    ],
  },
  {
    name: "migrate",
    stack: "local",
    startsEmpty: true,
    files: ["upgrade", "hand-made"],
    covers: ["components/ownership", "components/cluster", "docs/install.md", "docs/existing-layer.md"],
  },
  {
    name: "policy-pack",
    stack: "local",
    startsEmpty: true,
    files: [policyTests, "package"],
    covers: ["components/create-args.ts", "components/index.ts", "policies", "template", "tools/package"],
  },
  {
    name: "production-install",
    stack: "local-production",
    files: production(
      "provision",
      "operators",
      "custom-resources",
      "flows",
      "postgresql-logins",
      "wrong-cluster",
      "destroy",
    ),
    covers: ["components/operators", "components/network", "components/kafka/strimzi"],
  },
  {
    name: "production-takeover",
    stack: "local-production",
    files: production("ownership"),
    covers: ["components/ownership", "docs/existing-layer.md"],
  },
  {
    name: "production-archive",
    stack: "local-production",
    files: production("postgresql-backup"),
    covers: ["components/postgresql/cloudnative-pg", "components/object-store", "tools/launcher/backups"],
  },
  {
    name: "production-recovery",
    stack: "local-production",
    files: production("postgresql-recovery"),
    covers: ["components/postgresql/cloudnative-pg", "components/object-store"],
  },
  {
    name: "production-failover",
    stack: "local-production",
    files: production(
      "postgresql-rotation",
      "postgresql-volumes",
      "debezium",
      "postgresql-switchover",
      "postgresql-failover",
    ),
    covers: ["components/postgresql/cloudnative-pg", "components/debezium"],
  },
  {
    name: "production-redis",
    stack: "local-production",
    files: [...production("redis-backup", "redis", "silent-loss"), "round-trip"],
    covers: ["components/redis", "components/object-store", "tools/launcher/restore", "docs/clients.md"],
  },
  {
    name: "production-typesense",
    stack: "local-production",
    files: production("typesense-backup", "typesense", "typesense-nodes"),
    covers: ["components/typesense", "tools/launcher/restore"],
  },
  {
    name: "production-search",
    stack: "local-production",
    files: production("search"),
    covers: ["components/search"],
  },
  {
    name: "production-monitoring",
    stack: "local-production",
    files: production("monitoring"),
    covers: ["components/monitoring", "tools/local/monitoring"],
  },
  {
    name: "production-freshness",
    stack: "local-production",
    startsEmpty: true,
    files: production("last-release", "stalled-flow"),
    covers: [
      "components/debezium",
      "components/search",
      "components/monitoring",
      "components/settings/images.ts",
      "docs/upgrade.md",
    ],
  },
  {
    name: "production-clients",
    stack: "local-production",
    files: production("client-rights"),
    covers: ofClients,
  },
  {
    name: "production-parameters",
    stack: "local-production",
    files: production("server-parameters"),
    covers: ofParameters,
  },
  {
    name: "production-nodes",
    stack: "local-production",
    nodes: 3,
    files: production("drains-moving-volumes", "dead-node"),
    covers: [
      "components/placement",
      "components/update",
      "components/redis",
      "components/postgresql/cloudnative-pg",
      "tools/launcher/cluster",
    ],
  },
  {
    name: "production-zones",
    stack: "local-production",
    nodes: 3,
    files: production("drains-zonal-volumes"),
    covers: [
      "components/placement",
      "components/operators",
      "components/postgresql/cloudnative-pg",
      "components/debezium",
    ],
  },
  {
    name: "production-elastic",
    stack: "local-production",
    nodes: 5,
    startsEmpty: true,
    files: production("replaced-nodes"),
    covers: ["components/placement", "tools/launcher/cluster"],
  },
  {
    name: "production-isolation",
    stack: "local-production",
    nodes: 3,
    files: production("paused-api-server", "cut-off-node"),
    covers: ["components/postgresql/cloudnative-pg", "components/debezium"],
  },
  {
    name: "production-migrate",
    stack: "local-production",
    nodes: 3,
    startsEmpty: true,
    files: production("badly-placed-upgrade"),
    covers: ["components/placement", "components/redis", "docs/upgrade.md"],
  },
];
