import * as pulumi from "@pulumi/pulumi";
import { resolveArgs, type DataLayerCreateArgs } from "./create-args.ts";
import { inheritsProvider, namesProvider } from "./ownership/provider.ts";
import { throwWithoutStack } from "./preflight/explained.ts";
import { prepareDataLayer, type DataLayerArgs } from "./prepare.ts";
import { monitoringInUse } from "./settings/index.ts";
import { usesSearch } from "./settings/search.ts";
import { LayerChecks, type After } from "./checks.ts";
import { kafkaStore, postgresqlStore } from "./chosen-stores.ts";
import { createClients, storesToReconcile } from "./layer/clients.ts";
import type { Connection } from "./contract/connection.ts";
import { Refusal } from "./contract/messages.ts";
import type { CaptureStore, KafkaStore, PostgresqlStore, RedisStore, SearchStore } from "./contract/stores.ts";
import { Debezium } from "./stores/debezium/debezium.ts";
import type { ClusterApi } from "./kubernetes/client/api.ts";
import { exposeWithDomain } from "./kubernetes/objects/dns-domain.ts";
import { podAccounts } from "./kubernetes/objects/pod-settings.ts";
import { Monitoring } from "./layer/monitoring/monitoring.ts";
import { Namespaces, namespacesOf } from "./layer/namespaces.ts";
import { EnforcementGate } from "./layer/network/enforcement-gate.ts";
import { Network } from "./layer/network/network.ts";
import { Operators } from "./layer/operators/operators.ts";
import { markRotation, recordRotation } from "./layer/rotation.ts";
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

  /**
   * Declares the parts in the stages in which an update applies them: see "The course of an update" in docs/architecture.md. Nothing is
   * applied before the checks have passed. They compare the declared objects with the cluster, so they start last.
   */
  constructor(name: string, args: DataLayerArgs, opts?: pulumi.ComponentResourceOptions) {
    const checks = new LayerChecks(args, opts);
    super("bana:data:DataLayer", name, {}, checks.options);
    const { provider, state } = checks.createProvider(this);
    const after = checks.partOptions(this, provider);

    const foundation = declareFoundation(args, checks.api, after);
    const servers = declareServers(args, foundation, after);
    const readers = declareReaders(foundation, servers);
    this.connections = declareAccess(args, { foundation, servers, readers }, after);

    checks.start(state, foundation.namespaces, after);
    this.postgresql = servers.stores.postgresql;
    this.kafka = servers.stores.kafka;
    this.redis = servers.stores.redis;
    this.typesense = servers.stores.typesense;
    this.debezium = readers.debezium;
    this.registerOutputs();
  }
}

interface Stages {
  readonly foundation: ReturnType<typeof declareFoundation>;
  readonly servers: ReturnType<typeof declareServers>;
  readonly readers: ReturnType<typeof declareReaders>;
}

/** Stage 1: what must exist before a store's pod starts, and the tests of the network and of changed parameters. */
function declareFoundation(args: DataLayerArgs, api: ClusterApi, after: After) {
  const { settings, manifests, observed = {}, hasStores = false } = args;
  const reconciled = storesToReconcile(settings, args.reconcilers);
  const namespaces = new Namespaces("namespaces", settings, after());
  const tls = certificates({ ...args.tls, settings, api }, after(namespaces));
  const context = storeContext({ settings, api, observed, reconciled, tls });
  const network = new Network("network", { ...context, namespaces: namespacesOf(settings) }, after(namespaces));
  // No pod starts before the network policies, or without its account.
  const base = [namespaces, ...network.policies, ...podAccounts(settings.pods, after(namespaces))];
  const operators = new Operators("operators", { ...context, manifests }, after(...base));
  const tests = [
    new EnforcementGate("network-test", { ...context, hasStores }, after(...base)),
    ...serverTrials(context, after(...base)),
  ];
  const afterFoundation = after(...base, ...(tls ? [tls] : []), ...tests, ...markRotation(settings, after(namespaces)));
  return { namespaces, tls, context, network, operators, afterFoundation };
}

/** Stage 2: the four stores that hold the applications' data. */
function declareServers(args: DataLayerArgs, foundation: Stages["foundation"], after: After) {
  const { tls, context, network, operators, afterFoundation } = foundation;
  const postgresql = postgresqlStore({ ...context, network, operators }, args, afterFoundation);
  const kafka = kafkaStore({ ...context, network, operators }, afterFoundation);
  const { objectStoreChecked } = postgresql;
  const redis = new Redis("nx-redis", { ...context, objectStoreChecked }, afterFoundation);
  const typesense = new Typesense("nx-typesense", { ...context, objectStoreChecked }, afterFoundation);
  const stores = { postgresql, redis, kafka, typesense };
  // When `tls.mode` changes, applications get the new addresses only after these servers have taken the step.
  const serversAtMode = tls?.record(Object.values(stores), after(...Object.values(stores))) ?? [];
  return { stores, serversAtMode };
}

/** Stage 3: the workers that follow PostgreSQL's changes. Each of their objects waits for the servers that it uses. */
function declareReaders({ context, afterFoundation }: Stages["foundation"], { stores }: Stages["servers"]) {
  const layer = { ...context, ...stores };
  const debezium = new Debezium("nx-debezium", layer, afterFoundation);
  const search = usesSearch(context.settings) ? [new Search("nx-search", { ...layer, debezium }, afterFoundation)] : [];
  return { debezium, search };
}

/** Stage 4: what applications and Prometheus need to reach the stores. It returns the stores' connections. */
function declareAccess(args: DataLayerArgs, { foundation, servers, readers }: Stages, after: After): Connection[] {
  const { settings, publishedClients: published = [] } = args;
  const { namespaces, tls, context, afterFoundation } = foundation;
  const { stores, serversAtMode } = servers;
  const { debezium, search } = readers;
  const clients = createClients(
    { ...context, ...stores, readers: [debezium, ...search], published, serversAtMode },
    afterFoundation,
  );
  const exposed = [...Object.values(stores), debezium];
  const monitoring = monitoringInUse(settings.monitoring);
  if (monitoring)
    new Monitoring("monitoring", { settings, monitoring, tls, stores: [...exposed, ...search] }, after(namespaces));
  const shared = new SharedConfig(
    "shared-config",
    { stores, tls, serversAtMode, logins: clients.shared },
    after(namespaces),
  );
  recordRotation(settings, after(shared, ...clients.parts, ...Object.values(stores)));
  for (const store of exposed) exposeWithDomain(store, settings.cluster.domain);
  return exposed.flatMap((store) => store.connections);
}
