import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { tablePrefixes } from "../../../settings/table-topics.ts";
import { clientsOf, enforcesKafkaRights } from "../../../settings/clients.ts";
import { minInSyncReplicas } from "../../../settings/kafka.ts";
import { laterNames, longestFirstName } from "../../../settings/rotation.ts";
import { loginNamed } from "../../../contract/credential.ts";
import { connectionTo, credentialFor, type Connection } from "../../../contract/connection.ts";
import type { KafkaStore, SharedVariables } from "../../../contract/stores.ts";
import { checksum, readFiles } from "../../../kubernetes/objects/config-files.ts";
import { initJob } from "../../../kubernetes/objects/init-job.ts";
import { configMap, metadataOf, opaqueSecret } from "../../../kubernetes/objects/objects.ts";
import { service } from "../../../kubernetes/objects/service.ts";
import { statefulSet } from "../../../kubernetes/objects/stateful-set.ts";
import { observedObject, readyPods } from "../../../kubernetes/update/observed.ts";
import { logVolumes, topicsWithSegments } from "../../../contract/retention.ts";
import { sharedVariables } from "../shared-variables.ts";
import {
  applicationUser,
  checkApplicationUser,
  KafkaUser,
  mechanism,
  ownUsers,
  usersOf,
  type KafkaUserArgs,
} from "../user.ts";
import type { StoreContext } from "../../common/context.ts";
import { aclFiles } from "./acls.ts";
import { kafka } from "./endpoint.ts";
import { exportKafka } from "./exporter.ts";
import {
  aclsJob,
  aclsPod,
  brokerPod,
  clusterCheck,
  commonProperties,
  jaas,
  programFiles,
  refuseTopicChanges,
  topicFiles,
  topicsJob,
  topicsPod,
  usersJob,
  usersPod,
  type KafkaPodArgs,
} from "./pods.ts";
import { jobsProgram, programFile } from "./program.ts";
import { hosts, kafkaTransport } from "./transport.ts";

/** A change restarts the brokers. */
const brokerFiles = ["init.sh", "quorum.sh", "replication.sh", "stop.sh", "log4j2.yaml"] as const;
/** What `npm run status` runs. */
const otherFiles = [
  "tool.sh",
  "check.sh",
  "request.sh",
  "protocol.awk",
  "unread.awk",
  "hanging.awk",
  "logins.awk",
] as const;

/** Kafka in KRaft mode. Clients log in with SCRAM and connect to each broker by its own name. */
export class Kafka extends pulumi.ComponentResource implements KafkaStore {
  readonly bootstrapServers: string;
  readonly tlsBootstrapServers: string | undefined;
  readonly saslMechanism = mechanism;
  readonly application: KafkaUser;
  readonly usersReady: pulumi.Resource;
  readonly connections: readonly Connection[];
  readonly sharedVariables: SharedVariables;
  readonly #users: readonly KafkaUser[];

  constructor(name: string, args: StoreContext, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:Kafka", name, {}, opts);
    const { pools, volumeClaims, exporters, tls } = args;
    const transport = kafkaTransport(tls);
    const settings = { ...args.settings.kafka, enforceClientRights: enforcesKafkaRights(args.settings) };
    const image = args.image("kafka");
    const clients = clientsOf(args.settings.clients, "kafka");
    const { capture, readers } = ownUsers(args.settings);
    const own = { parent: this };
    const { namespace, headless } = kafka;
    this.bootstrapServers = hosts(settings.brokers, transport.ports.client).join(",");
    this.tlsBootstrapServers = tls && hosts(settings.brokers, kafka.tlsPorts.client).join(",");

    const declared = Object.entries(settings.users).map(([username, { passwordVersion }]): KafkaUserArgs => ({
      username,
      namespace: "nx-backend",
      passwordVersion,
    }));
    const { passwordVersion } = settings;
    const createUser = (user: KafkaUserArgs) => new KafkaUser(user, this, own);
    const shared = usersOf(args.settings, { name: applicationUser(), passwordVersion });
    const ofClients = clients.flatMap((client) => usersOf(args.settings, client));
    this.#users = [...shared, capture, ...readers, ...ofClients, ...declared].map(createUser);
    this.application = this.user(applicationUser());

    const ofBrokers = {
      ...readFiles(import.meta.dirname, brokerFiles),
      "server.properties": commonProperties(settings),
    };
    const logins = this.#users.map(({ username }) => username);
    checkApplicationUser(this.application.username, longestFirstName(args.settings));
    const required = [this.application.username, capture.username];
    const others = {
      ...readFiles(import.meta.dirname, otherFiles),
      ...transport.files,
      "unread-hours": `${args.settings.monitoring.alerts.unreadHours}\n`,
      logins: logins.map((login) => `${required.includes(login) ? "required" : "optional"} ${login}\n`).join(""),
    };
    const acls =
      settings.enforceClientRights &&
      aclFiles(logins, clients, tablePrefixes(args.settings.debezium), (client) => laterNames(args.settings, client));
    // Every volume is marked with it when it is formatted. The keepers have the ID and the users of a layer that was taken over.
    const id = new random.RandomUuid(`${name}-cluster-id`, {}, { ...own, ignoreChanges: ["keepers"] });
    const clusterId = pulumi
      .all([id.keepers, id.result])
      .apply(([kept, made]) => kept?.["cluster-id"] ?? kafkaUuid(made));
    // A key without a value is left out.
    const otherUsers = id.keepers.apply((kept) => kept?.["other-users"]) as pulumi.Output<string>;
    const data = { ...ofBrokers, ...others, ...acls, "cluster-id": clusterId, "other-users": otherUsers };
    // A state that took a layer over with version 0.2.0 has them only here.
    const unchanging = { ...own, ignoreChanges: ['data["cluster-id"]', 'data["other-users"]'] };
    const config = configMap(kafka.name, kafka, data, unchanging);
    const jaasFiles = readFiles(import.meta.dirname, [jaas.file]);
    const jaasSecret = opaqueSecret(jaas.secret, kafka, jaasFiles, own);

    const headlessService = service(headless, { endpoint: transport.endpoint, headless: true }, own);
    const checksums = { files: checksum(ofBrokers), jaas: checksum(jaasFiles) };
    const brokers = statefulSet(
      kafka.name,
      {
        endpoint: kafka,
        serviceName: headless,
        replicas: settings.brokers,
        pod: brokerPod({ settings, image, pool: pools.stateful, checksums, transport }),
        volumeClaims,
        volumeSize: settings.storage,
        // Peers cache a broker's old address for seconds and must resolve the new one before the next broker stops.
        minReadySeconds: 10,
        scaleDownRefusal:
          "the removed brokers hold replicas of partitions, which would be lost. Set kafka.brokers back, or higher. " +
          "To remove the last brokers, move their partitions to the others first (kafka-reassign-partitions.sh), " +
          "scale down the StatefulSet with kubectl, and run `pulumi up --refresh --run-program`",
        // The headless Service must outlive the brokers: they need each other's names to shut down.
        dependsOn: [config, jaasSecret, headlessService],
      },
      own,
    );
    // Depends on the brokers so that `destroy` deletes it first: stop.sh then knows that no peer will return.
    service(kafka.name, { endpoint: transport.withoutControllers }, { ...own, dependsOn: brokers });

    // The users' Secrets have new passwords at once. An update that fails during the brokers' rollout would never start the Job.
    const before = this.#isRotation(args).apply((isRotation): pulumi.Resource => (isRotation ? config : brokers));
    const { program, digest } = this.#jobsProgram();
    const job = { settings, image: args.image("node"), pool: pools.default, transport, checksums: { program: digest } };
    this.usersReady = this.#usersJob(job, [config, program, before]);
    if (acls) {
      const pod = aclsPod({ ...job, checksums: { ...job.checksums, files: checksum(acls) } });
      this.usersReady = initJob(aclsJob, { namespace, pod }, { ...own, dependsOn: [config, brokers, this.usersReady] });
    }
    if (Object.keys(settings.topics).length > 0) this.#topicsJob(job, [config, program, brokers]);
    if (exporters) {
      const exporter = { settings: exporters, image: args.image("kafkaExporter"), transport };
      // It ends if no broker answers.
      exportKafka(exporter, hosts(settings.brokers, transport.ports.internal), { ...own, dependsOn: brokers });
    }

    this.connections = [
      connectionTo({
        name: "kafka",
        title: "Kafka",
        protocol: "kafka",
        namespace,
        service: kafka.name,
        port: transport.ports.client,
        credential: credentialFor(this.application),
        ca: transport.ca,
        client: { pod: `service/${kafka.name}`, container: "kafka" },
        check: clusterCheck,
        redirectsToNodes: true,
        logVolumes: logVolumes(settings),
      }),
    ];
    this.sharedVariables = sharedVariables(this, mechanism, this.application);
    this.registerOutputs();
  }

  /** Whether the update changes a password in a cluster that runs. */
  #isRotation({ observed }: StoreContext): pulumi.Output<boolean> {
    if (readyPods(observedObject(observed, "StatefulSet", kafka.name)) < minInSyncReplicas) return pulumi.output(false);
    const applied = observedObject(observed, "Job", usersJob)?.spec?.template?.metadata?.annotations ?? {};
    const changes = this.#users.map(({ username, checksum }) =>
      checksum.apply((wanted) => (applied[`checksum/user-${username}`] ?? wanted) !== wanted),
    );
    return pulumi.all(changes).apply((each) => each.includes(true));
  }

  #jobsProgram() {
    const { compressed, digest } = jobsProgram();
    const data = readFiles(import.meta.dirname, ["start.mjs"]);
    const metadata = metadataOf(programFiles, { namespace: kafka.namespace });
    const binaryData = { [programFile]: compressed.toString("base64") };
    const program = new k8s.core.v1.ConfigMap(programFiles, { metadata, data, binaryData }, { parent: this });
    return { program, digest: checksum({ ...data, digest }) };
  }

  #usersJob(job: KafkaPodArgs, dependsOn: readonly pulumi.Input<pulumi.Resource>[]): pulumi.Resource {
    const own = { parent: this };
    const { namespace } = kafka;
    const byUser = Object.fromEntries(this.#users.map(({ username, password }) => [username, password]));
    const passwords = opaqueSecret(usersJob, { namespace }, byUser, own);
    const checksums = Object.fromEntries(this.#users.map(({ username, checksum }) => [`user-${username}`, checksum]));
    const pod = usersPod({ ...job, checksums: { ...job.checksums, ...checksums } });
    return initJob(usersJob, { namespace, pod }, { ...own, dependsOn: [...dependsOn, passwords, ...this.#users] });
  }

  #topicsJob(job: KafkaPodArgs, dependsOn: readonly pulumi.Resource[]): void {
    const own = { parent: this };
    const { namespace } = kafka;
    const data = topicFiles(topicsWithSegments(job.settings));
    // The Job checks the actual topics too. This check compares the declarations, and fails before anything is changed.
    const guard = new pulumi.ResourceHook(
      "refuse-topic-changes",
      ({ oldInputs, newInputs }) => {
        refuseTopicChanges(declaredTopics(oldInputs), declaredTopics(newInputs));
      },
      { onDryRun: true },
    );
    const topics = configMap(topicsJob, { namespace }, data, { ...own, hooks: { beforeUpdate: [guard] } });
    const pod = topicsPod({ ...job, checksums: { ...job.checksums, topics: checksum(data) } });
    initJob(topicsJob, { namespace, pod }, { ...own, dependsOn: [...dependsOn, topics] });
  }

  user(username: string): KafkaUser {
    return loginNamed(this.#users, username);
  }
}

const declaredTopics = (inputs: unknown): string => (inputs as { data?: { topics?: string } }).data?.topics ?? "";

/** A UUID in Kafka's format: 16 bytes in URL-safe base64. */
const kafkaUuid = (uuid: string): string => Buffer.from(uuid.replaceAll("-", ""), "hex").toString("base64url");
