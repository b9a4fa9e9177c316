import * as pulumi from "@pulumi/pulumi";
import { amountOf } from "../../settings/quantity.ts";
import { firstVersion } from "../../settings/rotation.ts";
import { connectionTo, type Connection } from "../../contract/connection.ts";
import type { SearchStore, SharedVariables } from "../../contract/stores.ts";
import type { Transport } from "../../contract/tls.ts";
import { checksum } from "../../kubernetes/objects/config-files.ts";
import { configMap, opaqueSecret } from "../../kubernetes/objects/objects.ts";
import { service } from "../../kubernetes/objects/service.ts";
import { podHosts, statefulSet } from "../../kubernetes/objects/stateful-set.ts";
import { generatedPassword } from "../common/passwords/generated-password.ts";
import { backupDestination, type BackupContext } from "../common/context.ts";
import { TypesenseBackups } from "./backup/typesense-backups.ts";
import { schemeAt, typesense, urlAt } from "./endpoint.ts";
import { exportTypesense } from "./exporter.ts";
import { commandScripts, key, memoryCheck, peerNames, peersCheck, peerScripts, typesensePod } from "./pods.ts";
import { typesenseTransport } from "./transport.ts";

/** Typesense: one node, or several that replicate with Raft. Clients connect to `nx-typesense:8108`. */
export class Typesense extends pulumi.ComponentResource implements SearchStore {
  readonly address = { host: typesense.host, port: typesense.port };
  readonly apiKey: SearchStore["apiKey"];
  readonly transport: Transport;
  readonly url: string;
  readonly nodes: readonly string[];
  readonly memoryLimit: number;
  readonly connections: readonly Connection[];
  readonly sharedVariables: SharedVariables;

  constructor(name: string, args: BackupContext, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:Typesense", name, {}, opts);
    const { volumeClaims, exporters, tls } = args;
    const settings = args.settings.typesense;
    const image = args.image("typesense");
    const pool = args.pools.stateful;
    const { replicas } = settings;
    const passwordVersion = firstVersion(args.settings, settings.passwordVersion);
    const backedUp = settings.backup.enabled ? backupDestination(args) : undefined;
    const transport = typesenseTransport(tls);
    this.transport = transport;
    const protocol = schemeAt(tls);
    const own = { parent: this };
    const { namespace, host, port, headless } = typesense;

    const { value: apiKey, checksum: apiKeyChecksum } = generatedPassword(key.secret, passwordVersion, own);
    const secret = opaqueSecret(key.secret, typesense, { [key.key]: apiKey, host, port: String(port), protocol }, own);
    const scripts = replicas > 1 ? peerScripts() : undefined;
    const checksums = { "api-key": apiKeyChecksum, ...(scripts && { scripts: checksum(scripts) }) };
    const files = { ...commandScripts(), ...(scripts && { ...scripts, ...peerNames(replicas) }) };
    const config = configMap(typesense.name, typesense, files, own);

    service(headless, { endpoint: typesense, headless: true }, own);
    service(typesense.name, { endpoint: typesense }, own);
    statefulSet(
      typesense.name,
      {
        endpoint: typesense,
        serviceName: headless,
        replicas,
        pod: typesensePod({ settings, image, pool, checksums, transport, rcloneImage: backedUp?.rcloneImage }),
        volumeClaims,
        volumeSize: settings.storage,
        scaleDownRefusal:
          "the removed nodes may be the only ones with the latest writes. Set typesense.replicas back, or higher",
        scaleUpFromOneRefusal:
          "other nodes cannot join a single node. Set typesense.replicas back, or delete the node and its volume " +
          'first and rebuild the collections (docs/typesense.md, "Run several Typesense nodes")',
        dependsOn: [secret, config],
      },
      own,
    );

    if (exporters) exportTypesense({ settings: exporters, image: args.image("typesenseExporter"), transport }, own);
    if (backedUp) {
      new TypesenseBackups(
        `${name}-backups`,
        { ...backedUp, settings, image, pool, transport, dependsOn: [secret] },
        own,
      );
    }

    this.apiKey = { namespace, secretName: key.secret, key: key.key, password: apiKey, checksum: apiKeyChecksum };
    // A single node keeps its Service's address when it restarts.
    const hosts = replicas > 1 ? podHosts(typesense.name, headless, namespace, replicas) : [host];
    this.nodes = hosts.map((each) => urlAt(tls, each));
    this.url = urlAt(tls, host);
    this.memoryLimit = amountOf(settings.resources.limits.memory);
    this.connections = [
      connectionTo({
        name: "typesense",
        title: "Typesense",
        protocol: "http",
        namespace,
        service: typesense.name,
        port,
        credential: { namespace, secret: key.secret, keys: { password: key.key }, header: "x-typesense-api-key" },
        ca: transport.ca,
        check: [
          ...(scripts ? [peersCheck] : []),
          memoryCheck(settings, args.settings.monitoring.alerts.typesenseMemory),
        ],
      }),
    ];
    this.sharedVariables = {
      plain: {
        APP_ENV_TYPESENSE_HOST: host,
        APP_ENV_TYPESENSE_PORT: String(port),
        APP_ENV_TYPESENSE_PROTOCOL: protocol,
        APP_ENV_TYPESENSE_NODES: `${protocol}:${host}:${port}`,
      },
      secret: { APP_ENV_TYPESENSE_API_KEY: apiKey },
    };
    this.registerOutputs();
  }
}
