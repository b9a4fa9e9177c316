/** Finds and repairs differences that no event has reported. */
import type { Field } from "./config.ts";
import { isStoredAs } from "./documents.ts";
import type { Index } from "./parts.ts";
import type { Writer } from "./writer.ts";

interface Compared {
  readonly collection: string;
  readonly fields: readonly Field[];
  readonly index: Index;
  readonly writer: Writer;
}

/**
 * Compares a collection with its view in both directions. Yields the repaired ids after each page, which it reads and repairs in one
 * go: other writes may come only between pages.
 */
export async function* compare({
  collection,
  fields,
  index,
  writer,
}: Compared): AsyncGenerator<readonly string[], void> {
  for (let after, page; (page = await writer.pageAfter(after)); after = page.ids.at(-1)) {
    const differing = new Map(page.documents.map((document) => [document.id, document]));
    for await (const { id, json } of index.stored(collection, [...differing.keys()])) {
      if (isStoredAs(differing.get(id)?.json ?? "{}", json, fields)) differing.delete(id);
    }
    const documents = [...differing.values()];
    const ids = [...documents, ...page.refused].map(({ id }) => id);
    for (const { id } of await writer.write({ ids, documents, refused: page.refused })) differing.delete(id);
    yield [...differing.keys()];
  }
  for await (const stored of index.ids(collection)) {
    for await (const { ids, documents, refused } of writer.pagesOf(stored)) {
      const present = new Set([...documents, ...refused].map(({ id }) => id));
      const surplus = ids.filter((id) => !present.has(id));
      await writer.write({ ids: surplus, documents: [], refused: [] });
      yield surplus;
    }
  }
}
