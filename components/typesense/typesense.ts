import * as pulumi from "@pulumi/pulumi";
import type { NodePool, TypesenseSettings } from "../settings/index.ts";
import { parseQuantity } from "../settings/quantity.ts";
import { connectionTo, type Connection } from "../contract/connection.ts";
import type { SearchStore, SharedVariables } from "../contract/stores.ts";
import { checksum } from "../kubernetes/config-files.ts";
import { configMap, opaqueSecret } from "../kubernetes/objects.ts";
import { service } from "../kubernetes/service.ts";
import { podHosts, statefulSet } from "../kubernetes/stateful-set.ts";
import type { VolumeClaims } from "../kubernetes/volume-claims.ts";
import type { Destination } from "../object-store/transfer.ts";
import { generatedPassword } from "../passwords/generated-password.ts";
import { TypesenseBackups } from "./backup/typesense-backups.ts";
import { typesense } from "./endpoint.ts";
import { exportTypesense, type TypesenseExporterArgs } from "./exporter.ts";
import { checkScript, key, peerNames, peersCheck, peerScripts, protocol, typesensePod } from "./pods.ts";

export interface TypesenseArgs {
  readonly settings: TypesenseSettings;
  readonly image: string;
  readonly pool: NodePool;
  readonly volumeClaims: VolumeClaims;
  /** Where backups go, and the image that copies them. @default no backups */
  readonly backups?: Destination;
  /** @default no metrics */
  readonly exporter?: TypesenseExporterArgs;
}

/** Typesense: one node, or several that replicate with Raft. Clients connect to `nx-typesense:8108`. */
export class Typesense extends pulumi.ComponentResource implements SearchStore {
  readonly address = { host: typesense.host, port: typesense.port };
  readonly apiKey: SearchStore["apiKey"];
  readonly nodes: readonly string[];
  readonly memoryLimit: number;
  readonly connections: readonly Connection[];
  readonly sharedVariables: SharedVariables;

  constructor(name: string, args: TypesenseArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:Typesense", name, {}, opts);
    const { settings, image, pool, volumeClaims, backups } = args;
    const { replicas, passwordVersion } = settings;
    const backedUp = settings.backup.enabled ? backups : undefined;
    const own = { parent: this };
    const { namespace, host, port, headless } = typesense;

    const { value: apiKey, checksum: apiKeyChecksum } = generatedPassword(key.secret, passwordVersion, own);
    const secret = opaqueSecret(key.secret, typesense, { [key.key]: apiKey, host, port: String(port), protocol }, own);
    const scripts = replicas > 1 ? peerScripts() : undefined;
    const checksums = { "api-key": apiKeyChecksum, ...(scripts && { scripts: checksum(scripts) }) };
    const peers = scripts && [
      configMap(typesense.name, typesense, { ...scripts, ...checkScript(), ...peerNames(replicas) }, own),
    ];

    service(headless, { endpoint: typesense, headless: true }, own);
    service(typesense.name, { endpoint: typesense }, own);
    statefulSet(
      typesense.name,
      {
        endpoint: typesense,
        serviceName: headless,
        replicas,
        pod: typesensePod({ settings, image, pool, checksums, ...(backedUp && { rcloneImage: backedUp.rcloneImage }) }),
        volumeClaims,
        volumeSize: settings.storage,
        scaleDownRefusal:
          "the removed nodes may be the only ones with the latest writes. Set typesense.replicas back, or higher",
        scaleUpFromOneRefusal:
          "other nodes cannot join a single node. Set typesense.replicas back, or delete the node and its volume " +
          'first and rebuild the collections (docs/typesense.md, "Run several Typesense nodes")',
        dependsOn: [secret, ...(peers ?? [])],
      },
      own,
    );

    if (args.exporter) exportTypesense(args.exporter, own);
    if (backedUp) {
      new TypesenseBackups(`${name}-backups`, { ...backedUp, settings, image, pool, dependsOn: [secret] }, own);
    }

    this.apiKey = { namespace, secretName: key.secret, key: key.key, password: apiKey, checksum: apiKeyChecksum };
    // A single node keeps its Service's address when it restarts.
    const hosts = replicas > 1 ? podHosts(typesense.name, headless, namespace, replicas) : [host];
    this.nodes = hosts.map((each) => `${protocol}://${each}:${port}`);
    this.memoryLimit = parseQuantity(settings.resources.limits.memory) ?? 0;
    this.connections = [
      connectionTo({
        name: "typesense",
        title: "Typesense",
        protocol: "http",
        namespace,
        service: typesense.name,
        port,
        credential: { namespace, secret: key.secret, keys: { password: key.key }, header: "x-typesense-api-key" },
        ...(peers && { check: peersCheck }),
      }),
    ];
    this.sharedVariables = {
      plain: {
        APP_ENV_TYPESENSE_HOST: host,
        APP_ENV_TYPESENSE_PORT: String(port),
        APP_ENV_TYPESENSE_PROTOCOL: protocol,
      },
      secret: { APP_ENV_TYPESENSE_API_KEY: apiKey },
    };
    this.registerOutputs();
  }
}
