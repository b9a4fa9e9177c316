/** Brokers that were away or have lost their volumes. */
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import "../../support/search/kafka-library.ts";
import { Producer, ProduceAcks } from "@platformatic/kafka";
import { offsetsTopic } from "../../../components/contract/topics.ts";
import { kafka } from "../../../tools/local/images/kafka.ts";
import { eventually } from "../../support/eventually.ts";
import { blocksOf } from "../../support/page.ts";
import { settingsWith } from "../../support/preflight.ts";
import { Brokers } from "./brokers.ts";
import { Container } from "./container.ts";

const config = {
  "offsets.topic.num.partitions": 1,
  "transaction.state.log.num.partitions": 1,
  "log.cleaner.backoff.ms": 500,
  // The test decides when a returning broker leads.
  "auto.leader.rebalance.enable": false,
};
const settings = settingsWith({ kafka: { config } }).kafka;
const minutes = 60_000;
const patiently = { timeout: 180 };
const nodes = [0, 1, 2];
const logins = "required nx.local\n";
let brokers: Brokers;

async function succeeds(command: Promise<{ code: number | null; output: string }>): Promise<string> {
  const result = await command;
  if (result.code !== 0) throw new Error(`exit code ${result.code}: ${result.output}`);
  return result.output;
}
const tool = (line: string) => succeeds(brokers.tool(line).ended);
const shell = (line: string, env = {}) => succeeds(brokers.pod.run(["sh", "-ec", line], env));
const check = (files = {}) => brokers.script("check.sh", { logins, ...files });
const becomesHealthy = () => eventually(async () => expect(await check()).toEqual({ code: 0, output: "" }), patiently);

async function loseVolumes(lost: readonly number[]): Promise<void> {
  await Promise.all(lost.map((node) => brokers.stopNode(node, "SIGKILL")));
  for (const node of lost) await shell(`rm -r /tmp/data-${node}; mkdir /tmp/data-${node}`);
}

beforeAll(async () => {
  brokers = new Brokers(await Container.of(kafka), 25560);
  await brokers.start(settings, ["nx.local"]);
}, 15 * minutes);
afterAll(() => brokers.pod.remove());

const producerOptions = () => ({ clientId: "test", bootstrapBrokers: brokers.addresses("INTERNAL"), retries: 100 });

test(
  "a transaction hangs on a broker that returns after its marker was removed, but the offsets keep markers for a day",
  async () => {
    const transactional = { ...producerOptions(), idempotent: true, transactionalId: "a", timeout: 10 * minutes };
    const [producer, fencing] = [new Producer(transactional), new Producer(transactional)];
    const transaction = await producer.beginTransaction();
    const coordinator = Number(/Leader: (\d)/.exec(await tool("topics --describe --topic __transaction_state"))?.[1]);
    const away = (coordinator + 1) % 3;
    const topics = [offsetsTopic.name, "hasty"];
    const hasty = ["cleanup.policy=compact", "delete.retention.ms=1", "segment.ms=1", "min.cleanable.dirty.ratio=0"];
    const replicas = [away, coordinator, (away + 1) % 3].join(":");
    for (const topic of topics)
      await tool(
        `topics --create --topic ${topic} --replica-assignment ${replicas} --config ${hasty.join(" --config ")}`,
      );
    await succeeds(brokers.job("users"));
    expect(await tool(`topics --describe --topic ${offsetsTopic.name}`)).toContain("delete.retention.ms=86400000");

    const messages = (value: string, time: number) =>
      topics.map((topic) => ({ topic, key: Buffer.from("key"), value: Buffer.from(value), timestamp: BigInt(time) }));
    // With this timestamp, the transaction counts as old at once.
    await transaction.send({ messages: messages("first", Date.now() - 30 * minutes) });
    await brokers.stopNode(away);
    // Compaction removes a producer's last marker only if it has a new epoch. With Kafka's own client, every marker has. With this one,
    // only the marker of a fenced transaction does.
    await fencing.beginTransaction();
    await Promise.all([producer.close(), fencing.close()]);

    // A later marker of the same producer would end the transaction, but Kafka's clients change their producer ID every few hours.
    const successor = new Producer(producerOptions());
    // Each message makes compaction replace the segments sooner than Java starts, so the dump reads a copy of them. The copy is
    // complete only if it has the first segment, which is missing for a moment during that replacement.
    const dump = `cd "$(mktemp -d)"; cp /tmp/data-${coordinator}/hasty-0/*.log .; ls 00000000000000000000.log
      /opt/kafka/bin/kafka-dump-log.sh --print-data-log --files "$(ls "$PWD"/*.log | paste -sd,)"`;
    await eventually(async () => {
      await successor.send({ messages: messages("later", Date.now()), acks: ProduceAcks.ALL });
      const log = await shell(dump);
      expect(log).toContain("payload: later");
      expect(log).not.toMatch(/payload: first|endTxnMarker/);
    }, patiently);
    await successor.close();
    await brokers.startNode(away, settings);
    await becomesHealthy();
    await tool("leader-election --election-type preferred --all-topic-partitions");

    const hangs = /^failure: \[kafka-transaction-hangs\] partition 0 of the topic hasty .* at offset 0\..*\n$/;
    await eventually(async () => expect(await check()).toEqual({ code: 1, output: expect.stringMatching(hangs) }));
    const [header = [], row = []] = (await tool("transactions find-hanging --topic hasty"))
      .split("\n")
      .map((line) => line.split(/\s+/));
    const column = (name: string) => row[header.indexOf(name)];
    await tool(
      `transactions abort --topic hasty --partition ${column("Partition")} --start-offset ${column("StartOffset")}`,
    );
    await becomesHealthy();
  },
  15 * minutes,
);

test.each([
  ["the controller that gets the copy", 1],
  ["the other empty controller", 2],
  ["the survivor", 0],
])(
  "two lost controllers are repaired with the printed commands, if the leader was %s",
  async (_, leaderAfterSurvivor) => {
    const topic = `kept-${leaderAfterSurvivor}`;
    await tool(`topics --create --partitions 3 --topic ${topic}`);
    await tool(`verifiable-producer --topic ${topic} --max-messages 100`);
    const INTERNAL_PORT = brokers.addresses("INTERNAL")[0]?.split(":")[1];
    const leader = Number(await shell("bash /tmp/scripts/quorum.sh 127.0.0.1", { INTERNAL_PORT }));
    const [survivor = 0, receiver = 0, other = 0] = nodes.map((step) => (leader - leaderAfterSurvivor + step + 3) % 3);
    await loseVolumes([receiver, other]);

    const [printed = ""] = blocksOf("docs/lost-volumes.md", "When two Kafka controllers are lost", "sh");
    const data = "/var/lib/kafka/data";
    const commands = printed.replace(data, `/tmp/data-${survivor}`).replace(data, `/tmp/data-${receiver}`);
    await shell(`kubectl() { until [ "$1" = -- ]; do shift; done; shift; "$@"; }; cd /tmp; ${commands}`);
    await succeeds(brokers.init(receiver));
    await brokers.startNode(receiver, settings);
    await brokers.startNode(other, settings);

    await becomesHealthy();
    await tool(`verifiable-producer --topic ${topic} --max-messages 1 --value-prefix 1`);
    const read = await tool(
      `console-consumer --topic ${topic} --from-beginning --max-messages 101 --timeout-ms 120000`,
    );
    const written = [...Array.from({ length: 100 }, (_, value) => String(value)), "1.0"];
    expect(read.match(/^[\d.]+$/gm)?.sort()).toEqual(written.sort());
  },
  15 * minutes,
);

test("a user that an update has declared but not yet created is only a warning", async () => {
  expect(await check({ logins: `${logins}optional reports\n` })).toEqual({
    code: 0,
    output: expect.stringMatching(/^warning: \[kafka-logins-missing\] these users cannot log in: reports\. .*\n$/),
  });
});

test(
  "after the loss of all volumes, the check fails until the users' Job has run, and does not blame the ACLs",
  async () => {
    await loseVolumes(nodes);
    await Promise.all(nodes.map((node) => brokers.startNode(node, settings)));
    expect(await check({ "client-acls": "" })).toEqual({
      code: 1,
      output: expect.stringMatching(/^failure: \[kafka-logins-missing\] these users cannot log in: nx\.local\. .*\n$/),
    });
    await brokers.declare(["nx.local"]);
    await becomesHealthy();
  },
  15 * minutes,
);
