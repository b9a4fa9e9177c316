/**
 * The sidecar that alone has Typesense's admin key. It gives the worker a key for the declared collections, and deletes all former
 * ones: Typesense has no conditional write, and so refuses a worker that wakes up after another has taken over.
 */
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { rmSync } from "node:fs";
import { createServer, request, type IncomingMessage, type Server } from "node:http";
import { text } from "node:stream/consumers";
import { generationPattern, stateCollection, type Config } from "./config.ts";
import { explain } from "./errors.ts";
import { clientOf, type Access } from "./typesense.ts";

const description = "nx-search-worker";

/** Typesense does not limit the rights on aliases to some of them. */
const actions = [
  ...["collections:create", "collections:delete", "collections:get", "collections:list"],
  ...["documents:import", "documents:delete", "documents:export", "documents:get"],
  ...["aliases:list", "aliases:upsert", "metrics.json:list"],
  ...["synonyms:list", "synonyms:upsert", "overrides:list", "overrides:upsert"],
  // From version 26 on, reading a collection's lists counts as `get`.
  ...["synonyms:get", "overrides:get"],
  // From version 30 on, a collection names its sets of synonyms and curations.
  "collections:update",
];

async function findLeader(nodes: readonly string[], adminKey: string): Promise<string> {
  const ifLeading = async (url: string) => {
    const { state } = await clientOf(url, adminKey, 3).debug.retrieve();
    if (state !== 1) throw new Error(`${url} does not lead`);
    return url;
  };
  return Promise.any(nodes.map(ifLeading)).catch((error: AggregateError) => {
    throw new Error(`no node leads: ${explain(error.errors[0])}`);
  });
}

export async function replaceKey(
  { typesense, collections }: Pick<Config, "typesense" | "collections">,
  adminKey: string,
): Promise<Access> {
  const leader = await findLeader(typesense.nodes, adminKey);
  const client = clientOf(leader, adminKey, 20);
  const { keys } = await client.keys().retrieve();
  for (const { id } of keys.filter((key) => key.description === description)) await client.keys(id).delete();
  const names = [stateCollection, ...collections.flatMap(({ name }) => [name, generationPattern(name)])];
  const key = randomBytes(24).toString("hex");
  await client.keys().create({ description, actions, collections: names, value: key });
  return { leader, key };
}

/** Answers every request on a Unix socket with a new key. */
export function serveKeys(
  socket: string,
  config: Pick<Config, "typesense" | "collections">,
  adminKey: () => string,
): Server {
  rmSync(socket, { force: true });
  return createServer((_, response) => {
    replaceKey(config, adminKey()).then(
      (access) => response.end(JSON.stringify(access)),
      (error: unknown) => response.writeHead(503).end(explain(error)),
    );
  }).listen(socket);
}

/** Asks the sidecar. */
export async function newKey(socketPath: string): Promise<Access> {
  const asked = request({ socketPath, method: "POST", agent: false }).end();
  const [response] = (await once(asked, "response")) as [IncomingMessage];
  const body = await text(response);
  if (response.statusCode !== 200) throw new Error(`Typesense: ${body}`);
  return JSON.parse(body) as Access;
}
