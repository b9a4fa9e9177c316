import { sections } from "../../../support/clients-page.ts";
import { exec, type Named } from "../kubernetes.ts";
import { startIn } from "../running.ts";

/**
 * What the programs of docs/clients.md do here instead of their last paragraph, which uses the client once and closes it: the
 * function `operation`, which is called again and again.
 */
const operations: Readonly<Record<string, string>> = {
  "node-pg.mjs": `
    const operation = (number) => pool.query("insert into example.notes (text) values ($1)", [number]);`,
  "typeorm.mjs": `
    const operation = (number) => source.getRepository(Note).save({ text: String(number) });`,
  // The braces put the keys of all clients at one master.
  "ioredis.mjs": `
    const operation = (number) => cluster.set("{example}:ioredis", number, "EX", 60);`,
  "node-redis.mjs": `
    const operation = (number) => cluster.set("{example}:node-redis", number, { expiration: { type: "EX", value: 60 } });`,
  // A new master may not have the last jobs of the old one, which nobody ends.
  "bullmq.mjs": `
    const operation = async (number) => {
      const job = await queue.add("increment", { number }, { removeOnComplete: true });
      await job.waitUntilFinished(events, 60_000);
    };`,
  "kafkajs.mjs": `
    const arrived = new Map();
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => arrived.get(String(message.value))?.() });
    const operation = (number) =>
      new Promise((resolve, reject) => {
        arrived.set(String(number), resolve);
        producer.send({ topic, messages: [{ value: String(number) }] }).catch(reject);
      });`,
  "typesense.mjs": `
    await client.collections().create({ name: "example", fields: [{ name: "text", type: "string" }] });
    const operation = (number) => client.collections("example").documents().upsert({ id: "1", text: String(number) });`,
};

/**
 * Starts ten operations at a time, like a service with several requests. Prints the number of each that has ended, its start
 * in milliseconds since the epoch, and its error or null.
 */
const repeat = `
  let last = 0;
  const run = async (number) => {
    const start = Date.now();
    const error = await operation(number).then(() => null, ({ message }) => message);
    console.log(JSON.stringify([number, start, error]));
  };
  setInterval(() => Array.from({ length: 10 }, () => run(++last)), 2000);`;

/** The same with kcat: what one process sends, another one receives. kcat reads its input by blocks of 1 KiB. */
const repeatKcat = String.raw`
  n=0
  while sleep 0.2; do
    n=$((n + 1)) && printf '%-1023s\n' "[$n,$(date +%s%3N),null]"
  done | kcat -F kafka.conf -P -t nx.example.notes &
  kcat -F kafka.conf -C -t nx.example.notes -o beginning -q -u | grep --line-buffered '^\['`;

function command(file: string, text: string): string[] {
  const setUp = text.slice(0, text.lastIndexOf("\n\n"));
  if (file === "kcat.sh") return ["sh", "-c", ["cd /tmp", setUp, repeatKcat].join("\n")];
  const operation = operations[file];
  if (operation === undefined) throw new Error(`there is no operation for ${file} of docs/clients.md`);
  return ["node", "--input-type=module", "--eval", [setUp, operation, repeat].join("\n")];
}

const programs = sections
  .flat()
  .filter(({ file, expected }) => expected !== undefined && !["migrate.mjs", "platformatic.mjs"].includes(file));

/** The programs of docs/clients.md that have a client. */
export const pageClients: readonly string[] = programs.map(({ file }) => file);

/** An operation that has ended. Times are in milliseconds since the epoch. */
export interface Operation {
  readonly start: number;
  readonly end: number;
  readonly error: string | null;
}

/** A program of docs/clients.md that uses its client continuously. */
export interface PageClient {
  readonly file: string;
  /** By number, from 1. */
  readonly operations: ReadonlyMap<number, Operation>;
  /** Lines of its standard error. */
  readonly log: readonly string[];
}

/** Starts all clients of docs/clients.md in a pod. */
export function startPageClients(pod: Named): readonly PageClient[] {
  return programs.map(({ file, text }) => {
    const ended = new Map<number, Operation>();
    const log: string[] = [];
    startIn(pod, command(file, text), {
      onLine: (line) => {
        const [number, start, error] = JSON.parse(line) as [number, number, string | null];
        ended.set(number, { start, end: Date.now(), error });
      },
      onErrorLine: (line) => log.push(line),
    });
    return { file, operations: ended, log };
  });
}

/** Ends all processes of the pod but its first. */
export const stopPageClients = (pod: Named): Promise<string> => exec(pod, ["sh", "-c", "kill -TERM -1"]);
