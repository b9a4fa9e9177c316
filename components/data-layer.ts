import * as pulumi from "@pulumi/pulumi";
import { resolveArgs, type DataLayerCreateArgs } from "./create-args.ts";
import { inheritsProvider, namesProvider } from "./ownership/provider.ts";
import { throwWithoutStack } from "./preflight/explained.ts";
import { prepareDataLayer, type DataLayerArgs } from "./prepare.ts";
import { monitoringInUse } from "./settings/index.ts";
import { usesSearch } from "./settings/search.ts";
import { LayerChecks } from "./checks.ts";
import { kafkaStore, postgresqlStore } from "./chosen-stores.ts";
import { createClients, storesToReconcile } from "./layer/clients.ts";
import type { Connection } from "./contract/connection.ts";
import { Refusal } from "./contract/messages.ts";
import type { CaptureStore, KafkaStore, PostgresqlStore, RedisStore, SearchStore } from "./contract/stores.ts";
import { Debezium } from "./stores/debezium/debezium.ts";
import { exposeWithDomain } from "./kubernetes/objects/dns-domain.ts";
import { podAccounts } from "./kubernetes/objects/pod-settings.ts";
import { Monitoring } from "./layer/monitoring/monitoring.ts";
import { Namespaces, namespacesOf } from "./layer/namespaces.ts";
import { Network } from "./layer/network/network.ts";
import { Operators } from "./layer/operators/operators.ts";
import { Redis } from "./stores/redis/redis.ts";
import { Search } from "./stores/search/search.ts";
import { SharedConfig } from "./layer/shared-config.ts";
import { storeContext } from "./stores/common/context.ts";
import { certificates } from "./layer/tls/tls.ts";
import { serverTrials } from "./layer/trials.ts";
import { Typesense } from "./stores/typesense/typesense.ts";

/** BANA's data layer in one cluster. None of its objects is registered before it fits the cluster and the declared nodes. */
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

  /** What a part waits for holds for its children: see "The course of an update" in docs/architecture.md. */
  constructor(name: string, args: DataLayerArgs, opts?: pulumi.ComponentResourceOptions) {
    const checks = new LayerChecks(args, opts);
    super("bana:data:DataLayer", name, {}, checks.options);
    const { after, run: runChecks } = checks.connect(this);
    const { settings, manifests, observed = {}, publishedClients: published = [] } = args;
    const reconciled = storesToReconcile(settings, args.reconcilers);

    const namespaces = new Namespaces("namespaces", settings, after());
    const tls = certificates({ ...args.tls, settings, api: checks.api }, after(namespaces));
    const context = storeContext({ settings, api: checks.api, observed, reconciled, tls });
    const network = new Network("network", { ...context, namespaces: namespacesOf(settings) }, after(namespaces));
    // No pod starts before the network policies, or without its account.
    const base = [namespaces, ...network.policies, ...podAccounts(settings.pods, after(namespaces))];
    const operators = new Operators("operators", { ...context, manifests }, after(...base));
    const afterTrials = after(...base, ...(tls ? [tls] : []), ...serverTrials(context, after(...base)));

    this.postgresql = postgresqlStore({ ...context, network, operators }, args, afterTrials);
    this.kafka = kafkaStore({ ...context, network, operators }, afterTrials);
    const { objectStoreChecked } = this.postgresql;
    const redis = new Redis("nx-redis", { ...context, objectStoreChecked }, afterTrials);
    this.redis = redis;
    this.typesense = new Typesense("nx-typesense", { ...context, objectStoreChecked }, afterTrials);
    const stores = { postgresql: this.postgresql, redis, kafka: this.kafka, typesense: this.typesense };
    const layer = { ...context, ...stores };
    const servers = Object.values(stores);
    const serversAtMode = tls?.record(servers, after(...servers)) ?? [];

    const debezium = new Debezium("nx-debezium", layer, afterTrials);
    this.debezium = debezium;
    const search = usesSearch(settings) ? [new Search("nx-search", { ...layer, debezium }, afterTrials)] : [];
    createClients({ ...layer, readers: [debezium, ...search], published, serversAtMode }, afterTrials);

    const exposed = [...servers, debezium];
    const monitoring = monitoringInUse(settings.monitoring);
    if (monitoring)
      new Monitoring("monitoring", { settings, monitoring, tls, stores: [...exposed, ...search] }, after(namespaces));
    new SharedConfig("shared-config", { stores, tls, serversAtMode }, after(namespaces));
    for (const store of exposed) exposeWithDomain(store, settings.cluster.domain);
    this.connections = exposed.flatMap((store) => store.connections);
    runChecks(namespaces);
    this.registerOutputs();
  }
}
