/** Finds and repairs what no event has told. */
import { isDeepStrictEqual } from "node:util";
import type { Index } from "./parts.ts";
import type { Writer } from "./writer.ts";

const isSame = (a: string, b: string | undefined) =>
  b !== undefined && isDeepStrictEqual(JSON.parse(a) as unknown, JSON.parse(b) as unknown);

/**
 * Compares a collection with its view in both directions. Yields after each page, which it reads and repairs in one go: other
 * writes may come only between pages.
 *
 * @returns the number of documents that differed, those included whose events were on their way
 */
export async function* compare(collection: string, index: Index, writer: Writer): AsyncGenerator<void, number> {
  let repaired = 0;
  for (let after, page; (page = await writer.pageAfter(after)); after = page.ids.at(-1)) {
    const stored = new Map((await index.stored(collection, page.ids)).map(({ id, json }) => [id, json]));
    const documents = page.documents.filter(({ id, json }) => !isSame(json, stored.get(id)));
    const ids = [...documents, ...page.refused].map(({ id }) => id);
    repaired += ids.length - (await writer.write({ ids, documents, refused: page.refused }));
    yield;
  }
  for await (const stored of index.ids(collection)) {
    for await (const { ids, documents, refused } of writer.pagesOf(stored)) {
      const present = new Set([...documents, ...refused].map(({ id }) => id));
      const surplus = ids.filter((id) => !present.has(id));
      await writer.write({ ids: surplus, documents: [], refused: [] });
      repaired += surplus.length;
    }
    yield;
  }
  return repaired;
}
