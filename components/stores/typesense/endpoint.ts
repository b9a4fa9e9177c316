import { withService, type Endpoint } from "../../contract/endpoint.ts";
import { reconcilers } from "../../contract/reconcilers.ts";
import type { LayerTls } from "../../contract/tls.ts";

const port = 8108;
const pods = { "app.kubernetes.io/name": "typesense" };

export const typesense = withService("nx-typesense", port, {
  namespace: "nx-search",
  pods,
  ports: { http: port },
  headless: "nx-typesense-headless",
  /** UID and GID. The image defines no user with this number. */
  uid: 1000,
});

type Mode = Pick<LayerTls, "mode"> | undefined;

/** Typesense has one port, and so cannot offer both protocols. */
export const schemeAt = (tls: Mode) => (tls?.mode === "required" ? "https" : "http");

/** The API of the Service, or of one node. */
export const urlAt = (tls: Mode, host: string): string => `${schemeAt(tls)}://${host}:${typesense.port}`;

/** Raft replication between several nodes. The port requires no API key. */
export const peering = { namespace: "nx-search", pods, ports: { peering: 8107 } } as const satisfies Endpoint;

/** The snapshot that a backup fetches. The port requires the API key as password. */
export const snapshots = { namespace: "nx-search", pods, ports: { snapshots: 8109 } } as const satisfies Endpoint;

/** The exporter that asks whether Typesense is healthy. */
export const typesenseExporter = {
  namespace: "nx-search",
  pods: { "app.kubernetes.io/name": "nx-typesense-exporter" },
  ports: { metrics: 9115 },
} as const satisfies Endpoint;

/** The pod that maintains the clients' API keys. */
export const typesenseKeys = {
  namespace: "nx-search",
  pods: { "app.kubernetes.io/name": reconcilers.typesense.name },
  ports: { probes: 8080 },
} as const satisfies Endpoint;

/** The Jobs that back up. */
export const typesenseBackup = {
  namespace: "nx-search",
  pods: { "app.kubernetes.io/name": "nx-typesense-backup" },
  ports: {},
} as const satisfies Endpoint;

/** The Jobs that restore. */
export const typesenseRestore = {
  namespace: "nx-search",
  pods: { "app.kubernetes.io/name": "nx-typesense-restore" },
  ports: {},
} as const satisfies Endpoint;

/** The claim of a node's volume. */
export const claimOf = (ordinal: number): string => `data-nx-typesense-${ordinal}`;
