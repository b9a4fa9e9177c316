import * as pulumi from "@pulumi/pulumi";
import path from "node:path";
import { clientsOf } from "../../settings/clients.ts";
import { firstLogin, firstVersion, laterLogins, type LoginVersion } from "../../settings/rotation.ts";
import { connectionTo, credentialFor, type Connection } from "../../contract/connection.ts";
import { inUri, type Credential } from "../../contract/credential.ts";
import type { RedisStore, SharedVariables } from "../../contract/stores.ts";
import { checksum, readFiles } from "../../kubernetes/objects/config-files.ts";
import { initJob } from "../../kubernetes/objects/init-job.ts";
import { configMap, opaqueSecret } from "../../kubernetes/objects/objects.ts";
import { service } from "../../kubernetes/objects/service.ts";
import { statefulSet } from "../../kubernetes/objects/stateful-set.ts";
import { ClientLogin, sharedLogin } from "../common/passwords/client-login.ts";
import { generatedPassword } from "../common/passwords/generated-password.ts";
import { backupDestination, type BackupContext } from "../common/context.ts";
import { RedisBackups } from "./backup/redis-backups.ts";
import { stepId, switchingBus } from "./bus-switch.ts";
import { podCount, redis } from "./endpoint.ts";
import { MetricsLogin, metricsPermissions, redisExporters } from "./exporter.ts";
import { allPermissions, clientPermissions, loginsFile, loginsJob } from "./logins/logins.ts";
import { clusterCheck, declaration, durability, initName, jobPod, nodeAddresses, nodePod } from "./pods.ts";
import { redisTransport } from "./transport.ts";

/**
 * Scripts are in folders by who runs them: a `node`, the init `job`, or an `admin`. All three carry out the same `plan`, a node when
 * it has lost its volume or keeps the masters apart. Pods have them all in /scripts.
 */
const read = (folder: string, ...names: string[]) => readFiles(path.join(import.meta.dirname, folder), names);

/** The same variables for each use that the applications have of Redis. */
export const redisVariables = <T>(values: Readonly<Record<string, T>>): Record<string, T> =>
  Object.fromEntries(
    ["CACHE", "BULLMQ", "WEBSOCKET"].flatMap((use) =>
      Object.entries(values).map(([key, value]) => [`APP_ENV_${use}_REDIS_${key}`, value]),
    ),
  );

/** A Redis Cluster: one StatefulSet with all masters and replicas, and the Job that forms the cluster. */
export class Redis extends pulumi.ComponentResource implements RedisStore {
  readonly nodes: readonly string[];
  readonly credential: Credential;
  readonly connections: readonly Connection[];
  readonly sharedVariables: SharedVariables;
  readonly logins: readonly ClientLogin[];

  constructor(name: string, args: BackupContext, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:Redis", name, {}, opts);
    const { pools, volumeClaims, tls } = args;
    const transport = redisTransport(tls);
    const settings = args.settings.redis;
    const image = args.image("redis");
    const backups = backupDestination(args);
    const exporter = args.exporters && { settings: args.exporters, image: args.image("redisExporter"), transport };
    const own = { parent: this };
    const { namespace, host } = redis;
    const port = transport.ports.redis;
    this.nodes = nodeAddresses(settings, port);

    const { passwordVersion } = settings;
    const password = generatedPassword(redis.name, firstVersion(args.settings, passwordVersion), own);
    this.credential = {
      username: "default",
      namespace,
      secretName: redis.secret,
      password: password.value,
      checksum: password.checksum,
    };
    const metrics = exporter && new MetricsLogin(exporter, own);
    const loginOf = (login: LoginVersion) => new ClientLogin({ store: "redis", namespace }, login, own);
    const laterOf = (first: LoginVersion) => laterLogins(args.settings, first).map(loginOf);
    const clients = clientsOf(args.settings.clients, "redis").map((client) => ({
      credential: loginOf(firstLogin(args.settings, client)),
      later: laterOf(client),
      permissions: clientPermissions(client.rights.prefixes),
    }));
    const later = laterOf({ name: sharedLogin, passwordVersion });
    this.logins = [...later, ...clients.flatMap((client) => [client.credential, ...client.later])];
    const shared = later.length > 0 ? [{ credential: this.credential, later, permissions: allPermissions }] : [];
    const applications = [...shared, ...clients];
    const logins = [...(metrics ? [{ credential: metrics, permissions: metricsPermissions }] : []), ...applications];
    const login = {
      REDIS_PASSWORD: password.value,
      username: "default",
      password: password.value,
      host,
      port: String(port),
      uri: pulumi.interpolate`${transport.scheme}://default:${inUri(password.value)}@${host}:${port}`,
      ...(logins.length > 0 && { logins: loginsFile(logins) }),
    };
    const secret = opaqueSecret(redis.secret, redis, login, own);
    const common = read(".", "common.sh");
    const plan = read("plan", "cluster.sh", "plan-cluster.awk", "placement.awk");
    // A change of the first restarts the nodes, of the second runs the Job again. The others are read when they are needed.
    const nodeScripts = {
      ...common,
      ...read("logins", "logins.sh"),
      ...read("node", "node.sh", "start.sh", "alive.sh", "ready.sh", "tend.sh", "stop.sh"),
    };
    const jobScripts = { ...common, ...plan, ...read("job", "cluster-init.sh"), ...declaration(settings) };
    const others = {
      ...durability(settings),
      ...transport.files,
      ...read("node", "rejoin.sh", "spread.sh", "tend.awk"),
      ...read("admin", "take-over.sh", "check.sh", "check.awk", "evictable.lua", "disconnect.sh", "configure.sh"),
      ...read("admin", "cli.sh", "connections.sh"),
      "memory-percent": `${args.settings.monitoring.alerts.redisMemory}\n`,
    };
    const guards = tls ? [switchingBus(args.api)] : [];
    const scripts = configMap(
      redis.name,
      redis,
      { ...nodeScripts, ...jobScripts, ...others },
      { ...own, hooks: { afterUpdate: guards } },
    );
    const { endpoint } = transport;

    service(redis.headless, { endpoint, headless: true }, own);
    service(redis.name, { endpoint }, own);
    const ofNodes = { files: checksum(nodeScripts), ...(tls && { "tls-step": stepId(tls, own) }) };
    const nodes = statefulSet(
      redis.name,
      {
        endpoint: redis,
        serviceName: redis.headless,
        replicas: podCount(settings),
        pod: nodePod({ settings, image, pool: pools.stateful, checksums: ofNodes, transport }),
        guards,
        volumeClaims,
        volumeSize: settings.storage,
        scaleDownRefusal:
          "the removed pods may hold keys, which would be lost. " +
          "Set redis.masters and redis.replicasPerMaster back, or higher",
        dependsOn: [scripts, secret],
      },
      own,
    );
    const checksums = { files: checksum(jobScripts), password: password.checksum };
    const pod = jobPod({ name: "cluster-init", image, pool: pools.default, checksums, transport });
    const formed = initJob(initName, { namespace, pod }, { ...own, dependsOn: [nodes] });
    if (args.reconciled.includes("redis")) {
      loginsJob(
        { settings, image, pool: pools.default, logins: applications, transport },
        { ...own, dependsOn: [secret, formed] },
      );
    }

    if (exporter && metrics) redisExporters(exporter, podCount(settings), metrics, own);
    if (backups && settings.backup.enabled) {
      new RedisBackups(`${name}-backups`, { ...backups, settings, image, pool: pools.default, transport }, own);
    }

    this.connections = [
      connectionTo({
        name: "redis",
        title: "Redis Cluster",
        protocol: "redis-cluster",
        namespace,
        service: redis.name,
        port,
        credential: credentialFor(this.credential),
        ca: transport.ca,
        client: { pod: `service/${redis.name}`, container: "redis" },
        check: clusterCheck,
        redirectsToNodes: true,
      }),
    ];
    this.sharedVariables = {
      plain: redisVariables({
        MODE: "cluster",
        CLUSTER_NODES: this.nodes.join(","),
        ...(tls && { TLS_CLUSTER_NODES: nodeAddresses(settings, redis.tlsPorts.redis).join(",") }),
      }),
      secret: redisVariables({ PASSWORD: password.value }),
    };
    this.registerOutputs();
  }
}
