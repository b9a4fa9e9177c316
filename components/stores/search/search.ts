import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import path from "node:path";
import { searchConnections } from "../../settings/search.ts";
import { readerRoles, searchUser } from "../../contract/names.ts";
import type { KafkaStore, PostgresqlStore, SearchStore } from "../../contract/stores.ts";
import { checksum, readFiles } from "../../kubernetes/objects/config-files.ts";
import { configMap, disruptionBudget, metadataOf, opaqueSecret } from "../../kubernetes/objects/objects.ts";
import { restrictedPod } from "../../kubernetes/objects/pod.ts";
import { RoleSecret } from "../common/passwords/role-secret.ts";
import type { StoreContext } from "../common/context.ts";
import { sqlJob } from "../common/sql-job.ts";
import { tlsFiles } from "../../contract/tls.ts";
import { searchInit, searchWorkers } from "./endpoint.ts";
import { databaseSecret, declarationsOf, job, programFiles, readable, workerPod, workers } from "./pods.ts";
import { programFile, workerProgram } from "./program.ts";
import type { Config } from "./worker/config.ts";

export interface SearchArgs extends StoreContext {
  readonly postgresql: PostgresqlStore;
  readonly kafka: KafkaStore;
  readonly typesense: SearchStore;
  /** Created when the tables are captured: a collection that was loaded earlier would miss changes. */
  readonly debezium: pulumi.Resource;
}

function configOf({ settings, postgresql, kafka, typesense }: SearchArgs): Config {
  const { topicPrefix } = settings.debezium;
  const { primary, database, logName } = postgresql;
  return {
    collections: declarationsOf(settings.search),
    comparisonHour: settings.search.comparisonHour,
    postgresql: { host: primary.host, port: primary.port, database, logName, connections: searchConnections.reading },
    kafka: {
      brokers: (kafka.tlsBootstrapServers ?? kafka.bootstrapServers).split(","),
      ...(kafka.tlsBootstrapServers && { usesTls: true }),
      mechanism: kafka.saslMechanism,
      topicPrefix,
    },
    typesense: { nodes: typesense.nodes, memoryLimit: typesense.memoryLimit },
    metricsPort: searchWorkers.ports.metrics,
  };
}

/** Two workers, of which one at a time keeps the declared collections of Typesense equal to their tables and views. */
export class Search extends pulumi.ComponentResource {
  constructor(name: string, args: SearchArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:Search", name, {}, opts);
    const { settings, image, pools, kafka, typesense } = args;
    const kafkaUser = kafka.user(searchUser);
    const own = { parent: this };
    const config = configOf(args);
    const { role, prepared } = this.#prepareDatabase(args, config);
    const login = opaqueSecret(
      databaseSecret,
      searchWorkers,
      { username: role.username, password: role.password },
      // A worker that restarts before the Job has run needs the former password.
      { ...own, dependsOn: prepared },
    );

    const { compressed, digest } = workerProgram();
    const start = readFiles(import.meta.dirname, ["start.mjs"]);
    const binaryData = { [programFile]: compressed.toString("base64") };
    const program = new k8s.core.v1.ConfigMap(
      programFiles,
      { metadata: metadataOf(programFiles, searchWorkers), data: start, binaryData },
      own,
    );
    const declared = { "config.json": `${JSON.stringify(config, undefined, 2)}\n` };
    const files = configMap(workers, searchWorkers, declared, own);

    const checksums = {
      files: checksum({ ...start, ...declared, digest }),
      "search-user": role.checksum,
      "kafka-user": kafkaUser.checksum,
      "api-key": typesense.apiKey.checksum,
    };
    const pod = workerPod({
      settings: settings.search,
      image: image("node"),
      pool: pools.default,
      kafkaSecret: kafkaUser.secretName,
      typesense,
      checksums,
    });
    // From `offered` on, so that the step to `required` cuts off only Typesense.
    const tls = args.tls && { env: { NODE_EXTRA_CA_CERTS: tlsFiles.ca, PGSSLMODE: "verify-full" } };
    const metadata = metadataOf(workers, searchWorkers);
    new k8s.apps.v1.Deployment(
      workers,
      {
        metadata,
        spec: {
          replicas: 2,
          selector: { matchLabels: searchWorkers.pods },
          // Stops all workers at once: one with the former declaration could take over from one with the new, and build it again.
          // Recreate would wait for a pod on a lost node, and start none.
          strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: 0, maxUnavailable: "100%" } },
          template: restrictedPod({ ...pod, tls }),
        },
      },
      { ...own, dependsOn: [program, files, login, prepared, kafka.usersReady, typesense] },
    );
    disruptionBudget(metadata, searchWorkers, own);
    this.registerOutputs();
  }

  #prepareDatabase(args: SearchArgs, { collections }: Config) {
    const own = { parent: this };
    const { namespace } = searchInit;
    const { primary, database } = args.postgresql;
    const passwordVersion = args.settings.search.passwordVersion.search_user;
    const role = new RoleSecret(
      "nx-postgresql-search-secret",
      { namespace, role: readerRoles.search, ...primary, database, passwordVersion },
      own,
    );
    const files = readFiles(path.join(import.meta.dirname, "database"), [
      "search.sql",
      "describe.sql",
      "functions.sql",
      "reading.sql",
      "rights.sql",
    ]);
    const prepared = sqlJob(
      job,
      args,
      {
        endpoint: searchInit,
        container: "search-init",
        files,
        secrets: { search: role.secretName },
        env: { READABLE: JSON.stringify(readable(collections)), CONNECTIONS: String(searchConnections.all) },
        checksums: { "search-user": role.checksum },
      },
      // The Job sets the workers' new password, so it first waits for everything that their new pods wait for.
      { ...own, dependsOn: [args.debezium, args.kafka.usersReady, args.typesense, role] },
    );
    return { role, prepared };
  }
}
