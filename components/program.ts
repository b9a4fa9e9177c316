/** The stack's program: that of template/index.ts, with more outputs. */
import * as pulumi from "@pulumi/pulumi";
import { postgresqlUri as uriOf } from "./contract/credential.ts";
import { DataLayer } from "./data-layer.ts";
import { prepareDataLayer, readSettings } from "./prepare.ts";

/** Makes the layer. Resolves with the stack's outputs. */
export async function program() {
  const settings = readSettings(pulumi.getProject(), pulumi.runtime.allConfig());
  const layer = new DataLayer("bana", await prepareDataLayer(settings));
  const { postgresql, kafka, redis, typesense, debezium } = layer;
  const { pooled, primary, replica, database, app, superuser } = postgresql;
  return {
    /** How to connect to each store: see `Connection` in components/contract/connection.ts. */
    stores: layer.connections,

    postgresqlHost: pooled.host,
    postgresqlPort: pooled.port,
    postgresqlReplicaHost: replica.host,
    postgresqlAppSecret: app.secretName,
    postgresqlSuperuserSecret: superuser.secretName,

    /** Connection strings; Pulumi secrets. */
    postgresqlUri: uriOf(app, pooled, database),
    postgresqlSuperuserUri: uriOf(superuser, primary, database),

    kafkaBrokers: kafka.bootstrapServers,
    kafkaUserSecret: kafka.application.secretName,

    /** Seed addresses of the Redis Cluster. */
    redisNodes: redis.nodes,
    redisSecret: redis.credential.secretName,

    typesenseHost: typesense.address.host,
    typesensePort: typesense.address.port,
    typesenseSecret: typesense.apiKey.secretName,

    /** The connector in Kafka Connect's REST API. */
    debeziumUrl: debezium.connectorUrl,
  };
}
