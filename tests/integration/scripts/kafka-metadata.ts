/** What a broker of Kafka answers about its cluster. */

export interface Partition {
  readonly replicas: readonly number[];
  readonly inSync: readonly number[];
}

export interface Cluster {
  /** Registered brokers. */
  readonly brokers: readonly number[];
  readonly topics: Readonly<Record<string, readonly Partition[]>>;
}

const int16 = (value: number): Buffer => {
  const bytes = Buffer.alloc(2);
  bytes.writeInt16BE(value);
  return bytes;
};
const int32 = (value: number): Buffer => {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
};
const string = (text: string): Buffer => Buffer.concat([int16(Buffer.byteLength(text)), Buffer.from(text)]);
const list = (items: readonly Buffer[]): Buffer => Buffer.concat([int32(items.length), ...items]);
const nodes = (ids: readonly number[]): Buffer => list(ids.map(int32));

/** The response to a Metadata request of version 1, as the protocol defines it. */
export function metadata({ brokers, topics }: Cluster): Buffer {
  const answer = Buffer.concat([
    int32(0),
    list(
      // the first one without a rack, the others with one
      brokers.map((id, index) =>
        Buffer.concat([
          int32(id),
          string(`broker-${String(id)}`),
          int32(29092),
          index === 0 ? int16(-1) : string("rack"),
        ]),
      ),
    ),
    int32(brokers[0] ?? -1),
    list(
      Object.entries(topics).map(([name, partitions]) =>
        Buffer.concat([
          int16(0),
          string(name),
          Buffer.from([0]),
          list(
            partitions.map(({ replicas, inSync }, index) =>
              Buffer.concat([int16(0), int32(index), int32(inSync[0] ?? -1), nodes(replicas), nodes(inSync)]),
            ),
          ),
        ]),
      ),
    ),
  ]);
  return Buffer.concat([int32(answer.length), answer]);
}
