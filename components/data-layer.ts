import * as pulumi from "@pulumi/pulumi";
import { resolveArgs, type DataLayerCreateArgs } from "./create-args.ts";
import { inheritsProvider, namesProvider } from "./ownership/provider.ts";
import { throwWithoutStack } from "./preflight/explained.ts";
import { prepareDataLayer, type DataLayerArgs } from "./prepare.ts";
import { clientsOf } from "./settings/clients.ts";
import { monitoringInUse, storeInUse } from "./settings/index.ts";
import { usesSearch } from "./settings/search.ts";
import { kafkaStore, postgresqlStore } from "./chosen-stores.ts";
import { ClientSecrets, isReconciledPrimary, storesToReconcile } from "./clients.ts";
import { openClusterApi } from "./cluster/api.ts";
import type { Connection } from "./contract/connection.ts";
import { log, Refusal } from "./contract/messages.ts";
import { captureUser, readerRoles, searchUser } from "./contract/names.ts";
import type { CaptureStore, KafkaStore, PostgresqlStore, RedisStore, SearchStore } from "./contract/stores.ts";
import { Debezium } from "./debezium/debezium.ts";
import { skipWaitForKafka } from "./kafka/strimzi/lost-pods.ts";
import { kafkaTrial } from "./kafka/trial.ts";
import { exposeWithDomain } from "./kubernetes/dns-domain.ts";
import { podAccounts } from "./kubernetes/pod-settings.ts";
import { ServerTrial } from "./kubernetes/trial.ts";
import { VolumeClaims } from "./kubernetes/volume-claims.ts";
import { Monitoring } from "./monitoring/monitoring.ts";
import { Namespaces, namespacesOf, operatorNamespacesOf } from "./namespaces.ts";
import { flows } from "./network/flows.ts";
import { Network } from "./network/network.ts";
import { Operators } from "./operators/operators.ts";
import { OwnershipMark } from "./ownership/mark.ts";
import { Ownership } from "./ownership/ownership.ts";
import { placementRules } from "./placement/rules.ts";
import { PostgresqlReconcile } from "./postgresql/reconcile/reconcile.ts";
import { postgresqlTrial } from "./postgresql/trial.ts";
import { PlanCheck } from "./preflight/plan-check.ts";
import { Redis } from "./redis/redis.ts";
import { redisTrial } from "./redis/trial.ts";
import { Search } from "./search/search.ts";
import { SharedConfig } from "./shared-config.ts";
import { TypesenseKeys } from "./typesense/keys/keys.ts";
import { Typesense } from "./typesense/typesense.ts";
import { courseOfUpdate } from "./update/course.ts";

/** The engines that have a layer. With Pulumi's Automation API, one process runs several programs. */
const engines = new WeakSet<object>();

function refuseSecondLayer(): void {
  const engine = pulumi.runtime.getMonitor() ?? {};
  if (engines.has(engine)) {
    throw new Refusal(
      "A stack can have one DataLayer, whose resources have fixed names: give each cluster a stack of its own.",
    );
  }
  engines.add(engine);
}

/** BANA's data layer in one cluster. Nothing of it is registered before it fits the cluster and the declared nodes. */
export class DataLayer extends pulumi.ComponentResource {
  readonly postgresql: PostgresqlStore;
  readonly kafka: KafkaStore;
  readonly redis: RedisStore;
  readonly typesense: SearchStore;
  readonly debezium: CaptureStore;
  readonly connections: readonly Connection[];

  /**
   * Validates the settings, checks the cluster, and creates the layer: see docs/package.md.
   * @throws RunError if a setting is invalid, the cluster does not answer, or `opts` has a Kubernetes provider
   */
  static async create(
    name: string,
    args: DataLayerCreateArgs = {},
    opts?: pulumi.ComponentResourceOptions,
  ): Promise<DataLayer> {
    if (namesProvider(opts) || (inheritsProvider(opts) && args.kubeconfig === undefined)) {
      throw new Refusal(
        "DataLayer.create cannot use the Kubernetes provider of its options or its parent: its checks need the cluster's " +
          'credentials. Pass that provider\'s kubeconfig as the argument "kubeconfig", and no Kubernetes provider in the options.',
      );
    }
    const { settings, kubeconfig, dependsOn } = await resolveArgs(args).catch(throwWithoutStack);
    const prepared = await prepareDataLayer(settings, kubeconfig);
    return new DataLayer(name, prepared, pulumi.mergeOptions(opts, { dependsOn }));
  }

  constructor(name: string, args: DataLayerArgs, opts?: pulumi.ComponentResourceOptions) {
    refuseSecondLayer();
    const { found, settings, context, observed = {} } = args;
    const api =
      args.cluster ?? openClusterApi({ context: new Promise((known) => pulumi.output(context).apply(known)) });
    const ownership = new Ownership({ found, takeOver: settings.cluster.takeOver, api });
    const planCheck = new PlanCheck();
    const checked = { dependsOn: planCheck.passed, transformations: [planCheck.note, ...ownership.rules] };
    super("bana:data:DataLayer", name, {}, pulumi.mergeOptions(opts, checked));
    if (namesProvider(opts) || inheritsProvider(opts)) {
      void log.warn(
        "DataLayer ignores the Kubernetes provider of its options or its parent. " +
          `It uses its own, for context "${settings.cluster.context}".`,
      );
    }
    const { images, nodePools: pools } = settings;
    const { protect, storageClass } = settings.cluster;
    const pool = pools.stateful;
    const image = (reference: string) => (images.registry ? `${images.registry}/${reference}` : reference);

    const { provider, state } = ownership.connect(this, args);
    // If preflight fails, the ownership check never settles: chain both, so that dependents reject.
    const allowed = planCheck.passed.then(() => ownership.checked);
    const transformations = courseOfUpdate(settings, api, observed);
    const own = {
      parent: this,
      providers: [provider],
      transformations: [placementRules(args.placement), skipWaitForKafka(args.lostKafkaPods), ...transformations],
    };

    // What a component waits for holds for its children: see "The course of an update" in docs/architecture.md.
    const names = namespacesOf(settings);
    const made = settings.cluster.givenNamespaces ? operatorNamespacesOf(settings) : names;
    const namespaces = new Namespaces("namespaces", { names: made, protect }, { ...own, dependsOn: allowed });
    const reconciled = storesToReconcile(settings, args.reconcilers);
    const network = new Network(
      "network",
      { namespaces: names, flows: flows(settings, reconciled), dns: settings.cluster.dns },
      { ...own, dependsOn: [namespaces] },
    );
    const accounts = podAccounts(settings.pods, { ...own, dependsOn: [namespaces] });
    // No pod starts before the network policies, or without its account.
    const afterNetwork = { ...own, dependsOn: [namespaces, ...network.policies, ...accounts] };
    const operators = new Operators("operators", { manifests: args.manifests, settings, image, api }, afterNetwork);
    const trials = [postgresqlTrial(settings, observed), redisTrial(settings), kafkaTrial(settings)]
      .filter((trial) => trial !== undefined)
      .map((trial) => new ServerTrial({ ...trial, image: image(trial.image) }, pools.default, api, afterNetwork));
    const afterTrials = { ...own, dependsOn: [...afterNetwork.dependsOn, ...trials] };

    const volumeClaims = new VolumeClaims({ storageClass, protect, api });
    const monitoring = monitoringInUse(settings.monitoring);
    const exporters = monitoring && { ...monitoring, pool: pools.default };
    const exporter = (reference: string) => exporters && { exporter: { settings: exporters, image: image(reference) } };
    const chosen = { settings, api, image, volumeClaims, exporters, network, operators, observed };
    const live = { clusters: args.postgresqlClusters, primary: args.postgresqlPrimary };
    this.postgresql = postgresqlStore(chosen, live, afterTrials);
    this.kafka = kafkaStore(chosen, afterTrials);
    const objectStore = storeInUse(settings.objectStore);
    const backups = objectStore && {
      objectStore,
      rcloneImage: image(images.rclone),
      checked: this.postgresql.objectStoreChecked,
    };
    const redis = new Redis(
      "nx-redis",
      {
        settings: settings.redis,
        image: image(images.redis),
        pools,
        volumeClaims,
        ...(backups && { backups }),
        ...exporter(images.redisExporter),
        ...(reconciled.includes("redis") && { clients: clientsOf(settings.clients, "redis") }),
      },
      afterTrials,
    );
    this.redis = redis;
    this.debezium = new Debezium(
      "nx-debezium",
      {
        api,
        settings: settings.debezium,
        image: image(images.debezium),
        pools,
        postgresql: this.postgresql,
        postgresqlImage: image(images.postgresql),
        kafka: this.kafka,
        kafkaUser: this.kafka.user(captureUser),
        isUrgent: usesSearch(settings),
      },
      afterTrials,
    );
    this.typesense = new Typesense(
      "nx-typesense",
      {
        settings: settings.typesense,
        image: image(images.typesense),
        pool,
        volumeClaims,
        ...(backups && { backups }),
        ...exporter(images.typesenseExporter),
      },
      afterTrials,
    );
    const search = usesSearch(settings)
      ? [
          new Search(
            "nx-search",
            {
              settings: settings.search,
              images: { node: image(images.node), postgresql: image(images.postgresql) },
              pool: pools.default,
              postgresql: this.postgresql,
              kafka: this.kafka,
              kafkaUser: this.kafka.user(searchUser),
              typesense: this.typesense,
              capture: this.debezium,
              topicPrefix: settings.debezium.topicPrefix,
            },
            afterTrials,
          ),
        ]
      : [];

    const roles =
      reconciled.includes("postgresql") &&
      new PostgresqlReconcile(
        {
          api,
          settings: settings.postgresql,
          clients: clientsOf(settings.clients, "postgresql"),
          postgresql: this.postgresql,
          ownRoles: [readerRoles.capture, ...search.map(() => readerRoles.search)],
          image: image(images.postgresql),
          pool: pools.default,
          isRunning: isReconciledPrimary(observed, settings),
          readers: [this.debezium, ...search],
        },
        afterTrials,
      );
    const keys =
      reconciled.includes("typesense") &&
      new TypesenseKeys(
        {
          clients: clientsOf(settings.clients, "typesense"),
          typesense: this.typesense,
          image: image(images.node),
          pool: pools.default,
        },
        afterTrials,
      );
    if (Object.keys(settings.clients).length > 0) {
      const logins = { postgresql: roles, redis, typesense: keys };
      const published = args.publishedClients ?? [];
      new ClientSecrets("clients", { clients: settings.clients, layer: this, logins, published }, afterTrials);
    }

    const stores = [this.postgresql, this.redis, this.kafka, this.typesense];
    if (monitoring) {
      new Monitoring(
        "monitoring",
        { settings, monitoring, stores: [...stores, this.debezium, ...search] },
        { ...own, dependsOn: [namespaces] },
      );
    }

    const variables = stores.map(({ sharedVariables }) => sharedVariables);
    new SharedConfig("shared-config", { stores: variables }, { ...own, dependsOn: [namespaces] });
    const { beforeMark, lastSteps } = ownership;
    new OwnershipMark("data-layer-mark", { state, lastSteps }, { ...own, dependsOn: [namespaces, ...beforeMark] });
    const exposed = [...stores, this.debezium];
    for (const store of exposed) exposeWithDomain(store, settings.cluster.domain);
    this.connections = exposed.flatMap((store) => store.connections);
    this.registerOutputs();
    planCheck.run(args.cluster, settings);
  }
}
