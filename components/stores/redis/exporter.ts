import * as k8s from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { exporterPod } from "../../kubernetes/objects/exporter.ts";
import { disruptionBudget, metadataOf } from "../../kubernetes/objects/objects.ts";
import { CredentialSecret } from "../common/passwords/credential-secret.ts";
import { tlsFiles } from "../../contract/tls.ts";
import type { StoreExporterArgs } from "../common/pod.ts";
import { redis, redisExporter } from "./endpoint.ts";
import type { RedisTransport } from "./transport.ts";

const name = redisExporter.pods["app.kubernetes.io/name"];

/** What the login may do. `CONFIG GET` would show it the passwords, and `SLOWLOG GET` what applications write. */
export const metricsPermissions = "+info +cluster|info +slowlog|len +latency|latest +latency|histogram";

/** The exporters' login. Nodes learn it from their own Secret, without a restart: see ready.sh. */
export class MetricsLogin extends CredentialSecret {
  constructor({ settings }: StoreExporterArgs<RedisTransport>, opts: pulumi.ComponentResourceOptions) {
    const username = "nx_metrics";
    const { namespace } = redisExporter;
    const { passwordVersion } = settings;
    const secret = { username, namespace, passwordVersion, keys: () => ({}) };
    super("bana:data:RedisMetricsLogin", "nx-redis-metrics-secret", secret, opts);
  }
}

/** An exporter for each node: `nx-redis-exporter-2` has the metrics of `nx-redis-2`. */
export function redisExporters(
  { settings, image, transport }: StoreExporterArgs<RedisTransport>,
  nodes: number,
  login: MetricsLogin,
  opts: pulumi.CustomResourceOptions,
): void {
  const { namespace, pods } = redisExporter;
  const host = `${redis.name}-$(ORDINAL).${redis.headless}.${namespace}.svc.cluster.local`;
  const template = exporterPod({
    endpoint: redisExporter,
    settings,
    image,
    tls: transport.clientPod({ REDIS_EXPORTER_TLS_CA_CERT_FILE: tlsFiles.ca }),
    checksums: { login: login.checksum },
    env: {
      ORDINAL: { field: "metadata.labels['apps.kubernetes.io/pod-index']" },
      REDIS_ADDR: `${transport.scheme}://${host}:${transport.ports.redis}`,
      REDIS_USER: { secret: login.secretName, key: "username" },
      REDIS_PASSWORD: { secret: login.secretName, key: "password" },
      REDIS_EXPORTER_CONFIG_COMMAND: "-",
      REDIS_EXPORTER_SET_CLIENT_NAME: "false",
    },
  });
  const metadata = metadataOf(name, redisExporter);
  disruptionBudget(metadata, redisExporter, opts);
  new k8s.apps.v1.StatefulSet(
    name,
    {
      metadata,
      spec: {
        serviceName: name,
        replicas: nodes,
        selector: { matchLabels: pods },
        podManagementPolicy: "Parallel",
        template,
      },
    },
    { ...opts, dependsOn: login },
  );
}
