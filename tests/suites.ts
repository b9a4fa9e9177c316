/** The end-to-end suites. Each starts its own cluster or servers, and needs no other suite. Aim at half an hour on two cores. */
import { localSuites } from "./suites/local.ts";
import { productionSuites } from "./suites/production.ts";
import { connectorFolders, connectorTests, type Suite } from "./suites/suite.ts";

export { connectorFolders, connectorTests, policyTests, type Suite } from "./suites/suite.ts";

const debeziumVersions: Suite = {
  name: "debezium-versions",
  files: [connectorTests],
  covers: [
    ...connectorFolders,
    ...["brokers", "connect-worker", "container", "debezium-pod"].map((file) => `tests/integration/scripts/${file}.ts`),
    "tests/integration/capture/held-commit.ts",
    "tests/integration/search/servers.ts",
    "components/contract/topics.ts",
    "components/settings/debezium.ts",
    "components/stores/debezium",
    "components/stores/kafka/statefulset",
    "components/stores/kafka/strimzi/users.ts",
    "components/stores/kafka/user.ts",
    "docs/examples/copy.mjs",
    "docs/examples/uncommitted.mjs",
    "tools/local/images",
  ],
};

export const suites = [...localSuites, ...productionSuites, debeziumVersions];

/** What every change must pass in production's shape. Other suites have the same files, so it runs only if it is named. */
export const productionGate: Suite = {
  name: "production-gate",
  stack: "local-production",
  hasDefaultCapture: true,
  files: ["production/provision", "round-trip"],
  covers: [],
};

const namesOfReleaseGate = [
  ...["core", "migrate", "policy-pack"],
  ...["install", "failover", "recovery", "chaos", "planned", "move", "release"].map((name) => `production-${name}`),
  // The shortest suite that requires TLS.
  "production-develop",
];

/** What a release must pass, in at most four hours. The other suites take turns: `npm test -- stale`. */
export const releaseGate = suites.filter(({ name }) => namesOfReleaseGate.includes(name));

export const runnableSuites = () => suites.filter(({ needs }) => needs === undefined || needs in process.env);
