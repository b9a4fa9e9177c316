/**
 * The workloads that bring logins and defaults inside a store to what the settings declare. Each has a ConfigMap of its name. They
 * stay when nothing is declared any more, because they also revoke, and a restore can bring back what they have revoked.
 */
export const reconcilers = {
  postgresql: { name: "nx-postgresql-reconcile", namespace: "nx-persistent" },
  redis: { name: "nx-redis-logins", namespace: "nx-broker" },
  typesense: { name: "nx-typesense-keys", namespace: "nx-search" },
} as const;

export type ReconciledStore = keyof typeof reconcilers;
