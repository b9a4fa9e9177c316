import { tlsFiles, transportOf, type LayerTls } from "../../contract/tls.ts";
import type { Files } from "../../kubernetes/objects/config-files.ts";
import { redis } from "./endpoint.ts";

const [port, bus] = [redis.tlsPorts.redis, redis.ports["cluster-bus"]];

const tlsOptions = {
  "tls-port": port,
  "cluster-port": bus,
  "tls-cert-file": tlsFiles.certificate,
  "tls-key-file": tlsFiles.key,
  "tls-ca-cert-file": tlsFiles.ca,
  "tls-auth-clients": "no",
};

/**
 * The settings that switch the cluster bus, in order. A node takes the announced port of a peer with another `tls-cluster` for its
 * other port. So nodes announce the same number for both ports while they may differ.
 */
export const busSteps = {
  required: ["tls-replication yes", `cluster-announce-port ${port}`, "tls-cluster yes"],
  offered: [`port ${redis.port}`, "tls-cluster no", "cluster-announce-port 0"],
};

export function redisTransport(tls: LayerTls | undefined) {
  const isRequired = tls?.mode === "required";
  // A pod of the former mode that restarts after the switch reads this file, and joins the others. Arguments would override it.
  const files: Files = isRequired ? { "tls.conf": [...busSteps.required, "port 0\n"].join("\n") } : {};
  return {
    ...transportOf(tls, "redis", redis, { PORT: String(port), BUS_PORT: String(bus), TLS_CA: tlsFiles.ca }),
    scheme: isRequired ? "rediss" : "redis",
    options: { ...(!isRequired && { port: redis.port }), ...(tls && tlsOptions) },
    files,
  };
}

export type RedisTransport = ReturnType<typeof redisTransport>;
