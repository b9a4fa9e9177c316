/** The user `default` with the passwords of several generations, through the scripts that every layer has. */
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import * as pulumi from "@pulumi/pulumi";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { Redis } from "ioredis";
import type { Credential } from "../../../components/contract/credential.ts";
import { allPermissions, loginsFile } from "../../../components/stores/redis/logins/logins.ts";
import { password, RedisNodes } from "./redis-nodes.ts";
import { redisPrograms } from "./redis-programs.ts";

let nodes: RedisNodes;
const all = [0, 1, 2];

/** Gives the mounted Secret this password of the layer's own, and those of later generations. */
async function mount(own: string, ...later: string[]): Promise<void> {
  const login = (text: string) => ({ username: "default", password: pulumi.output(text) }) as Credential;
  const file = loginsFile([{ credential: login(own), later: later.map(login), permissions: allPermissions }]);
  nodes.mountLogins(await new Promise<string>((resolve) => file.apply(resolve)));
  writeFileSync(path.join(nodes.environment(0)["CREDENTIALS"] ?? "", "REDIS_PASSWORD"), own);
}

/** Those of the passwords that each node accepts without a user's name. */
const accepted = (...candidates: string[]) =>
  Promise.all(
    all.map(async (n) => {
      const answers = await Promise.all(candidates.map((candidate) => nodes.cli(n, "auth", candidate)));
      return candidates.filter((_, index) => /^OK$/m.test(answers[index] ?? "")).join();
    }),
  );

const applyLogins = async () =>
  expect(await nodes.script(0, "apply-logins.sh", { HOSTS: all.map((n) => nodes.address(n)).join(" ") })).toMatchObject(
    { code: 0 },
  );

beforeAll(async () => {
  nodes = new RedisNodes(
    { replicasPerMaster: 0, minReplicasToWrite: 0 },
    { programs: await redisPrograms(), network: 41 },
  );
  await nodes.start(0, 1);
  await mount(password, "second", "unused");
  await nodes.start(2);
});
afterAll(() => nodes.remove());

test("a new node has all passwords from its start on, and the Job gives them to the others", async () => {
  expect(await accepted(password, "second")).toEqual([password, password, `${password},second`]);
  await applyLogins();
  expect(await accepted(password, "second", "wrong")).toEqual(all.map(() => `${password},second`));
});

test("revoking generation 1 replaces the layer's own password, and never takes the applications' one away", async () => {
  const subscriber = new Redis(nodes.port, nodes.address(0), { password: "second", retryStrategy: () => null });
  await subscriber.subscribe("news");
  await mount("private", "second", "unused");
  for (const n of all) await nodes.script(n, "ready.sh");
  expect(await nodes.script(0, "cluster-init.sh")).toMatchObject({ code: 0 });
  expect(await accepted(password, "private", "second")).toEqual(all.map(() => "private,second"));
  await applyLogins();
  expect(await nodes.script(0, "cli.sh publish news still")).toEqual({ code: 0, output: "1\n" });
  subscriber.disconnect();
});

test("a later generation is revoked at once, and its connections end with the manual's command", async () => {
  const client = new Redis(nodes.port, nodes.address(0), { password: "second", retryStrategy: () => null });
  await client.on("error", () => undefined).ping();
  await mount("private", "unused again", "third");
  await applyLogins();
  expect(await accepted("second", "third")).toEqual(all.map(() => "third"));
  expect(await client.ping()).toBe("PONG");
  expect(await nodes.script(0, "cli.sh client kill type normal")).toMatchObject({ code: 0 });
  await expect(client.ping()).rejects.toThrow();
});
