import type * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import path from "node:path";
import { hostAndPort, type Address } from "../../../contract/address.ts";
import { psql } from "../../../contract/psql.ts";
import { checksum, readFiles } from "../../../kubernetes/config-files.ts";
import { exporter, type ExporterSettings } from "../../../kubernetes/exporter.ts";
import { initJob } from "../../../kubernetes/init-job.ts";
import { configMap } from "../../../kubernetes/objects.ts";
import { configFiles, type EnvironmentValue } from "../../../kubernetes/pod.ts";
import type { RoleSecret } from "../../../passwords/role-secret.ts";
import { database } from "../../names.ts";
import { metricsInit, pgbouncerExporter, postgresqlExporter } from "./endpoints.ts";

const job = "nx-postgresql-metrics-init";
const queriesName = "nx-postgresql-metrics";
const scripts = "/scripts";

export interface PostgresqlExportersArgs {
  readonly settings: ExporterSettings;
  readonly images: { readonly postgresql: string; readonly pgbouncer: string; readonly client: string };
  readonly primary: Address;
  readonly pooled: Address;
  readonly superuser: RoleSecret;
  /** The exporters' login, which the pooler knows too. */
  readonly login: RoleSecret;
  /** Created when the primary accepts connections. */
  readonly primaryReady: pulumi.Resource;
  /** Created when the pooler answers: its exporter ends if it does not. */
  readonly pooler: pulumi.Resource;
}

const login = (secret: RoleSecret, user: string, password: string): Readonly<Record<string, EnvironmentValue>> => ({
  [user]: { secret: secret.secretName, key: "username" },
  [password]: { secret: secret.secretName, key: "password" },
});

/** Exporters of the primary's and the pooler's metrics, and their role. */
export class PostgresqlExporters extends pulumi.ComponentResource {
  constructor(name: string, args: PostgresqlExportersArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:PostgresqlExporters", name, {}, opts);
    const { settings, images, primary, pooled } = args;
    const own = { parent: this };
    const ready = this.#role(args);
    const checksums = { login: args.login.checksum };
    const queries = readFiles(path.join(import.meta.dirname, "../.."), ["metrics.yaml"]);
    const config = configMap(queriesName, postgresqlExporter, queries, own);
    exporter(
      "nx-postgresql-exporter",
      {
        endpoint: postgresqlExporter,
        settings,
        image: images.postgresql,
        checksums: { ...checksums, files: checksum(queries) },
        volumes: { "/queries": configFiles(queriesName) },
        args: [
          "--extend.query-path=/queries/metrics.yaml",
          // They would add some thirty series for each of the application's tables.
          ...["--no-collector.stat_user_tables", "--no-collector.statio_user_tables"],
        ],
        env: {
          ...login(args.login, "DATA_SOURCE_USER", "DATA_SOURCE_PASS"),
          DATA_SOURCE_URI: `${hostAndPort(primary)}/${database}?sslmode=disable&search_path=pg_catalog`,
        },
      },
      { ...own, dependsOn: [ready, config] },
    );
    exporter(
      "nx-pgbouncer-exporter",
      {
        endpoint: pgbouncerExporter,
        settings,
        image: images.pgbouncer,
        checksums,
        env: {
          ...login(args.login, "LOGIN", "PASSWORD"),
          // Kubernetes expands the names.
          PGBOUNCER_EXPORTER_CONNECTION_STRING: `postgres://$(LOGIN):$(PASSWORD)@${hostAndPort(pooled)}/pgbouncer?sslmode=disable`,
        },
      },
      { ...own, dependsOn: args.pooler },
    );
    this.registerOutputs();
  }

  /** A Job and no part of the primary's start, which would restart it when monitoring is switched on. */
  #role({
    settings,
    images,
    primary,
    superuser,
    login: exporters,
    primaryReady,
  }: PostgresqlExportersArgs): k8s.batch.v1.Job {
    const own = { parent: this };
    const { namespace } = metricsInit;
    const files = readFiles(import.meta.dirname, ["role.sql"]);
    const config = configMap(job, { namespace }, files, own);
    const pod = {
      labels: metricsInit.pods,
      checksums: { files: checksum(files), login: exporters.checksum },
      pool: settings.pool,
      uid: 70,
      gracePeriod: 5,
      volumes: { scripts: configFiles(job) },
      initContainers: [],
      container: {
        name: "metrics-init",
        image: images.client,
        command: [...psql, "--set=ON_ERROR_STOP=1", `--file=${scripts}/role.sql`],
        env: {
          PGHOST: primary.host,
          PGPORT: String(primary.port),
          PGDATABASE: "postgres",
          PGCONNECT_TIMEOUT: "5",
          ...login(superuser, "PGUSER", "PGPASSWORD"),
          ...login(exporters, "METRICS_USER", "METRICS_PASSWORD"),
        },
        mounts: { scripts },
        resources: settings.resources,
      },
    };
    return initJob(job, { namespace, pod }, { ...own, dependsOn: [config, primaryReady, exporters] });
  }
}
