/** What a cluster has of operators that somebody else runs. */
import { named } from "../../support/preflight.ts";

const plurals = {
  "postgresql.cnpg.io": ["clusters", "poolers", "databases", "publications", "backups", "scheduledbackups"],
  "barmancloud.cnpg.io": ["objectstores"],
  "kafka.strimzi.io": ["kafkas", "kafkanodepools", "kafkatopics", "kafkausers", "kafkarebalances"],
};

export const definitions = Object.entries(plurals).flatMap(([group, names]) =>
  names.map((name) =>
    named("apiextensions.k8s.io/v1", "CustomResourceDefinition", `${name}.${group}`, {
      spec: { versions: [{ name: "v1", served: true }] },
    }),
  ),
);

const deployment =
  (place: string) =>
  (tag: string, variables: Readonly<Record<string, string>> = {}) => {
    const env = Object.entries(variables).map(([name, value]) => ({ name, value }));
    const spec = { template: { spec: { containers: [{ image: `operator:${tag}`, env }] } } };
    return named("apps/v1", "Deployment", place, { spec });
  };

export const cloudNativePg = deployment("cnpg-system/cnpg-controller-manager");
export const plugin = deployment("cnpg-system/barman-cloud");
export const strimzi = deployment("strimzi/strimzi-cluster-operator");

export const database = (name = "nx-postgresql", size = "1Gi") =>
  named("postgresql.cnpg.io/v1", "Cluster", `nx-persistent/${name}`, {
    spec: { instances: 1, storage: { size }, resources: {}, affinity: {} },
  });

export const kafka = (version = "4.1.1", config = {}) =>
  named("kafka.strimzi.io/v1", "Kafka", "nx-broker/nx", {
    spec: { kafka: { version, config } },
    status: { operatorLastSuccessfulVersion: "1.0.1" },
  });

export const onExistingOperators = {
  objectStore: { bucket: "backups", credentials: { accessKeyId: "id", secretAccessKey: "key" } },
  postgresql: { implementation: "cloudnative-pg" },
  kafka: { implementation: "strimzi" },
  operators: { cloudNativePg: { mode: "existing" }, barmanCloud: { mode: "existing" } },
};
