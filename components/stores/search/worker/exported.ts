/** Reads what Typesense exports. */
import type { Readable } from "node:stream";
import type { Document } from "./parts.ts";

/** An export that fails has sent its status 200 already: the error is its last line, as JSON or as text. */
export function documentOf(json: string): Document {
  try {
    const { id } = JSON.parse(json) as { id?: unknown };
    if (typeof id === "string") return { id, json };
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  throw new Error(`Typesense has ended an export with: ${json.slice(-200)}`);
}

/** Yields one document at a time. Node's readline would read a thousand lines ahead, whatever their size. */
export async function* documentsIn(exported: Readable): AsyncGenerator<Document> {
  let rest = "";
  for await (const chunk of exported.setEncoding("utf8") as AsyncIterable<string>) {
    const [first = "", ...others] = chunk.split("\n");
    const lines = [rest + first, ...others];
    rest = lines.pop() ?? "";
    yield* lines.filter(Boolean).map(documentOf);
  }
  if (rest !== "") yield documentOf(rest);
}
