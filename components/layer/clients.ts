import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { clientsOf, type ClientsSettings } from "../settings/clients.ts";
import type { Settings } from "../settings/index.ts";
import { publishedGeneration, publishedName, usesGenerations } from "../settings/rotation.ts";
import type { ByStore } from "../settings/store-names.ts";
import { loginNamed, type Credential } from "../contract/credential.ts";
import { commonLabels } from "../contract/names.ts";
import { reconcilers, type ReconciledStore } from "../contract/reconcilers.ts";
import type { KafkaStore, Store } from "../contract/stores.ts";
import type { LiveLayer } from "../ownership/live-layer.ts";
import { sharedLogin } from "../stores/common/passwords/client-login.ts";
import { roles, sessionAlias } from "../stores/postgresql/names.ts";
import { declaredTimeouts } from "../stores/postgresql/parameters.ts";
import { PostgresqlReconcile, type PostgresqlReconcileArgs } from "../stores/postgresql/reconcile/reconcile.ts";
import { redisVariables, type Redis } from "../stores/redis/redis.ts";
import { caVariable, merged, type PublishedLogins, type PublishedTls } from "./shared-config.ts";
import { TypesenseKeys, type TypesenseKeysArgs } from "../stores/typesense/keys/keys.ts";

const secretOf = (client: string) => `nx-client-${client}`;

const reconciledStores = Object.keys(reconcilers) as ReconciledStore[];

/** The stores whose reconciler runs already. */
export async function findReconcilers(cluster: Pick<LiveLayer, "read">): Promise<ReconciledStore[]> {
  const read = (store: ReconciledStore) =>
    cluster.read({ apiVersion: "v1", kind: "ConfigMap", metadata: reconcilers[store] });
  const found = await Promise.all(reconciledStores.map(read));
  return reconciledStores.filter((_, index) => found[index] !== undefined);
}

/** The stores that need a reconciler: for what the settings declare, or once did. */
export function storesToReconcile(settings: Settings, running: readonly ReconciledStore[] = []): ReconciledStore[] {
  const { postgresql, clients } = settings;
  const inDatabase = postgresql.extensions.length + Object.keys(declaredTimeouts(postgresql)).length > 0;
  return reconciledStores.filter(
    (store) =>
      running.includes(store) ||
      usesGenerations(settings) ||
      clientsOf(clients, store).length > 0 ||
      (store === "postgresql" && inDatabase),
  );
}

/** The clients whose Secret exists already. */
export async function findPublished(cluster: Pick<LiveLayer, "read">, clients: ClientsSettings): Promise<string[]> {
  const found = Object.entries(clients).map(async ([client, { namespace }]) => {
    const metadata = { name: secretOf(client), namespace };
    return (await cluster.read({ apiVersion: "v1", kind: "Secret", metadata })) ? [client] : [];
  });
  return (await Promise.all(found)).flat();
}

/** Declares the logins in the stores that do not make them themselves, and the clients' Secrets. */
export function createClients(
  layer: PostgresqlReconcileArgs &
    PublishedTls &
    TypesenseKeysArgs & { kafka: KafkaStore; redis: Redis; published: readonly string[] },
  opts: pulumi.ComponentResourceOptions,
): { readonly shared: PublishedLogins | undefined; readonly parts: pulumi.Resource[] } {
  const { reconciled, settings, published } = layer;
  const logins = {
    postgresql: reconciled.includes("postgresql") && new PostgresqlReconcile(layer, opts),
    redis: layer.redis,
    typesense: reconciled.includes("typesense") && new TypesenseKeys(layer, opts),
  };
  const secrets =
    Object.keys(settings.clients).length > 0 &&
    new ClientSecrets("clients", { settings, layer, logins, published }, opts);
  return {
    shared: usesGenerations(settings) ? sharedLogins(settings, layer.kafka, logins) : undefined,
    parts: [...Object.values(logins), secrets].filter((part) => part !== false),
  };
}

/** The shared login of the generation that applications get. */
function sharedLogins(settings: Settings, kafka: KafkaStore, logins: ClientSecretsArgs["logins"]): PublishedLogins {
  const stores = Object.values(logins).filter((store) => store !== false);
  const ready = [kafka.usersReady, ...stores.flatMap((store) => store.loginsReady ?? store)];
  if (publishedGeneration(settings) === 1) return { ready, variables: {} };
  const login = (store: ReconciledStore, name: string) =>
    loginNamed(logins[store] ? logins[store].logins : [], publishedName(settings, name));
  const variables = merged<pulumi.Input<string>>([
    loginVariables.postgresql(login("postgresql", roles.app)),
    redisVariables({ PASSWORD: login("redis", sharedLogin).password }),
    loginVariables.kafka(kafka.user(publishedName(settings, kafka.application.username))),
    loginVariables.typesense(login("typesense", sharedLogin)),
  ]);
  return { ready, variables };
}

interface Logins extends pulumi.Resource {
  readonly logins: readonly Credential[];
  /** Created when they work. @default the whole component */
  readonly loginsReady?: readonly pulumi.Resource[];
}

interface ClientSecretsArgs {
  readonly settings: Settings;
  readonly layer: Readonly<Record<ReconciledStore, Store>> & PublishedTls & { readonly kafka: KafkaStore };
  /** False for a store without clients. */
  readonly logins: Readonly<Record<ReconciledStore, Logins | false>>;
  /** The clients whose Secret exists already. */
  readonly published: readonly string[];
}

type Variables = Readonly<Record<string, pulumi.Input<string>>>;

/** The variables of a login in each store. They replace those of the shared login. */
const loginVariables: ByStore<(login: Pick<Credential, "username" | "password">) => Variables> = {
  postgresql: ({ username, password }) => ({
    APP_ENV_POSTGRES_USERNAME: username,
    APP_ENV_POSTGRES_PASSWORD: password,
  }),
  redis: ({ username, password }) => redisVariables<pulumi.Input<string>>({ USERNAME: username, PASSWORD: password }),
  kafka: ({ username, password }) => ({ APP_ENV_KAFKA_SASL_USERNAME: username, APP_ENV_KAFKA_SASL_PASSWORD: password }),
  typesense: ({ password }) => ({ APP_ENV_TYPESENSE_API_KEY: password }),
};

/** CloudNativePG has a pooler of its own for session mode, so the database needs no second name there. */
const ownDatabase = (name: string, { postgresql }: Settings): Variables => ({
  APP_ENV_POSTGRES_DATABASE: name,
  APP_ENV_POSTGRES_SESSION_DATABASE: postgresql.implementation === "cloudnative-pg" ? name : sessionAlias(name),
});

/**
 * The Secret `nx-client-NAME` in each client's namespace, with all variables of its stores. A new one waits until its logins work. Later
 * passwords go to it and to the stores at the same time: after a failure Pulumi starts no further step, so whichever waited would keep
 * the old ones. With generations it always waits, because the credentials that it has go on working until then.
 */
class ClientSecrets extends pulumi.ComponentResource {
  constructor(
    name: string,
    { settings, layer, logins, published }: ClientSecretsArgs,
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super("bana:data:ClientSecrets", name, {}, opts);
    for (const [client, { namespace, kafka, postgresql }] of Object.entries(settings.clients)) {
      const loginName = publishedName(settings, client);
      const used = [
        ...reconciledStores.flatMap((store) => {
          const ready = logins[store];
          const login = ready && ready.logins.find(({ username }) => username === loginName);
          return login ? [{ store, login, ready: ready.loginsReady ?? ready }] : [];
        }),
        ...(kafka
          ? [{ store: "kafka" as const, login: layer.kafka.user(loginName), ready: layer.kafka.usersReady }]
          : []),
      ];
      const variables = used.map(({ store, login }) => ({
        ...layer[store].sharedVariables.plain,
        // In Redis, one user has the passwords of all generations.
        ...loginVariables[store](store === "redis" ? { username: client, password: login.password } : login),
        ...(store === "postgresql" && postgresql?.database !== undefined && ownDatabase(postgresql.database, settings)),
      }));
      const metadata = { name: secretOf(client), namespace, labels: commonLabels };
      new k8s.core.v1.Secret(
        metadata.name,
        { metadata, type: "Opaque", stringData: merged([caVariable(layer.tls), ...variables]) },
        {
          parent: this,
          dependsOn: [
            ...layer.serversAtMode,
            ...(published.includes(client) && !usesGenerations(settings) ? [] : used.flatMap(({ ready }) => ready)),
          ],
        },
      );
    }
    this.registerOutputs();
  }
}
