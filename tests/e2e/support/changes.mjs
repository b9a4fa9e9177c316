// Inserts and deletes rows of a PascalCase table, and consumes its events as BANA's services do: from nx.seller.*, with `payload`.
// Prints "did OP ID" for each acknowledged statement, and "got OP ID" for each event.
import { setTimeout } from "node:timers/promises";
import { Kafka, logLevel } from "kafkajs";
import pg from "pg";
import { kafkaOptions, postgresqlOptions } from "./store-options.ts";

const ignore = () => undefined;
const pool = new pg.Pool({ ...postgresqlOptions(), connectionTimeoutMillis: 5000, query_timeout: 20_000 }).on(
  "error",
  ignore,
);
await pool.query('create table public."Ticket" (id int primary key)');
await pool.query('insert into public."Ticket" values (0)');

const retry = { retries: 100, maxRetryTime: 2000 };
const consumer = new Kafka({ ...kafkaOptions(), retry, logLevel: logLevel.NOTHING }).consumer({
  groupId: "SVC-00040-TICKETS",
  retry,
});
const subscribed = () =>
  consumer.subscribe({ topic: "nx.seller.public.Ticket", fromBeginning: true }).then(() => true, ignore);
while (!(await subscribed())) await setTimeout(1000);
await consumer.run({
  eachMessage: async ({ message: { key, value } }) => {
    if (value) console.log("got", JSON.parse(value).payload.op, JSON.parse(key).payload.id);
  },
});

const did = (op, id, statement) =>
  pool.query(statement, [id]).then(({ rowCount }) => rowCount && console.log("did", op, id), ignore);
for (let id = 1; ; id++, await setTimeout(200)) {
  await did("c", id, 'insert into public."Ticket" values ($1)');
  await did("d", id - 1, 'delete from public."Ticket" where id = $1');
}
