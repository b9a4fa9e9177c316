/** Verifies each server's certificate as a client would. The servers' own probes do not. */
import type { V1EndpointSlice, V1Pod } from "@kubernetes/client-node";
import type { X509Certificate } from "node:crypto";
import { once } from "node:events";
import net from "node:net";
import tls from "node:tls";
import { withLabels, type ClusterApi, type Sent } from "../../../components/kubernetes/client/api.ts";
import type { Connection } from "../../../components/contract/connection.ts";
import { invalidity, modeAnnotation, tlsRecord, trustedCa } from "../../../components/contract/tls.ts";
import { kafka } from "../../../components/stores/kafka/statefulset/endpoint.ts";
import { redis } from "../../../components/stores/redis/endpoint.ts";
import { forward, type Kubectl } from "../cluster/kubectl.ts";
import type { LostPods } from "./pods-on-lost-nodes.ts";

/** A pod that serves a connection with the layer's certificate. */
export interface Served {
  readonly connection: Connection;
  readonly pod: string;
  readonly certificate?: X509Certificate;
  readonly problem?: string;
}

const TIMEOUT_MS = 30_000;
const tlsPorts: Partial<Record<Connection["protocol"], number>> = {
  "redis-cluster": redis.tlsPorts.redis,
  kafka: kafka.tlsPorts.client,
};
/** The message with which a client of PostgreSQL asks for TLS. */
const sslRequest = Buffer.from("0000000804d2162f", "hex");

export async function verifyServers(
  kubectl: Kubectl,
  api: ClusterApi,
  connections: readonly Connection[],
  lost: LostPods,
): Promise<Served[]> {
  const read = (name: string) =>
    api.read<{ data: Record<string, string> }>({
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { ...tlsRecord, name },
    });
  const [trusted, record] = await Promise.all([trustedCa.configMap, tlsRecord.name].map(read));
  const ca = trusted?.data[trustedCa.key];
  if (ca === undefined) return [];
  const time = (await api.time()) ?? Date.now();
  // The operators' servers have no annotation. They have the certificate once the first step has ended.
  const hasCertificate = ({ metadata: { annotations = {}, labels = {} } = {} }: Sent<V1Pod>) =>
    modeAnnotation in annotations || (record && ("cnpg.io/instanceName" in labels || "strimzi.io/name" in labels));

  async function verify(connection: Connection, { pod, port, isReady }: Backend): Promise<Served[]> {
    const { namespace, protocol, host } = connection;
    const [name, { hostname, subdomain } = {}] = [pod.metadata?.name ?? "", pod.spec];
    const server = { connection, pod: name };
    if (!hasCertificate(pod) || lost.hasName(namespace, name)) return [];
    try {
      const place = { namespace, pod: name, port: tlsPorts[protocol] ?? port };
      const { certificate, refusal } = await handshake(kubectl, place, connection, ca);
      const hosts = [host, ...(subdomain ? [host.replace(/^[^.]+/, `${hostname}.${subdomain}`)] : [])];
      const missing = hosts.find((each) => certificate?.checkHost(each) === undefined);
      const fault = (certificate && invalidity(certificate, time)) ?? (missing && `not for ${missing}`) ?? refusal;
      return [{ ...server, certificate, problem: fault && `the certificate of ${name} is ${fault}` }];
    } catch (error) {
      // A pod that is not ready has a line of its own.
      return isReady ? [{ ...server, problem: `${name} fails a TLS handshake: ${(error as Error).message}` }] : [];
    }
  }

  const results = connections.map(async (connection) =>
    Promise.all((await backendsOf(api, connection)).map((backend) => verify(connection, backend))),
  );
  return (await Promise.all(results)).flat(2);
}

interface Backend {
  readonly pod: Sent<V1Pod>;
  readonly port: number;
  readonly isReady: boolean;
}

async function backendsOf(api: ClusterApi, { namespace, service, port }: Connection): Promise<Backend[]> {
  const kind = { apiVersion: "discovery.k8s.io/v1", kind: "EndpointSlice" };
  const [slices, pods] = await Promise.all([
    api.list<Sent<V1EndpointSlice>>(kind, namespace, withLabels({ "kubernetes.io/service-name": service })),
    api.pods<Sent<V1Pod>>(namespace),
  ]);
  return pods.flatMap((pod) => {
    const isOfPod = ({ targetRef }: { readonly targetRef?: { readonly name?: string } }) =>
      targetRef?.name === pod.metadata?.name;
    const slice = slices.find(({ endpoints }) => endpoints?.some(isOfPod));
    if (slice === undefined || pod.metadata?.deletionTimestamp) return [];
    return { pod, port: slice.ports?.[0]?.port ?? port, isReady: !!slice.endpoints?.find(isOfPod)?.conditions?.ready };
  });
}

async function handshake(
  kubectl: Kubectl,
  place: Parameters<typeof forward>[1],
  { protocol, host }: Connection,
  ca?: string,
) {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const forwarded = await forward(kubectl, place, signal);
  const socket = net.connect(forwarded.port, "127.0.0.1");
  try {
    if (protocol === "postgresql") {
      socket.write(sslRequest);
      const [answer] = (await Promise.race(
        ["data", "close"].map((event) => once(socket, event, { signal })),
      )) as unknown[];
      if (String(answer) !== "S") throw new Error("it does not offer TLS");
    }
    // The verdict is read below, so that the certificate is known also if it is refused.
    const secure = tls.connect({ socket, ca, servername: host, rejectUnauthorized: false });
    await once(secure, "secureConnect", { signal });
    const refusal = secure.authorized ? undefined : `refused: ${String(secure.authorizationError)}`;
    const certificate = secure.getPeerX509Certificate();
    secure.on("error", () => undefined).end();
    await once(secure, "finish", { signal });
    return { certificate, refusal };
  } finally {
    socket.destroy();
    forwarded.stop();
  }
}
