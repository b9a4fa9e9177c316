import type { Case, Values } from "../case.ts";

const down = (namespace: string, name: string, how: string, values: Values, fires = true): Case => ({
  alert: "BanaOperatorDown",
  stack: "production",
  when: `${name} ${how}`,
  fires,
  series: { [`kube_deployment_status_replicas_available{namespace="${namespace}", deployment="${name}"}`]: values },
});

export const operatorCases: readonly Case[] = [
  down("nx-persistent", "nx-postgresql-watchdog", "has no ready pod", [2, 0]),
  down("cnpg-system", "cnpg-controller-manager", "has no ready pod", [2, 0]),
  down("cnpg-system", "barman-cloud", "was deleted", [2, "gone"]),
  down("cnpg-system", "barman-cloud", "has one pod left", [2, 1], false),
  down("strimzi", "strimzi-cluster-operator", "belongs to another team", [1, 0], false),
];
