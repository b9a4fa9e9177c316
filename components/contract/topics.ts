/** Where Debezium writes its heartbeats, for a prefix of the topics of captured changes. */
export const heartbeatTopic = (prefix: string): string => `__debezium-heartbeat.${prefix}`;
