/** Where certificates are, and what `tls.mode` means for a store. */
import type { Input, Output } from "@pulumi/pulumi";
import type { X509Certificate } from "node:crypto";
import type { StoreName } from "../settings/store-names.ts";
import type { TlsMode } from "../settings/tls.ts";
import type { Connection } from "./connection.ts";
import type { Endpoint } from "./endpoint.ts";

/** The CA's certificate, in each store's namespace. */
export const trustedCa = { configMap: "nx-tls-ca", key: "ca.crt" } as const;

export const tlsSecretOf = (store: StoreName): string => `nx-${store}-tls`;

/** The ConfigMap with a {@link TlsRecord}. */
export const tlsRecord = { name: "nx-tls", namespace: "nx-persistent" } as const;

/** What all servers had when the last update ended. Previews and `status` may not read Secrets. */
export interface TlsRecord {
  readonly mode: TlsMode;
  /** The end of the servers' certificates, in ISO 8601. */
  readonly expires: string;
  readonly keyVersion: string;
}

export const daysLeft = ({ expires }: TlsRecord): number => (Date.parse(expires) - Date.now()) / 86_400_000;

/** "not valid before DATE" or "not valid after DATE"; undefined if the certificate is valid at that time. */
export function invalidity({ validFrom, validTo }: X509Certificate, time: number): string | undefined {
  if (time < Date.parse(validFrom)) return `not valid before ${new Date(validFrom).toISOString()}`;
  return time > Date.parse(validTo) ? `not valid after ${new Date(validTo).toISOString()}` : undefined;
}

/** `status` and the alert warn this many days before the certificates end. */
export const expiryWarningDays = 60;

/** A server's pod has its mode in this annotation, unless that is `off`. */
export const modeAnnotation = "bana.data/tls-mode";

export const tlsFolder = "/tls";
export const tlsFiles = {
  ca: `${tlsFolder}/ca.crt`,
  certificate: `${tlsFolder}/tls.crt`,
  key: `${tlsFolder}/tls.key`,
  keyAndCertificate: `${tlsFolder}/tls-combined.pem`,
};

/** What all containers of a pod get. */
export interface PodTls {
  /** A server mounts this Secret. @default only the CA's certificate */
  readonly secret?: string;
  readonly annotations?: Readonly<Record<string, Input<string>>>;
  readonly env?: Readonly<Record<string, string>>;
}

/** What the stores use of the layer's certificates. */
export interface LayerTls {
  readonly mode: TlsMode;
  /** The CA's certificate, in PEM. */
  readonly ca: Output<string>;
  /** Changes with the servers' certificates. */
  readonly checksum: Output<string>;
  /** When these end, in ISO 8601. */
  readonly expires: Output<string>;
  /** Returns what a server's pod gets. A renewal restarts that pod. */
  server(store: StoreName, env: PodTls["env"]): PodTls;
}

/** The endpoint with its ports for TLS: beside the others at `offered`, in their place at `required`. */
export function endpointAt(mode: TlsMode, end: Endpoint): Endpoint {
  const ports = Object.entries(end.ports).flatMap(([name, port]) => {
    const twin = mode === "off" ? undefined : end.tlsPorts?.[name];
    if (twin === undefined) return [[name, port] as const];
    return [...(mode === "offered" ? [[name, port] as const] : []), [`${name}-tls`, twin] as const];
  });
  return { ...end, ports: Object.fromEntries(ports) };
}

/** How a store's servers and clients connect. Each store adds its own options to this, in its `transport.ts`. */
export interface Transport<Ports = Endpoint["ports"]> {
  /** The ports for clients that use TLS only when they must. */
  readonly ports: Ports;
  /** What the servers' Services publish. */
  readonly endpoint: Endpoint;
  readonly containerPorts: Endpoint["ports"];
  readonly serverPod: PodTls | undefined;
  /** A client's pod gets the CA and these variables only if the servers require TLS. */
  readonly clientPod: (env?: PodTls["env"]) => PodTls | undefined;
  readonly ca: Connection["ca"];
}

/** @param env makes the store's own tools verify a server */
export function transportOf<Pods extends Endpoint>(
  tls: LayerTls | undefined,
  store: StoreName,
  end: Pods,
  env: PodTls["env"],
): Transport<Record<keyof Pods["ports"], number>> {
  const isRequired = tls?.mode === "required";
  const endpoint = endpointAt(tls?.mode ?? "off", end);
  // NetworkPolicies keep these ports open among a store's own pods, for the steps. No Service refers to their names.
  const closed = Object.entries(end.ports).filter(([name]) => !(name in endpoint.ports));
  return {
    ports: { ...end.ports, ...(isRequired && end.tlsPorts) } as Record<keyof Pods["ports"], number>,
    endpoint,
    containerPorts: { ...endpoint.ports, ...Object.fromEntries(closed.map(([name, port]) => [`${name}-off`, port])) },
    serverPod: tls?.server(store, isRequired ? env : {}),
    clientPod: (own = env) => (isRequired ? { env: own } : undefined),
    ca: isRequired ? trustedCa : undefined,
  };
}
