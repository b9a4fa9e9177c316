import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { createAdapter } from "@socket.io/redis-adapter";
import { Redis } from "ioredis";
import { Server } from "socket.io";
import { io } from "socket.io-client";
import { sha256 } from "../../../components/stores/common/passwords/digest.ts";
import { clientPermissions } from "../../../components/stores/redis/logins/logins.ts";
import { RedisNodes } from "./redis-nodes.ts";
import { redisPrograms } from "./redis-programs.ts";

let nodes: RedisNodes;

const line = (name: string) => `${name} reset on #${sha256(`${name}-1`)} ${clientPermissions([`${name}:`])}\n`;
const users = async (n: number) => (await nodes.cli(n, "acl", "users")).split("\n");
const as = (name: string, ...command: string[]) =>
  nodes.cli(0, "--user", name, "--pass", `${name}-1`, "--no-auth-warning", ...command);

beforeAll(async () => {
  nodes = new RedisNodes(
    { config: { "notify-keyspace-events": "Ex" } },
    { programs: await redisPrograms(), network: 12 },
  );
  nodes.mountLogins(line("reports") + line("mail"));
  await nodes.start(0, 1);
});
afterAll(() => nodes.remove());

test("a node has the logins and redis.config from its start on, before any probe", async () => {
  expect(await as("reports", "acl", "whoami")).toBe("reports");
  expect(await nodes.cli(0, "config", "get", "notify-keyspace-events")).toContain("xE");
});

test.each([
  "get mail:1",
  "publish mail:1 a",
  "flushall",
  "keys *",
  "scan 0",
  "sort reports:1",
  "client tracking on",
  "cluster getkeysinslot 1 1",
  "config get requirepass",
  "acl list",
  "script flush",
  "function flush",
  "cluster failover",
  "shutdown",
])("a client may not %s", async (command) => {
  expect(await as("reports", ...command.split(" "))).toContain("NOPERM");
});

test.each([
  ["/", ["socket.io"]],
  ["/admin", ["socket.io", "socket.io#/admin#"]],
])("socket.io broadcasts between two servers in %s, with the prefixes %j", async (namespace, prefixes) => {
  await nodes.cli(0, "acl", "setuser", "chat", "reset", "on", ">chat", ...clientPermissions(prefixes).split(" "));
  const connections = [0, 1, 2, 3].map(
    () => new Redis(nodes.port, nodes.address(0), { username: "chat", password: "chat" }),
  );
  const port = 25711;
  const serve = (n: number) =>
    new Server(port + n, { adapter: createAdapter(connections[n], connections[n + 2]) }).of(namespace);
  const [first, second] = [serve(0), serve(1)];
  const browser = io(`http://127.0.0.1:${port}${namespace}`, { forceNew: true });
  browser.on("news", (acknowledge: (text: string) => void) => acknowledge("read"));
  try {
    await new Promise((resolve) => first.on("connection", resolve));
    // Answered after the subscriptions.
    await Promise.all(connections.map((each) => each.ping()));
    expect(await second.timeout(60_000).emitWithAck("news")).toEqual(["read"]);
  } finally {
    browser.close();
    await Promise.all([first.server.close(), second.server.close()]);
    await Promise.all(connections.map((each) => each.quit()));
    await nodes.cli(0, "acl", "deluser", "chat");
  }
});

test("a client may subscribe to no wider pattern", async () => {
  expect(await nodes.cli(0, "acl", "dryrun", "reports", "psubscribe", "report*")).toContain("no permissions");
});

test("the Job removes a login from the nodes that answer, and leaves one that a person has made", async () => {
  await nodes.cli(0, "acl", "setuser", "person", "on");
  nodes.mountLogins(line("reports"));
  const variables = { HOSTS: [0, 2].map((n) => nodes.address(n)).join(" ") };
  const { code, output } = await nodes.script(0, "apply-logins.sh", variables);
  expect(output).toContain(`${nodes.address(2)} does not answer`);
  expect(code).toBe(0);
  expect(await users(0)).toEqual(["default", "person", "reports"]);
});

test("the Job fails with Redis' words if a node refuses a login", async () => {
  nodes.mountLogins("reports reset +nothing\n");
  const { code, output } = await nodes.script(0, "apply-logins.sh", { HOSTS: nodes.address(0) });
  expect(output).toContain("Unknown command or category");
  expect(code).toBe(1);
});

test("a node that the Job has missed follows its Secret, also when the last login goes", async () => {
  nodes.mountLogins(line("reports"));
  await nodes.script(1, "ready.sh");
  expect(await users(1)).toEqual(["default", "reports"]);
  nodes.mountLogins(undefined);
  await nodes.script(1, "ready.sh");
  expect(await users(1)).toEqual(["default"]);
});
