/** How the scripts in application pods connect to each store. Their settings are the pod's variables, unless they give others. */
import tls from "node:tls";

/** A variable by its name without APP_ENV_. */
export type Variables = (name: string) => string | undefined;

const ofPod: Variables = (name) => process.env[`APP_ENV_${name}`];

/** An empty CA chooses clear text. */
const trusting = (env: Variables) => (env("TLS_CA") ? { ca: env("TLS_CA") ?? "" } : undefined);

// For Typesense's clients: Node's `fetch` has no option for a CA. Bun's has one, and Bun lacks this function.
if (trusting(ofPod) && !("Bun" in globalThis)) tls.setDefaultCACertificates([ofPod("TLS_CA") ?? ""]);

/** For node-pg. */
export const postgresqlOptions = (mode: "" | "SESSION_" = "", env = ofPod) => ({
  host: env(`POSTGRES_${mode}HOST`),
  port: Number(env("POSTGRES_PORT")),
  database: env(`POSTGRES_${mode}DATABASE`),
  user: env("POSTGRES_USERNAME"),
  password: env("POSTGRES_PASSWORD"),
  ssl: trusting(env),
});

/** The arguments of ioredis' `Cluster`. */
export function redisArguments(options: { readonly redisOptions?: object }, use = "CACHE", env = ofPod) {
  const login = { username: env(`${use}_REDIS_USERNAME`), password: env(`${use}_REDIS_PASSWORD`) };
  const trust = trusting(env);
  const nodes = env(`${use}_REDIS_${trust ? "TLS_" : ""}CLUSTER_NODES`)?.split(",");
  const dnsLookup = (host: string, done: (error: null, address: string) => void) => done(null, host);
  const redisOptions = { ...login, tls: trust, ...options.redisOptions };
  return [nodes, { ...options, ...(trust && { dnsLookup }), redisOptions }] as const;
}

/** For KafkaJS. */
export const kafkaOptions = (env = ofPod) => ({
  brokers: env(trusting(env) ? "KAFKA_TLS_BROKERS" : "KAFKA_BROKERS")?.split(","),
  ssl: trusting(env),
  sasl: {
    mechanism: env("KAFKA_SASL_MECHANISM"),
    username: env("KAFKA_SASL_USERNAME"),
    password: env("KAFKA_SASL_PASSWORD"),
  },
});

export function platformaticOptions(env = ofPod) {
  const { brokers, sasl, ssl } = kafkaOptions(env);
  return { bootstrapBrokers: brokers, sasl, ...(ssl && { tls: ssl }) };
}

export const kcatArguments = () => [
  ...["-b", kafkaOptions().brokers?.join()],
  ...(trusting(ofPod)
    ? ["-Xsecurity.protocol=SASL_SSL", `-Xssl.ca.pem=${ofPod("TLS_CA")}`]
    : ["-Xsecurity.protocol=SASL_PLAINTEXT"]),
  ...Object.entries(kafkaOptions().sasl).map(([key, value]) => `-Xsasl.${key}=${value}`),
];

/** For typesense-js. */
export const typesenseOptions = (env = ofPod) =>
  ({
    nodes: [{ url: `${env("TYPESENSE_PROTOCOL")}://${env("TYPESENSE_HOST")}:${env("TYPESENSE_PORT")}` }],
    apiKey: env("TYPESENSE_API_KEY") ?? "",
  }) as const;

export function fetchTypesense(path: string, request: RequestInit, env = ofPod): Promise<Response> {
  const { nodes, apiKey } = typesenseOptions(env);
  return fetch(nodes[0].url + path, { ...request, headers: { "x-typesense-api-key": apiKey } });
}
