/** Every alert. Configurations name those that are off, so names stay. */
export const alertNames = [
  "BanaPostgresqlDown",
  "BanaPostgresqlReplicaMissing",
  "BanaPostgresqlKeepsWal",
  "BanaPostgresqlConnectionsUsed",
  "BanaPostgresqlClientsWait",
  "BanaPostgresqlArchiveFails",
  "BanaCaptureStopped",
  "BanaRedisSlotsUnserved",
  "BanaRedisMemoryUsed",
  "BanaRedisRefusesWrites",
  "BanaRedisReplicaMissing",
  "BanaKafkaPartitionsOffline",
  "BanaKafkaRefusesWrites",
  "BanaKafkaWithoutMajority",
  "BanaKafkaConsumerLag",
  "BanaTypesenseDown",
  "BanaSearchBehind",
  "BanaSearchIncomplete",
  "BanaBackupTooOld",
  "BanaVolumeFull",
  "BanaServerNotReady",
  "BanaJobFailed",
  "BanaCertificateExpires",
  "BanaMetricsMissing",
] as const;

export type AlertName = (typeof alertNames)[number];
