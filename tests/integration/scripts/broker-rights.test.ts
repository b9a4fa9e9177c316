/** kafka.enforceClientRights, turned on in a cluster that runs. */
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { aclFiles } from "../../../components/stores/kafka/statefulset/acls.ts";
import { loginModule, mechanism } from "../../../components/stores/kafka/user.ts";
import { clientsOf } from "../../../components/settings/clients.ts";
import { kafka } from "../../../tools/local/images/kafka.ts";
import { eventually } from "../../support/eventually.ts";
import { settingsWith } from "../../support/preflight.ts";
import { Brokers } from "./brokers.ts";
import { Container } from "./container.ts";

const logins = ["nx.local", "reports", "former"];
/** First in a HashMap of Java: if it were deleted, the brokers would forget all logins at their restart. */
const removed = "p";
const config = { "offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1 };
const minutes = 60_000;
let brokers: Brokers;

const filesFor = (rights: object) => ({
  ...aclFiles(
    ["nx.local", "reports"],
    clientsOf(settingsWith({ clients: { reports: { kafka: rights } } }).clients, "kafka"),
    ["sale."],
  ),
  "other-users": "former\nreports\nwith space\n",
});
const declared = filesFor({ read: ["sale."], write: ["reports."] });

function start(login: string, line: string) {
  const kind = /producer|consumer/.exec(line)?.[0];
  return brokers.tool(`${line} --${kind ? `${kind}.` : "command-"}config /tmp/logins/${login}`, "CLIENT");
}
const as = async (login: string, line: string) => (await start(login, line).ended).output;
const write = (topic: string) => `verifiable-producer --topic ${topic} --max-messages 1`;
const read = (topic: string, group: string) =>
  `console-consumer --topic ${topic} --group ${group} --from-beginning --max-messages 1`;
const setPassword = "configs --alter --user other --add-config SCRAM-SHA-512=[password=a]";

beforeAll(async () => {
  brokers = new Brokers(await Container.of(kafka), 25510);
  const properties = (login: string) =>
    `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=${mechanism}\nsasl.jaas.config=${loginModule(login, login)}\nretries=1000\n`;
  brokers.pod.mount("logins", Object.fromEntries([...logins, removed].map((login) => [login, properties(login)])));
  await brokers.start(settingsWith({ kafka: { config } }).kafka, [...logins, removed]);
  await brokers.declare(logins);
  for (const topic of ["sale.orders", "payment.cards", "reports.daily"])
    expect(await brokers.tool(`topics --create --partitions 1 --topic ${topic}`).ended).toMatchObject({ code: 0 });
}, 15 * minutes);
afterAll(() => brokers.pod.remove());

test("without it, a client writes any topic", async () => {
  expect(await as("reports", write("payment.cards"))).toContain("producer_send_success");
});

test(
  "writers lose nothing while it is turned on, and status fails until the ACLs are there",
  async () => {
    const writers = Object.entries({ "nx.local": "sale.orders", reports: "reports.daily" }).map(([login, topic]) => {
      const writer = start(login, `verifiable-producer --topic ${topic} --throughput 10`);
      return { ...writer, topic, count: () => writer.output().split("producer_send_success").length - 1 };
    });
    const goOn = async () => {
      for (const { count } of writers) {
        const before = count();
        await eventually(() => count() > before + 10, { timeout: 180 });
      }
    };
    await goOn();
    await brokers.roll(settingsWith({ kafka: { config, enforceClientRights: true } }).kafka);
    expect(await brokers.script("check.sh", declared)).toEqual({
      code: 1,
      output: expect.stringContaining("every login may use all topics"),
    });
    expect(await brokers.job("acls", declared)).toEqual({ code: 0, output: expect.any(String) });
    await goOn();
    for (const { stop, topic, count } of writers) {
      expect((await stop()).output.match(/.*(send_error|uthoriz).*/g)).toBeNull();
      expect((await brokers.tool(`get-offsets --topic ${topic}`).ended).output).toBe(`${topic}:0:${count()}\n`);
    }
    expect(await brokers.script("check.sh", declared)).toEqual({ code: 0, output: "" });
  },
  15 * minutes,
);

test.each([
  ["reports", read("sale.orders", "reports.a"), "total of 1 messages"],
  ["reports", "topics --create --topic reports.weekly", "Created topic"],
  ["reports", write("reports.daily"), "producer_send_success"],
  ["reports", read("payment.cards", "reports.b"), "TopicAuthorizationException"],
  ["reports", read("sale.orders", "commerce"), "GroupAuthorizationException"],
  ["reports", write("sale.orders"), "TopicAuthorizationException"],
  ["reports", "topics --create --topic other", "TopicAuthorizationException"],
  ["reports", setPassword, "ClusterAuthorizationException"],
  [removed, "topics --list", "Authentication failed"],
  ["former", read("payment.cards", "any"), "total of 1 messages"],
  ["nx.local", setPassword, "Completed updating"],
])("%s: %s", async (login, line, result) => {
  expect(await as(login, line)).toContain(result);
});

test("the Job changes nothing the second time, and takes away what is no longer declared", async () => {
  expect(await brokers.job("acls", declared)).toEqual({ code: 0, output: "" });
  expect(await brokers.job("acls", filesFor({ read: ["reports."] }))).toMatchObject({ code: 0 });
  expect(await as("reports", "topics --list")).toBe("reports.daily\nreports.weekly\n");
  expect(await as("reports", write("reports.daily"))).toContain("AuthorizationException");
});
