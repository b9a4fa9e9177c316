/** Debezium's topics. Nobody joins a group or commits offsets: each copy has its own positions, in Typesense. */
import { Consumer, findErrorBy, type SASLOptions } from "@platformatic/kafka";
import { heartbeatTopic } from "../../contract/topics.ts";
import type { Config, Login } from "./config.ts";
import type { ColumnName } from "./description.ts";
import type { Log, Positions, Reader } from "./parts.ts";
import { TopicReader, type Topic } from "./reader.ts";

/** How long it is believed which topics there are, and which brokers lead them. */
const freshFor = 2000;

export class Topics implements Log {
  readonly #config: Config["kafka"];
  readonly #login: Login;
  readonly #wake: () => void;
  readonly #tell: (line: string) => void;
  /** For everything but fetches, behind which it would wait. */
  readonly #client: Consumer;

  /** @param wake called when a reader has news */
  constructor(config: Config["kafka"], login: Login, wake: () => void, tell: (line: string) => void) {
    this.#config = config;
    this.#login = login;
    this.#wake = wake;
    this.#tell = tell;
    this.#client = this.#connect();
  }

  close(): Promise<void> {
    return this.#client.close(true);
  }

  async recent(watched: readonly ColumnName[]): Promise<Positions> {
    const found = await this.#find(watched);
    if (found.length === 0) return {};
    const topics = found.map(({ name }) => name);
    const ends = await this.#client.listOffsets({ topics });
    const starts = await this.#client.listOffsets({ topics, timestamp: BigInt(Date.now() - 60_000) });
    const offsetsOf = (topic: string) =>
      (ends.get(topic) ?? []).map((end, partition) => {
        // -1 without an event since then.
        const start = starts.get(topic)?.[partition] ?? -1n;
        return Number(start < 0n ? end : start);
      });
    return Object.fromEntries(found.map(({ name, id }) => [name, { id, offsets: offsetsOf(name) }]));
  }

  read(watched: readonly ColumnName[], from: Positions): Reader {
    const find = () => this.#find(watched);
    return new TopicReader({ client: this.#connect(), find, freshFor, from, wake: this.#wake, tell: this.#tell });
  }

  #connect(): Consumer {
    const { brokers, mechanism } = this.#config;
    const client = new Consumer({
      clientId: "nx-search-worker",
      // Required by the library.
      groupId: "unused",
      bootstrapBrokers: [...brokers],
      sasl: { mechanism: mechanism as SASLOptions["mechanism"], ...this.#login },
      autocreateTopics: false,
      connectTimeout: 3000,
      requestTimeout: 10_000,
      // A second try belongs to the broker that leads then.
      retries: 0,
    });
    client.on("error", (error: Error) => this.#tell(`Kafka: ${error.message}`));
    return client;
  }

  /** The topics of the tables and of the heartbeat. That of a table exists from its first event on. */
  async #find(watched: readonly ColumnName[]): Promise<Topic[]> {
    const { topicPrefix } = this.#config;
    const wanted = [
      { name: heartbeatTopic(topicPrefix), watched: [] },
      ...[...new Set(watched.map(({ table }) => table))].map((table) => ({
        name: `${topicPrefix}.${table}`,
        watched: watched.filter((each) => each.table === table),
      })),
    ];
    // One request for each: an unknown topic fails the whole of it.
    const found = wanted.map(async (topic) => {
      try {
        const { topics } = await this.#client.metadata({ topics: [topic.name], forceUpdate: true });
        const { id, partitions = [] } = topics.get(topic.name) ?? {};
        return id === undefined ? [] : [{ ...topic, id, leaders: partitions.map(({ leader }) => leader) }];
      } catch (error) {
        if (findErrorBy(error as Error, "apiId", "UNKNOWN_TOPIC_OR_PARTITION")) return [];
        throw error;
      }
    });
    return (await Promise.all(found)).flat();
  }
}
