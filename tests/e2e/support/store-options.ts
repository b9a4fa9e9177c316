/** How the scripts in application pods connect to each store. Their settings are the pod's variables, unless they give others. */

/** A variable by its name without APP_ENV_. */
export type Variables = (name: string) => string | undefined;

const ofPod: Variables = (name) => process.env[`APP_ENV_${name}`];

/** For node-pg. */
export const postgresqlOptions = (mode: "" | "SESSION_" = "", env = ofPod) => ({
  host: env(`POSTGRES_${mode}HOST`),
  port: Number(env("POSTGRES_PORT")),
  database: env(`POSTGRES_${mode}DATABASE`),
  user: env("POSTGRES_USERNAME"),
  password: env("POSTGRES_PASSWORD"),
});

/** The arguments of ioredis' `Cluster`. */
export function redisArguments(options: { readonly redisOptions?: object }, use = "CACHE", env = ofPod) {
  const login = { username: env(`${use}_REDIS_USERNAME`), password: env(`${use}_REDIS_PASSWORD`) };
  const nodes = env(`${use}_REDIS_CLUSTER_NODES`)?.split(",");
  return [nodes, { ...options, redisOptions: { ...login, ...options.redisOptions } }] as const;
}

/** For KafkaJS. */
export const kafkaOptions = (env = ofPod) => ({
  brokers: env("KAFKA_BROKERS")?.split(","),
  sasl: {
    mechanism: env("KAFKA_SASL_MECHANISM"),
    username: env("KAFKA_SASL_USERNAME"),
    password: env("KAFKA_SASL_PASSWORD"),
  },
});

export function platformaticOptions(env = ofPod) {
  const { brokers, sasl } = kafkaOptions(env);
  return { bootstrapBrokers: brokers, sasl };
}

export const kcatArguments = () => [
  ...["-b", ofPod("KAFKA_BROKERS"), "-Xsecurity.protocol=SASL_PLAINTEXT"],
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
