import type { Endpoint } from "../contract/endpoint.ts";
import { kafka } from "../kafka/statefulset/endpoint.ts";
import { cluster } from "../kafka/strimzi/endpoints.ts";
import { services as postgresqlServices } from "../postgresql/cloudnative-pg/endpoints.ts";
import { postgresql } from "../postgresql/statefulset/endpoints.ts";
import { redis } from "../redis/endpoint.ts";
import type { ByStore, StoreName } from "../settings/store-names.ts";
import { typesense } from "../typesense/endpoint.ts";
import type { LeafRequest } from "./certificate.ts";

export const lifetimeYears = { authority: 30, server: 2 };

/** The Secret with the CA's key, for a state that takes the layer over. No pod mounts it. */
export const authoritySecret = { name: "nx-tls-authority", namespace: "nx-persistent" } as const;

/** Each store's pods in StatefulSets, and its names within the namespace, for both implementations. */
export const servers: ByStore<Endpoint & { readonly names: readonly string[] }> = {
  postgresql: { ...postgresql, names: [...Object.values(postgresqlServices), "*"] },
  redis: { ...redis, names: [redis.name, redis.headless, `*.${redis.headless}`] },
  kafka: {
    ...kafka,
    names: [
      kafka.name,
      kafka.headless,
      `*.${kafka.headless}`,
      `${cluster}-kafka-bootstrap`,
      `*.${cluster}-kafka-brokers`,
    ],
  },
  typesense: { ...typesense, names: [typesense.name, `*.${typesense.headless}`] },
};

export const stores = Object.keys(servers) as StoreName[];

export function requestOf(store: StoreName, domain: string): LeafRequest {
  const { names, namespace } = servers[store];
  const forms = (name: string) => [
    ...(name === "*" ? [] : [name, `${name}.${namespace}`]),
    `${name}.${namespace}.svc`,
    `${name}.${namespace}.svc.${domain}`,
  ];
  return {
    commonName: `nx-${store}`,
    // Redis' bus admits every client certificate of the CA, whatever its name.
    usages: store === "redis" ? ["server", "client"] : ["server"],
    // The last two are for probes and forwarded ports.
    altNames: [...names.flatMap(forms), "localhost", "127.0.0.1"],
  };
}
