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
    "components/settings/debezium.ts",
    "components/stores/debezium",
    "components/stores/kafka/statefulset",
    "components/stores/kafka/strimzi/users.ts",
    "docs/examples/copy.mjs",
    "tools/local/images/debezium.ts",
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
  ...["install", "failover", "recovery", "chaos", "nodes", "planned", "move", "release"].map(
    (name) => `production-${name}`,
  ),
];

/** What a release must pass, in at most four hours. The other suites take turns: `npm test -- stale`. */
export const releaseGate = suites.filter(({ name }) => namesOfReleaseGate.includes(name));

export const runnableSuites = () => suites.filter(({ needs }) => needs === undefined || needs in process.env);
