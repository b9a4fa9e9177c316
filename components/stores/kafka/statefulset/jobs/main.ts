/** Runs the Job that the first argument names against the brokers in BOOTSTRAP. Each Job is idempotent. */
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Connection, findErrorBy, NetworkError, ResponseError } from "@platformatic/kafka";
import { applyAcls } from "./acls.ts";
import { applyTopics, configureOffsetsTopic } from "./topics.ts";
import { applyUsers } from "./users.ts";

const { BOOTSTRAP = "", SCRIPTS = "", CREDENTIALS = "", TOPICS = "", TLS_CA, PATIENCE_SECONDS = "120" } = process.env;

const jobs: Readonly<Record<string, (broker: Connection) => Promise<void>>> = {
  users: async (broker) => {
    await applyUsers(broker, CREDENTIALS, SCRIPTS);
    // This Job is the only one that runs in every layer before Debezium starts.
    await configureOffsetsTopic(broker);
  },
  acls: (broker) => applyAcls(broker, SCRIPTS),
  topics: (broker) => applyTopics(broker, TOPICS),
};

/** The library keeps the reasons of Kafka and of the network in nested errors. */
function describe(error: unknown): string {
  const { message, serverErrorMessage, errors = [], cause } = error as Partial<AggregateError> & Record<string, string>;
  const reasons = new Set([...(errors as unknown[]), ...(cause ? [cause] : [])].map(describe));
  return [serverErrorMessage ?? message, ...reasons].join(": ");
}

/** Brokers may be restarting, and network policies may open a new pod's connections only after some seconds. */
const isTemporary = (error: unknown): boolean =>
  error instanceof ResponseError
    ? !findErrorBy(error, "canRetry", false)
    : !!findErrorBy(error as Error, "code", NetworkError.code);

async function run(name = ""): Promise<void> {
  const job = jobs[name];
  if (!job) throw new Error(`there is no Job "${name}". Give one of ${Object.keys(jobs).join(", ")}`);
  const addresses = BOOTSTRAP.split(",");
  const tls = TLS_CA ? { tls: { ca: readFileSync(TLS_CA) }, tlsServerName: true } : {};
  const deadline = Date.now() + Number(PATIENCE_SECONDS) * 1000;
  // Every broker forwards changes to the controller, so one connection is enough.
  for (let attempt = 0; ; attempt++) {
    const [host = "", port] = addresses[attempt % addresses.length]?.split(":") ?? [];
    const broker = new Connection(`nx-kafka-${name}`, { ...tls, requestTimeout: 60_000 });
    // A lost connection also fails its requests.
    broker.on("error", () => undefined);
    try {
      await broker.connect(host, Number(port));
      await job(broker);
      return;
    } catch (error) {
      if (!isTemporary(error) || Date.now() > deadline) throw error;
      console.error(`${describe(error)}. Trying the next broker.`);
      await sleep(1000);
    }
  }
}

// As process 1, Node would ignore the signal.
process.on("SIGTERM", () => process.exit(143));
run(process.argv[2]).then(
  () => process.exit(0),
  (error: unknown) => {
    console.error(describe(error));
    process.exit(1);
  },
);
