// A Typesense client. Runs in a pod as `node --input-type=module - COMMAND ...`, with the shared configuration in its
// environment and the API key in a mounted file.
//   create NAME            creates a collection
//   collections            prints the names of all collections
//   fill NAME COUNT        writes documents with the numbers up to COUNT
//   write NAME SECONDS     writes numbered documents until /tmp/stop-NAME exists, retries each until it is
//                          acknowledged, prints its number. Fails if a document is not acknowledged within SECONDS
//   search NAME SECONDS    searches for its documents until /tmp/stop-NAME exists, retries each search until it succeeds,
//                          prints a line for it. Fails if one does not succeed within SECONDS
//   missing NAME COUNT HOST...   prints the numbers up to COUNT that a node does not have, as "HOST NUMBER"
import { existsSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { fetchTypesense } from "./store-options.ts";

/**
 * For requests that are repeated: the next one opens a new connection instead of waiting at a dead node. A single request
 * has more time, since a busy machine may need it.
 */
const repeated = { seconds: 5 };

async function request(method, path, body, { host, seconds = 30 } = {}) {
  const own = { TYPESENSE_HOST: host, TYPESENSE_API_KEY: readFileSync("/secret/APP_ENV_TYPESENSE_API_KEY", "utf8") };
  const options = {
    method,
    body: body === undefined ? undefined : JSON.stringify(body),
    signal: AbortSignal.timeout(seconds * 1000),
  };
  const response = await fetchTypesense(
    `/collections${path}`,
    options,
    (name) => own[name] ?? process.env[`APP_ENV_${name}`],
  );
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
  return text;
}

/** Repeats an operation until it succeeds. Fails when it does not within that many seconds. */
async function retry(seconds, operation) {
  const deadline = Date.now() + Number(seconds) * 1000;
  for (;;) {
    try {
      return await operation();
    } catch (error) {
      if (Date.now() > deadline) throw error;
      console.error(`retry: ${error.cause?.code ?? error.message}`);
      await sleep(200);
    }
  }
}

const commands = {
  async create(name) {
    await request("POST", "", { name, fields: [{ name: "number", type: "int32" }] });
  },

  async collections() {
    for (const { name } of JSON.parse(await request("GET", ""))) console.log(name);
  },

  async fill(name, count) {
    for (let number = 1; number <= Number(count); number++) {
      await request("POST", `/${name}/documents?action=upsert`, { id: String(number), number });
    }
  },

  async write(name, seconds) {
    for (let number = 1; !existsSync(`/tmp/stop-${name}`); number++) {
      const document = { id: String(number), number };
      await retry(seconds, () => request("POST", `/${name}/documents?action=upsert`, document, repeated));
      console.log(number);
      await sleep(50);
    }
  },

  async search(name, seconds) {
    while (!existsSync(`/tmp/stop-${name}`)) {
      await retry(seconds, () => request("GET", `/${name}/documents/search?q=*`, undefined, repeated));
      console.log("found");
      await sleep(50);
    }
  },

  async missing(name, count, ...hosts) {
    for (const host of hosts) {
      const exported = await request("GET", `/${name}/documents/export`, undefined, { host });
      const found = new Set(exported.split("\n").map((line) => (line === "" ? 0 : JSON.parse(line).number)));
      for (let number = 1; number <= Number(count); number++) if (!found.has(number)) console.log(`${host} ${number}`);
    }
  },
};

const [command, ...args] = process.argv.slice(2);
await commands[command](...args);
