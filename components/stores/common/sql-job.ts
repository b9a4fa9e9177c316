import * as pulumi from "@pulumi/pulumi";
import type { Endpoint } from "../../contract/endpoint.ts";
import type { PostgresqlStore } from "../../contract/stores.ts";
import { checksum, readFiles, type Files } from "../../kubernetes/objects/config-files.ts";
import { initJob } from "../../kubernetes/objects/init-job.ts";
import { configMap } from "../../kubernetes/objects/objects.ts";
import { configFiles, secretFiles, type JobPodArgs } from "../../kubernetes/objects/pod.ts";
import type { StoreContext } from "./context.ts";

export interface SqlJobArgs {
  readonly endpoint: Endpoint;
  readonly container: string;
  /** Idempotent SQL. The first file runs, and may include the others. */
  readonly files: Files;
  /** Names of Secrets, by their folders in `$CREDENTIALS`. psql reads them itself, so that no argument list has a password. */
  readonly secrets: Readonly<Record<string, string>>;
  readonly env?: Readonly<Record<string, string>>;
  /** Of what else reruns the Job. */
  readonly checksums: JobPodArgs["checksums"];
}

export interface SqlContext extends Pick<StoreContext, "image" | "pools"> {
  readonly postgresql: Pick<PostgresqlStore, "primary" | "database" | "superuser" | "captureRevision" | "transport">;
}

export const unloggedSession = (): Files => readFiles(import.meta.dirname, ["unlogged.sql"]);

/** A Job that runs SQL as superuser in the application's database, and a ConfigMap of its name. */
export function sqlJob(
  name: string,
  { postgresql, image, pools }: SqlContext,
  args: SqlJobArgs,
  opts: pulumi.CustomResourceOptions & { readonly parent: pulumi.Resource },
): pulumi.Resource {
  const { namespace, pods } = args.endpoint;
  const files = {
    ...args.files,
    ...unloggedSession(),
    ...readFiles(import.meta.dirname, ["sql-job.sh", "blockers.sql", "locks.sql"]),
  };
  const scripts = configMap(name, { namespace }, files, { parent: opts.parent });
  const secrets = Object.entries({ superuser: postgresql.superuser.secretName, ...args.secrets });
  const pod: JobPodArgs = {
    labels: pods,
    // A promoted server may lack the slot, and a recovered database has the roles and passwords of its time.
    checksums: { files: checksum(files), "primary-server": postgresql.captureRevision, ...args.checksums },
    pool: pools.default,
    // `postgres` in the image.
    uid: 70,
    gracePeriod: 5,
    volumes: {
      scripts: configFiles(name),
      ...Object.fromEntries(secrets.map(([folder, secret]) => [folder, secretFiles(secret)])),
    },
    tls: postgresql.transport.clientPod(),
    initContainers: [],
    container: {
      name: args.container,
      image: image("postgresql"),
      command: ["sh", "/scripts/sql-job.sh", `--file=${Object.keys(files)[0]}`],
      env: {
        PGHOST: postgresql.primary.host,
        PGPORT: String(postgresql.primary.port),
        PGDATABASE: postgresql.database,
        CREDENTIALS: "/credentials",
        ...args.env,
      },
      mounts: {
        scripts: "/scripts",
        ...Object.fromEntries(secrets.map(([folder]) => [folder, `/credentials/${folder}`])),
      },
      resources: { requests: { cpu: "20m", memory: "32Mi" }, limits: { cpu: "500m", memory: "128Mi" } },
    },
  };
  return initJob(name, { namespace, pod }, pulumi.mergeOptions(opts, { dependsOn: [scripts] }));
}
