import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { clientsOf, type ClientOf } from "../../../settings/clients.ts";
import { allLogins, laterLogins } from "../../../settings/rotation.ts";
import { portName } from "../../../contract/endpoint.ts";
import { reconcilers } from "../../../contract/reconcilers.ts";
import type { SearchStore } from "../../../contract/stores.ts";
import { checksum, readFiles } from "../../../kubernetes/objects/config-files.ts";
import { configMap, metadataOf, opaqueSecret } from "../../../kubernetes/objects/objects.ts";
import {
  configFiles,
  restrictedPod,
  secretFiles,
  withFastEviction,
  type PodArgs,
} from "../../../kubernetes/objects/pod.ts";
import { checksumsOf, ClientLogin, sharedLogin } from "../../common/passwords/client-login.ts";
import { typesense, typesenseKeys } from "../endpoint.ts";
import { key } from "../pods.ts";
import type { StoreContext } from "../../common/context.ts";
import { tlsFiles } from "../../../contract/tls.ts";

const { name, namespace } = reconcilers.typesense;

export interface TypesenseKeysArgs extends StoreContext {
  readonly typesense: SearchStore;
}

/**
 * A key's rights. Only a key with no other action than searching can be the parent of scoped keys. Typesense reads the names as
 * regular expressions, in which those that the settings allow mean only themselves.
 */
export const keyRights = ({ search = [], write }: ClientOf<"typesense">["rights"]) =>
  write
    ? { actions: ["documents:*", "collections:get"], collections: write }
    : { actions: ["documents:search"], collections: search };

/** Later generations of the shared login get created keys, because a node has only one admin key. */
export const allRights = { actions: ["*"], collections: ["*"] };

function keysPod({ image, pools, typesense: server }: TypesenseKeysArgs, checksums: PodArgs["checksums"]): PodArgs {
  const tcpCheck = { tcpSocket: { port: portName(typesenseKeys, "probes") } };
  return {
    labels: typesenseKeys.pods,
    checksums,
    pool: withFastEviction(pools.default),
    spread: typesenseKeys.pods,
    uid: typesense.uid,
    gracePeriod: 5,
    volumes: { scripts: configFiles(name), keys: secretFiles(name) },
    tls: server.transport.clientPod({ NODE_EXTRA_CA_CERTS: tlsFiles.ca }),
    initContainers: [],
    container: {
      name: "keys",
      // Typesense's image has no HTTP client.
      image: image("node"),
      command: ["node", "/scripts/keys.mjs"],
      env: {
        KEYS: "/credentials/keys",
        PORT: String(typesenseKeys.ports.probes),
        TYPESENSE_URL: server.url,
        TYPESENSE_API_KEY: key,
        INTERVAL_MS: "10000",
      },
      mounts: { scripts: "/scripts", keys: "/credentials" },
      ports: typesenseKeys.ports,
      resources: { requests: { cpu: "5m", memory: "48Mi" }, limits: { cpu: "500m", memory: "128Mi" } },
      startupProbe: { ...tcpCheck, periodSeconds: 2, failureThreshold: 60 },
      readinessProbe: tcpCheck,
      livenessProbe: { ...tcpCheck, failureThreshold: 6 },
    },
  };
}

/** The clients' API keys, and a pod that keeps them in Typesense. Created when Typesense has them, and no former ones. */
export class TypesenseKeys extends pulumi.ComponentResource {
  readonly logins: readonly ClientLogin[];

  constructor(args: TypesenseKeysArgs, opts?: pulumi.ComponentResourceOptions) {
    super("bana:data:TypesenseKeys", name, {}, opts);
    const own = { parent: this };
    const { settings } = args;
    const shared = { name: sharedLogin, passwordVersion: settings.typesense.passwordVersion, rights: allRights };
    const clients = [
      ...clientsOf(settings.clients, "typesense").flatMap((client) =>
        allLogins(settings, { ...client, rights: keyRights(client.rights) }),
      ),
      ...laterLogins(settings, shared),
    ].map(({ rights, ...login }) => ({
      login: new ClientLogin({ store: "typesense", namespace }, login, own),
      rights,
    }));
    this.logins = clients.map(({ login }) => login);
    const byClient = clients.map(
      ({ login, rights }) => [login.username, { ...rights, value: login.password }] as const,
    );
    const secret = opaqueSecret(name, typesenseKeys, { keys: pulumi.jsonStringify(Object.fromEntries(byClient)) }, own);
    const files = readFiles(import.meta.dirname, ["keys.mjs"]);
    const scripts = configMap(name, typesenseKeys, files, own);
    const pod = keysPod(args, {
      files: checksum({ ...files, rights: JSON.stringify(clients.map(({ rights }) => rights)) }),
      "api-key": args.typesense.apiKey.checksum,
      ...checksumsOf(this.logins),
    });
    new k8s.apps.v1.Deployment(
      name,
      {
        metadata: metadataOf(name, typesenseKeys),
        spec: {
          replicas: 1,
          selector: { matchLabels: typesenseKeys.pods },
          // The former pod would create a revoked key again. Recreate would wait for a pod on a lost node.
          strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: 0, maxUnavailable: "100%" } },
          template: restrictedPod(pod),
        },
      },
      { ...own, dependsOn: [args.typesense, scripts, secret, ...this.logins] },
    );
    this.registerOutputs();
  }
}
