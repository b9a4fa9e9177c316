import type { ClusterApi } from "../kubernetes/client/api.ts";
import { captureUser, namespaces, searchUser, type Namespace } from "../contract/names.ts";
import { ofAllStores, type ByStore } from "../settings/store-names.ts";

interface Secret {
  readonly metadata: { readonly name: string };
  /** In Base64. */
  readonly data?: Readonly<Record<string, string>>;
}

interface Place {
  readonly secret: string;
  readonly key: string;
}

/** Secrets whose password has another place than the key `password` of the Secret with the resource's name. */
const places: Readonly<Record<string, Place>> = {
  "nx-redis-password": { secret: "nx-redis-secret", key: "REDIS_PASSWORD" },
  "nx-typesense-secret-password": { secret: "nx-typesense-secret", key: "TYPESENSE_API_KEY" },
};

/** The Kafka users of the layer itself, as a pattern. */
const ownUser = `(${captureUser}|${searchUser})`.replaceAll(".", "\\.");

/** With these, the applications log in: they are where others have made the Secrets of the stores. */
const variables: ByStore<readonly [resource: RegExp, variable: string]> = {
  postgresql: [/^nx-postgresql-app-secret-/, "APP_ENV_POSTGRES_PASSWORD"],
  redis: [/^nx-redis-password$/, "APP_ENV_CACHE_REDIS_PASSWORD"],
  kafka: [new RegExp(`^nx-kafka-user-(?!(${ownUser}|nx\\..+\\.[ab])-password$)nx\\.`), "APP_ENV_KAFKA_SASL_PASSWORD"],
  typesense: [/^nx-typesense-secret-password$/, "APP_ENV_TYPESENSE_API_KEY"],
};

const placeOf = (resource: string): Place =>
  places[resource] ?? { secret: resource.replace(/-password$/, ""), key: "password" };

const variableOf = (resource: string) => Object.values(variables).find(([pattern]) => pattern.test(resource))?.[1];

/** The places of a password, for people. */
export function describePlaces(resource: string): string {
  const { secret, key } = placeOf(resource);
  const variable = variableOf(resource);
  const other = variable === undefined ? "" : `, or key ${variable} of Secret nx-backend/nx-shared-secret`;
  return `key ${key} of Secret ${secret}${other}`;
}

/** Where the Secrets of each name belong. Others copy them to further namespaces, and a copy may be out of date. */
const homes = ofAllStores<readonly [secret: RegExp, namespace: Namespace]>({
  postgresql: [[/^nx-postgresql-/, "nx-persistent"]],
  redis: [[/^nx-redis-/, "nx-broker"]],
  kafka: [
    [new RegExp(`^nx-kafka-user-${ownUser}$`), "nx-search"],
    [/^nx-kafka-user-(?!nx\.)/, "nx-backend"],
    [/^nx-kafka-/, "nx-broker"],
  ],
  typesense: [[/^nx-typesense-/, "nx-search"]],
}).concat([[/^nx-shared-secret$/, "nx-backend"]]);

/** The values of a password, by where they are. */
export interface FoundPassword {
  readonly ofStore: string | undefined;
  readonly ofApplications: string | undefined;
  /** In a Secret of the store's name in another namespace. */
  readonly elsewhere: string | undefined;
}

/** Finds the passwords of a layer, by the names of their `RandomPassword`. */
export async function findPasswords(api: ClusterApi): Promise<(resource: string) => FoundPassword> {
  const lists = await Promise.all(
    namespaces.map((namespace) => api.list<Secret>({ apiVersion: "v1", kind: "Secret" }, namespace)),
  );
  const valueOf = ({ secret, key }: Place, isAtHome = true) => {
    const home = homes.find(([pattern]) => pattern.test(secret))?.[1];
    const candidates = lists.filter((_, index) => (namespaces[index] === home) === isAtHome).flat();
    const encoded = candidates.find(({ metadata }) => metadata.name === secret)?.data?.[key];
    return encoded === undefined ? undefined : Buffer.from(encoded, "base64").toString();
  };
  return (resource) => {
    const variable = variableOf(resource);
    return {
      ofStore: valueOf(placeOf(resource)),
      ofApplications: variable && valueOf({ secret: "nx-shared-secret", key: variable }),
      elsewhere: valueOf(placeOf(resource), false),
    };
  };
}

/** The value that the servers use. */
export const usedPassword = ({ ofStore, ofApplications, elsewhere }: FoundPassword): string | undefined =>
  ofStore ?? ofApplications ?? elsewhere;
