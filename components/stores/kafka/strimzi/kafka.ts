import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { tablePrefixes } from "../../../settings/table-topics.ts";
import { clientsOf } from "../../../settings/clients.ts";
import type { KafkaAccess, KafkaSettings } from "../../../settings/index.ts";
import { connectionTo, credentialFor, type Connection } from "../../../contract/connection.ts";
import { loginNamed } from "../../../contract/credential.ts";
import { commonLabels, serviceHost } from "../../../contract/names.ts";
import type { KafkaStore, SharedVariables } from "../../../contract/stores.ts";
import { checksum, readFiles } from "../../../kubernetes/objects/config-files.ts";
import { configMap } from "../../../kubernetes/objects/objects.ts";
import { keepsSize } from "../../../kubernetes/objects/volume-sizes.ts";
import { logVolumes, topicsWithSegments } from "../../../contract/retention.ts";
import { sharedVariables } from "../shared-variables.ts";
import { applicationUser, KafkaUser, mechanism, ownUsers, usersOf, type KafkaUserArgs } from "../user.ts";
import type { StoreContext } from "../../common/context.ts";
import { transportOf } from "../../../contract/tls.ts";
import type { Endpoint } from "../../../contract/endpoint.ts";
import { explainFailures, warnOfMetadataFailure } from "./conditions.ts";
import { refuseThreadJumps } from "./config.ts";
import { customResource, reconciled } from "./custom-resource.ts";
import { brokers, cluster, pools } from "./endpoints.ts";
import { kafkaCluster, metrics, rebalanceTemplate } from "./kafka-cluster.ts";
import { nodePools } from "./node-pools.ts";
import { offsetsTopic } from "../../../contract/topics.ts";
import { kafkaTopic, objectNameOf, refuseFewerPartitions, type Topic } from "./topics.ts";
import { KafkaUsers } from "./users-component.ts";
import { applicationAcls, captureAcls, clientAcls, readerAcls } from "./users.ts";

/** Name of the Service for clients, as that of the StatefulSet. */
const serviceName = "nx-kafka";

const { namespace } = brokers;

export interface StrimziKafkaArgs extends StoreContext {
  /** Created when the operator works. */
  readonly operatorReady: readonly pulumi.Resource[];
  /** Name of Debezium's group, and prefix of its internal topics. */
  readonly captureWorker: string;
}

/** Kafka run by the operator Strimzi: brokers and controllers on nodes of their own, with declared topics and users. */
export class StrimziKafka extends pulumi.ComponentResource implements KafkaStore {
  readonly bootstrapServers: string;
  readonly tlsBootstrapServers: string | undefined;
  readonly saslMechanism = mechanism;
  readonly application: KafkaUser;
  readonly usersReady: pulumi.Resource;
  readonly connections: readonly Connection[];
  readonly sharedVariables: SharedVariables;
  readonly #users: readonly KafkaUser[];
  readonly #onError: pulumi.ErrorHook;

  constructor(name: string, args: StrimziKafkaArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:StrimziKafka", name, {}, opts);
    const settings = args.settings.kafka;
    const { topicPrefix } = args.settings.debezium;
    const tables = tablePrefixes(args.settings.debezium);
    const users = ownUsers(args.settings);
    this.#onError = explainFailures(args.api);
    const own = { parent: this };
    const transport = transportOf(args.tls, "kafka", brokers, {});
    const { client } = transport.ports;
    // One name for any number of brokers. Brokers tell clients their own names, which resolve in every namespace.
    this.bootstrapServers = `${serviceHost(serviceName, namespace)}:${client}`;
    this.tlsBootstrapServers = args.tls && `${serviceHost(serviceName, namespace)}:${brokers.tlsPorts.client}`;

    const createUser = ({ username, namespace, passwordVersion }: KafkaUserArgs) =>
      new KafkaUser({ username, namespace, passwordVersion }, this, own);
    const { passwordVersion } = settings;
    const shared = usersOf(args.settings, { name: applicationUser(), passwordVersion }).map(createUser);
    this.application = loginNamed(shared, applicationUser());
    const captureUser = createUser(users.capture);
    const readers = users.readers.map(createUser);
    const declared = Object.entries(settings.users).map(
      ([username, { passwordVersion, access }]) =>
        [createUser({ username, namespace: "nx-backend", passwordVersion }), access] as const,
    );
    const clients = clientsOf(args.settings.clients, "kafka").flatMap((client) =>
      usersOf(args.settings, client).map((user) => ({ user: createUser(user), acls: clientAcls(client, tables) })),
    );
    this.#users = [
      ...shared,
      captureUser,
      ...readers,
      ...declared.map(([user]) => user),
      ...clients.map(({ user }) => user),
    ];

    const kafka = this.#cluster(args);
    this.#service(transport.endpoint);

    // A user with rights of its own, such as MirrorMaker's, keeps all that they say.
    const acls = (own?: KafkaAccess) =>
      applicationAcls({
        access: own ?? settings.strimzi.access,
        topics: Object.keys(settings.topics),
        captured: topicPrefix,
        tables: own ? [] : tables,
      });
    this.usersReady = new KafkaUsers(
      `${name}-users`,
      {
        onError: this.#onError,
        users: [
          ...shared.map((user) => ({ user, acls: acls() })),
          { user: captureUser, acls: captureAcls(topicPrefix, args.captureWorker) },
          ...readers.map((user) => ({ user, acls: readerAcls(topicPrefix) })),
          ...declared.map(([user, access]) => ({ user, acls: acls(access) })),
          ...clients,
        ],
      },
      { ...own, dependsOn: kafka },
    );
    this.#topics(settings, kafka);

    this.connections = [
      connectionTo({
        name: "kafka",
        title: "Kafka",
        protocol: "kafka",
        namespace,
        service: serviceName,
        port: client,
        credential: credentialFor(this.application),
        ca: transport.ca,
        client: { pod: `service/${serviceName}`, container: "kafka" },
        redirectsToNodes: true,
        logVolumes: logVolumes(settings),
      }),
    ];
    this.sharedVariables = sharedVariables(this, mechanism, this.application);
    this.registerOutputs();
  }

  /** The `Kafka` object with its pools, metrics and template of rebalances. */
  #cluster(args: StrimziKafkaArgs): pulumi.Resource {
    const { kafka: settings, operators, images } = args.settings;
    const { storageClass, protect } = args.settings.cluster;
    const pool = args.pools.stateful;
    const { strimzi } = settings;
    const own = { parent: this, dependsOn: [...args.operatorReady] };
    const guard = keepsSize("refuse-shrinking-of-pool", (name) =>
      name.endsWith(pools.controllers) ? "kafka.strimzi.controllers.storage" : "kafka.storage",
    );
    const nodes = nodePools({ settings, strimzi, storageClass, pool });
    const poolObjects = nodes.map(({ name, annotations, spec }) =>
      customResource(
        "KafkaNodePool",
        { name, annotations, spec },
        { ...own, protect, hooks: { beforeUpdate: [guard] } },
      ),
    );
    const rules = readFiles(import.meta.dirname, [metrics.kafka, metrics.cruiseControl]);
    const exporters = configMap(metrics.name, { namespace }, rules, own);
    const rebalance = customResource(
      "KafkaRebalance",
      { name: rebalanceTemplate, annotations: { "strimzi.io/rebalance-template": "true" }, spec: {} },
      own,
    );
    return customResource(
      "Kafka",
      {
        name: cluster,
        annotations: reconciled,
        spec: kafkaCluster({
          settings,
          strimzi,
          pool,
          operator: operators.strimzi.version,
          registry: images.registry,
          poolsChecksum: checksum({ pools: JSON.stringify(nodes) }),
          tls: args.tls,
          exporter: args.exporters?.resources,
          clientNamespaces: clientsOf(args.settings.clients, "kafka").map((client) => client.namespace),
        }),
      },
      // Created after its pools, which it cannot be without, and deleted before them.
      {
        ...own,
        // Its certificates and Services would go with it.
        protect,
        dependsOn: [...poolObjects, exporters, rebalance],
        hooks: {
          beforeUpdate: [refuseThreadJumps()],
          afterUpdate: [warnOfMetadataFailure(args.api)],
          onError: [this.#onError],
        },
        customTimeouts: { create: "20m", update: "60m" },
      },
    );
  }

  /** For clients. The operator's own has another name than in the other stacks. */
  #service({ pods, ports }: Endpoint): void {
    new k8s.core.v1.Service(
      serviceName,
      {
        metadata: {
          name: serviceName,
          namespace,
          // Not the operator's: it deletes Services with its labels that it does not know.
          labels: { ...commonLabels, "app.kubernetes.io/name": "kafka" },
          // Pulumi would wait for pods, which the operator makes later.
          annotations: { "pulumi.com/skipAwait": "true" },
        },
        spec: {
          type: "ClusterIP",
          selector: pods,
          // By number: the operator chooses the names of the pods' ports.
          ports: Object.entries(ports).map(([name, port]) => ({ name, port, targetPort: port, protocol: "TCP" })),
        },
      },
      { parent: this },
    );
  }

  #topics(settings: KafkaSettings, kafka: pulumi.Resource): void {
    const fewerPartitions = new pulumi.ResourceHook(
      "refuse-fewer-partitions",
      ({ oldInputs, newInputs }) => {
        refuseFewerPartitions(oldInputs as Topic, newInputs as Topic);
      },
      { onDryRun: true },
    );
    const { name: offsets, ...ofOffsets } = offsetsTopic;
    for (const [topic, settingsOfTopic] of Object.entries({ [offsets]: ofOffsets, ...topicsWithSegments(settings) })) {
      customResource(
        "KafkaTopic",
        {
          name: objectNameOf(topic),
          // Declared again, it is the object that stayed: see retainOnDelete.
          annotations: { ...reconciled, "pulumi.com/patchForce": "true" },
          spec: kafkaTopic(topic, settingsOfTopic),
        },
        {
          parent: this,
          dependsOn: kafka,
          // Deleting a KafkaTopic deletes the topic with its messages. A topic that is no longer declared stays.
          retainOnDelete: true,
          hooks: { beforeUpdate: [fewerPartitions], onError: [this.#onError] },
        },
      );
    }
  }

  user(username: string): KafkaUser {
    return loginNamed(this.#users, username);
  }
}
