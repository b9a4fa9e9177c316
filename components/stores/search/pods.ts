import type { NodePool } from "../../settings/index.ts";
import { columnsOf, linksOf } from "../../settings/search-links.ts";
import type { SearchSettings } from "../../settings/search.ts";
import { portName } from "../../contract/endpoint.ts";
import type { SearchStore } from "../../contract/stores.ts";
import { configFiles, inMemory, secretFiles, withFastEviction, type PodArgs } from "../../kubernetes/objects/pod.ts";
import { searchInit, searchWorkers } from "./endpoint.ts";
import type { Declaration } from "./worker/config.ts";

export const workers = searchWorkers.pods["app.kubernetes.io/name"];
export const job = searchInit.pods["app.kubernetes.io/name"];
/** The ConfigMap with the program. It is apart from the declarations, whose changes a preview should show alone. */
export const programFiles = `${workers}-program`;
/** Secret with the database login, in the workers' namespace. */
export const databaseSecret = `${workers}-postgresql-secret`;

const [program, config, credentials, sockets] = ["/program", "/config", "/credentials", "/sockets"];

/** Runs the program in a worker's pod. */
export const workerCommand = ["node", `${program}/start.mjs`] as const;

/** By default Node lets up to 192 MiB of young objects pile up, and the buffers that they hold, before it frees any. */
export const nodeOptions = { NODE_OPTIONS: "--max-semi-space-size=4" };

export const declarationsOf = ({ collections }: Pick<SearchSettings, "collections">): Declaration[] =>
  Object.entries(collections).map(([name, { documents, changes, ...schema }]) => ({
    name,
    documents,
    schema,
    links: linksOf(changes),
  }));

/** What the workers' login may read: by table or view the columns, or null for all. */
export function readable(declarations: readonly Declaration[]): Record<string, readonly string[] | null> {
  const lookedUp = declarations.flatMap(({ links }) =>
    links.flatMap(({ via }) => (via ? [via, ...links.filter(({ table }) => table === via.table)] : [])),
  );
  const columnsIn = (name: string) => [
    ...new Set(lookedUp.flatMap(({ table, column }) => (table === name && column ? columnsOf(column) : []))),
  ];
  return Object.fromEntries([
    ...lookedUp.map(({ table }) => [table, columnsIn(table)] as const),
    ...declarations.map(({ documents }) => [documents, null] as const),
  ]);
}

export interface WorkerPodArgs {
  readonly settings: SearchSettings;
  readonly image: string;
  readonly pool: NodePool;
  readonly kafkaSecret: string;
  readonly typesense: Pick<SearchStore, "apiKey">;
  readonly checksums: PodArgs["checksums"];
}

/** The pod of a worker. It is ready as soon as it runs: an update must not wait for views that a later migration creates. */
export function workerPod({
  settings,
  image,
  pool,
  kafkaSecret,
  typesense,
  checksums,
}: WorkerPodArgs): Omit<PodArgs, "tls"> {
  const env = { CONFIG: `${config}/config.json`, CREDENTIALS: credentials, KEYS: `${sockets}/keys`, ...nodeOptions };
  const answers = { httpGet: { path: "/metrics", port: portName(searchWorkers, "metrics") }, timeoutSeconds: 10 };
  const listens = { exec: { command: ["test", "-S", env.KEYS] }, timeoutSeconds: 10 };
  const { secretName, key } = typesense.apiKey;
  return {
    labels: searchWorkers.pods,
    checksums,
    pool: withFastEviction(pool),
    spread: searchWorkers.pods,
    // `node` in the image.
    uid: 1000,
    gracePeriod: 5,
    volumes: {
      program: configFiles(programFiles),
      config: configFiles(workers),
      postgresql: secretFiles(databaseSecret),
      kafka: secretFiles(kafkaSecret),
      typesense: { secret: { secretName, defaultMode: 0o440, items: [{ key, path: "key" }] } },
      sockets: inMemory("1Mi"),
    },
    initContainers: [],
    sidecars: [
      {
        name: "keys",
        image,
        command: [...workerCommand, "keys"],
        env,
        mounts: { program, config, sockets, typesense: `${credentials}/typesense` },
        resources: { requests: { cpu: "10m", memory: "64Mi" }, limits: { cpu: "500m", memory: "128Mi" } },
        startupProbe: { ...listens, periodSeconds: 1, failureThreshold: 120 },
        readinessProbe: { ...listens, periodSeconds: 60 },
        livenessProbe: { ...listens, periodSeconds: 60 },
      },
    ],
    container: {
      name: "worker",
      image,
      command: [...workerCommand, "work"],
      env,
      mounts: { program, config, sockets, postgresql: `${credentials}/postgresql`, kafka: `${credentials}/kafka` },
      resources: settings.resources,
      ports: searchWorkers.ports,
      startupProbe: { ...answers, periodSeconds: 1, failureThreshold: 120 },
      readinessProbe: { ...answers, periodSeconds: 10 },
      livenessProbe: { ...answers, periodSeconds: 10, failureThreshold: 6 },
    },
  };
}
