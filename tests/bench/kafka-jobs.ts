/** Kafka's Jobs on StatefulSets, against three brokers on this machine. It leaves out the seconds that Kubernetes needs for each Job. */
import { aclFiles } from "../../components/stores/kafka/statefulset/acls.ts";
import { topicFiles } from "../../components/stores/kafka/statefulset/pods.ts";
import { clientsOf } from "../../components/settings/clients.ts";
import { readSettings } from "../../components/settings/index.ts";
import { kafka } from "../../tools/local/images/kafka.ts";
import { Brokers } from "../integration/scripts/brokers.ts";
import { Container } from "../integration/scripts/container.ts";
import { inTurns, seconds, timesAsLong, type Measurement } from "./measure.ts";

const settingsWith = (section: string, value: object) =>
  readSettings("layer", { "layer:cluster": '{"context":"x"}', [`layer:${section}`]: JSON.stringify(value) });

const named = <T>(prefix: string, count: number, value: T): Record<string, T> =>
  Object.fromEntries(Array.from({ length: count }, (_, number) => [`${prefix}-${number}`, value]));

async function secondsOf(brokers: Brokers, ...job: Parameters<Brokers["job"]>): Promise<number> {
  const start = performance.now();
  const { code, output } = await brokers.job(...job);
  if (code !== 0) throw new Error(output);
  return (performance.now() - start) / 1000;
}

/** Runs the Jobs that an update would run for these clients, of which only the last one has this password. */
async function update(brokers: Brokers, count: number, password: string, jobs: readonly string[]): Promise<number> {
  const rights = { kafka: { read: ["sale."], write: ["reports."] } };
  const clients = clientsOf(settingsWith("clients", named("client", count, rights)).clients, "kafka");
  const logins = ["nx.local", "nx.debezium", ...clients.map(({ name }) => name)];
  const passwords = Object.fromEntries(logins.map((login) => [login, login === logins.at(-1) ? password : login]));
  let total = 0;
  for (const job of jobs) total += await secondsOf(brokers, job, aclFiles(logins, clients, []), passwords);
  return total;
}

export async function kafkaJobs(rounds = 5, topicCount = 500): Promise<Measurement[]> {
  const brokers = new Brokers(await Container.of(kafka), 25590);
  const adding = (others: number) => async () => {
    await update(brokers, others, "first", ["users", "acls"]);
    return update(brokers, others + 1, "first", ["users", "acls"]);
  };
  const rotating = (others: number) => async () => {
    await update(brokers, others + 1, "first", ["users"]);
    return update(brokers, others + 1, "second", ["users"]);
  };
  try {
    await brokers.start(settingsWith("kafka", { enforceClientRights: true }).kafka, []);
    const added = await inTurns(rounds, { alone: adding(0), beside: adding(100) });
    const rotated = await inTurns(rounds, { alone: rotating(0), beside: rotating(100) });
    const { topics } = settingsWith("kafka", { topics: named("topic", topicCount, { partitions: 3 }) }).kafka;
    return [
      timesAsLong("Kafka's Jobs add a client beside 100, vs. beside none", added.beside, 2, added.alone),
      timesAsLong("Kafka's Job rotates a client beside 100, vs. beside none", rotated.beside, 2, rotated.alone),
      seconds(`Kafka's Job creates ${topicCount} topics`, await secondsOf(brokers, "topics", topicFiles(topics)), 60),
    ];
  } finally {
    await brokers.pod.remove();
  }
}
