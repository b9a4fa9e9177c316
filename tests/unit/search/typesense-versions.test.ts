/** Where later versions of Typesense differ from 0.24.1, which the tests with real servers run by default. */
import { afterAll, beforeAll, beforeEach, expect, test } from "@jest/globals";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { replaceKey } from "../../../components/stores/search/worker/keys.ts";
import { TypesenseIndex } from "../../../components/stores/search/worker/typesense.ts";
import { declared } from "../../support/search/model-database.ts";

/** By method and URL. */
let answers: Record<string, object | string>;
let received: Map<string, string>;
let index: TypesenseIndex;

const server = createServer((request, response) => {
  void text(request).then((body) => {
    const line = `${request.method} ${request.url}`;
    const answer = answers[line.replace(/import\?.*/, "import")];
    received.set(line, body);
    if (typeof answer === "string") response.end(answer);
    else
      response.writeHead(answer ? 200 : 404, { "content-type": "application/json" }).end(JSON.stringify(answer ?? {}));
  });
});
const bodyOf = (line: string) => JSON.parse(received.get(line) ?? "{}") as Record<string, unknown>;

beforeAll(() => once(server.listen(0, "127.0.0.1"), "listening"));
afterAll(() => void server.close());
beforeEach(async () => {
  answers = { "GET /debug": { state: 1 }, "GET /keys": { keys: [] }, "POST /keys": {} };
  received = new Map();
  const typesense = { nodes: [`http://127.0.0.1:${(server.address() as AddressInfo).port}`], memoryLimit: 0 };
  index = new TypesenseIndex(typesense, await replaceKey({ typesense, collections: [declared] }, "secret"));
});

async function exportedIds(lines: string): Promise<string[]> {
  answers["GET /collections/new/documents/export"] = lines;
  const ids: string[] = [];
  for await (const page of index.ids("new")) ids.push(...page);
  return ids;
}

test("any version: collections that look at the same moment share each request", async () => {
  const aliases = ["a", "b", "c"];
  answers = {
    "GET /collections": [],
    "GET /aliases": { aliases: [{ name: "b", collection_name: "b1" }] },
    "POST /collections/nx_search_state/documents/import": '{"success":true}\n'.repeat(3),
  };
  let requests = 0;
  server.on("request", () => requests++);
  const look = async (alias: string) => {
    await index.collections();
    await index.save(alias, (await index.state(alias)) ?? "{}");
    return index.target(alias);
  };
  expect([await Promise.all(aliases.map(look)), requests]).toEqual([[undefined, "b1", undefined], 4]);
});

test("26 and later: the key may list synonyms and curations, which counts as `get`", () => {
  expect(bodyOf("POST /keys")["actions"]).toEqual(expect.arrayContaining(["synonyms:get", "overrides:get"]));
});

test("27 and later: an export selects no fields, with which a deletion would end it", async () => {
  expect(await exportedIds('{"id":"1","name":"a"}\n{"id":"2"}')).toEqual(["1", "2"]);
});

test.each(['{"message": "Not found."}', "Not found."])(
  "27 and later: an export that ends with %s fails",
  async (end) => {
    await expect(exportedIds(`{"id":"1"}\n${end}`)).rejects.toThrow(`Typesense has ended an export with: ${end}`);
  },
);

test("30: the new collection gets the sets of synonyms and curations", async () => {
  const sets = { synonym_sets: ["words"], curation_sets: ["offers"] };
  answers = { "GET /collections/products": sets, "PATCH /collections/new": sets };
  await index.copyTuning("products", "new");
  expect(bodyOf("PATCH /collections/new")).toEqual(sets);
  expect(bodyOf("POST /keys")["actions"]).toContain("collections:update");
});

test("a version with neither sets nor lists fails the build, which would lose the synonyms", async () => {
  answers = { "GET /collections/products": {} };
  await expect(index.copyTuning("products", "new")).rejects.toThrow("404");
});
