import * as pulumi from "@pulumi/pulumi";
import { withRegistry } from "../../../settings/images.ts";
import { backupStore } from "../../../settings/index.ts";
import { clusterImage } from "../../../settings/postgresql-images.ts";
import { firstVersion } from "../../../settings/rotation.ts";
import type { Connection } from "../../../contract/connection.ts";
import { serviceHost } from "../../../contract/names.ts";
import type { PostgresqlStore, SharedVariables } from "../../../contract/stores.ts";
import { configMap, opaqueSecret } from "../../../kubernetes/objects/objects.ts";
import { service } from "../../../kubernetes/objects/service.ts";
import { RoleSecret } from "../../common/passwords/role-secret.ts";
import { database, roles } from "../names.ts";
import { timezone } from "../parameters.ts";
import { metricsFile } from "../problems/rules.ts";
import { postgresqlTransport, type PostgresqlTransport } from "../transport.ts";
import type { StoreContext } from "../../common/context.ts";
import { scheduleDrill } from "./backup/archive/drill.ts";
import { checkRecovery } from "./backup/archive/recovery-check.ts";
import { Backups, type BackupsArgs } from "./backup/backups.ts";
import { clusterResource, databaseResource } from "./cluster-resource.ts";
import { metricQueries } from "./cluster.ts";
import { plannedClusters, type PlannedCluster } from "./clusters.ts";
import { connectionsOf } from "./connections.ts";
import { pooler, primaryOf, replicasOf } from "./endpoints.ts";
import { databaseInit } from "./init.ts";
import { upgradeStep } from "./update/major-upgrade.ts";
import { namespace, poolersOf, port, services } from "./names.ts";
import { poolerResource } from "./pooler-resource.ts";
import { scriptFiles, scriptsName } from "./scripts.ts";
import type { LiveClusters } from "./update/state.ts";
import { reload, verifierSecret } from "./verifier-secret.ts";
import { Watchdog } from "./watchdog/watchdog.ts";

export interface PostgresqlOnCloudNativePgArgs extends StoreContext, Pick<BackupsArgs, "allowStore"> {
  /** Created when the operator works. */
  readonly operatorReady: readonly pulumi.Resource[];
  /** The clusters that exist already. */
  readonly live: LiveClusters;
}

/**
 * PostgreSQL as a cluster of the operator CloudNativePG: a primary, and replicas of which one replaces it when it fails;
 * PgBouncer before the primary, in transaction and in session mode.
 */
export class PostgresqlOnCloudNativePg extends pulumi.ComponentResource implements PostgresqlStore {
  readonly database = database;
  readonly superuser: RoleSecret;
  readonly app: RoleSecret;
  readonly primary = { host: serviceHost(services.primary, namespace), port };
  readonly replica = { host: serviceHost(services.replica, namespace), port };
  readonly pooled = { host: serviceHost(services.pooled, namespace), port };
  /** The Job that ends when all roles can log in. */
  readonly primaryReady: pulumi.Resource;
  /** Name of the cluster: its replicas have copies of the slot, another cluster has none. */
  readonly captureRevision: string;
  /** Name of the cluster: a recovered one has a log of its own. */
  readonly logName: string;
  readonly objectStoreChecked: readonly pulumi.Resource[];
  readonly connections: readonly Connection[];
  readonly sharedVariables: SharedVariables;
  readonly transport: PostgresqlTransport;

  constructor(name: string, args: PostgresqlOnCloudNativePgArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:PostgresqlOnCloudNativePg", name, {}, opts);
    const own = { parent: this };
    const { pools } = args;
    const settings = args.settings.postgresql;
    const store = backupStore(args.settings);
    // It also has Python and psycopg2 for the watchdog.
    const sidecarImage = args.image("barmanCloudSidecar");
    const planned = plannedClusters(settings);
    this.transport = postgresqlTransport(args.tls);
    this.captureRevision = settings.active;
    this.logName = settings.active;

    const secretOf = (role: string, address: { host: string; port: number }, passwordVersion: number, secret: string) =>
      new RoleSecret(
        secret,
        { namespace, database, ...address, role, passwordVersion, labels: reload, type: "kubernetes.io/basic-auth" },
        own,
      );
    const version = settings.passwordVersion;
    this.superuser = secretOf(roles.superuser, this.primary, version.postgres, `${name}-superuser-secret`);
    const appVersion = firstVersion(args.settings, version.nx_seller_operator);
    this.app = secretOf(roles.app, this.pooled, appVersion, `${name}-app-secret`);
    const secrets = { superuser: `${name}-superuser-verifier`, app: `${name}-app-verifier` };
    const verifiers = [
      verifierSecret(secrets.superuser, this.superuser, own),
      verifierSecret(secrets.app, this.app, own),
    ];

    const scripts = configMap(scriptsName, { namespace }, scriptFiles(), own);
    const metrics = opaqueSecret(metricQueries.name, { namespace }, metricsFile(), own);
    const backups =
      store &&
      new Backups(
        "nx-postgresql-backups",
        {
          store,
          image: sidecarImage,
          allowStore: args.allowStore,
          api: args.api,
          settings: settings.backup,
          clusters: planned,
          pool: pools.default,
          key: this.superuser.password,
          protect: args.settings.cluster.protect,
          operatorReady: args.operatorReady,
        },
        own,
      );
    this.objectStoreChecked = backups?.checked ?? [];
    const first = [
      ...args.operatorReady,
      scripts,
      metrics,
      this.superuser,
      this.app,
      ...verifiers,
      ...(backups?.ready ?? []),
    ];
    const shared = { ...args, secrets, backups, scripts: scriptsName, transport: this.transport };
    const make = (plan: PlannedCluster, dependsOn: readonly pulumi.Resource[]) => {
      const { cluster, ready } = clusterResource(plan, shared, { ...own, dependsOn: [...dependsOn] });
      if (settings.backup.enabled && upgradeStep(plan, args.live) !== "restore")
        backups?.schedule(plan, { dependsOn: [ready] });
      const began = cluster.metadata.creationTimestamp;
      const check = {
        ...args,
        began,
        superuser: this.superuser.secretName,
        pool: pools.default,
        tls: this.transport.clientPod(),
      };
      const checked = backups
        ? checkRecovery(plan, { ...check, reader: backups.reader }, { ...own, dependsOn: [ready] })
        : [];
      return { plan, cluster, ready, checked };
    };
    const running = planned.filter(({ isStopped }) => !isStopped).map((plan) => make(plan, first));
    // Waits for no cluster: an update may be waiting for one whose primary hangs.
    const watchdog = new Watchdog(
      {
        cluster: settings.active,
        image: sidecarImage,
        pool: pools.default,
        hasLayerCa: !!args.tls,
        pauses: args.settings.pgbouncer.pauseDuringSwitchover,
      },
      own,
    );
    const declared = running.map(({ plan, cluster, ready }) => ({
      plan,
      database: databaseResource(plan, cluster, { ...own, dependsOn: [ready] }),
    }));

    const { active } = settings;
    const poolers = poolersOf(active);
    const activeCluster = running
      .filter(({ plan }) => plan.isActive)
      .flatMap(({ ready, checked }) => [ready, ...checked]);
    const poolerArgs = { ...args, transport: this.transport, login: this.app.secretName };
    const pooled = (["transaction", "session"] as const).map((mode) =>
      poolerResource(mode, poolerArgs, { ...own, dependsOn: [...activeCluster, scripts] }),
    );
    // A change of the active cluster leads applications to it when it and its poolers are ready.
    const moved = { ...own, dependsOn: [...activeCluster, ...pooled] };
    const moving = [
      service(services.primary, { endpoint: { ...primaryOf(active), ports: { postgresql: port } } }, moved),
      service(services.replica, { endpoint: { ...replicasOf(active), ports: { postgresql: port } } }, moved),
      service(services.pooled, { endpoint: { ...pooler(poolers.transaction), ports: { pgbouncer: port } } }, moved),
      service(services.pooledSessions, { endpoint: { ...pooler(poolers.session), ports: { pgbouncer: port } } }, moved),
    ];
    for (const plan of planned.filter(({ isStopped }) => isStopped)) {
      const { cluster, ready } = make(plan, [...first, ...moving]);
      databaseResource(plan, cluster, { ...own, dependsOn: [ready] });
    }
    if (backups) {
      const { storageClass } = args.settings.cluster;
      const image = withRegistry(args.settings.images, clusterImage(args.settings, active).image);
      const drill = { settings, image, pool: pools.stateful, storageClass };
      scheduleDrill({ ...drill, reader: backups.reader }, { ...own, dependsOn: moving });
    }

    const activeDatabase = declared.filter(({ plan }) => plan.isActive).map((each) => each.database);
    this.primaryReady = databaseInit(this, args, [...activeDatabase, ...moving]);
    watchdog.checkAfter(this.primaryReady, args);
    this.connections = connectionsOf(settings, this.app, this.transport.ca);
    this.sharedVariables = {
      plain: {
        APP_ENV_POSTGRES_HOST: this.pooled.host,
        APP_ENV_POSTGRES_PORT: String(port),
        APP_ENV_POSTGRES_DATABASE: database,
        APP_ENV_POSTGRES_SESSION_HOST: serviceHost(services.pooledSessions, namespace),
        APP_ENV_POSTGRES_SESSION_DATABASE: database,
        APP_ENV_POSTGRES_USERNAME: roles.app,
        TZ: timezone,
      },
      secret: { APP_ENV_POSTGRES_PASSWORD: this.app.password },
    };
    this.registerOutputs();
  }
}
