/** Reads a `pg_node_tree`, the form in which PostgreSQL stores a view. Unlike the view's SQL, it is read without any lock. */

export type Value = Node | string | null | readonly Value[];

export class Node {
  readonly type: string;
  /** Only a constant's bytes are more than one value. */
  readonly fields = new Map<string, Value[]>();

  constructor(type: string) {
    this.type = type;
  }

  /** The node in a field, or those of its list. */
  all(field: string): Node[] {
    return nodesIn(this.fields.get(field) ?? null);
  }

  one(field: string): Node | undefined {
    return this.all(field)[0];
  }

  text(field: string): string {
    const value = this.fields.get(field)?.[0];
    return typeof value === "string" ? value : "";
  }

  number(field: string): number {
    return Number(this.text(field));
  }

  children(): Node[] {
    return nodesIn([...this.fields.values()]);
  }
}

function nodesIn(value: Value): Node[] {
  if (value === null || typeof value === "string") return [];
  return value instanceof Node ? [value] : value.flatMap(nodesIn);
}

/** The first node in a text such as `({QUERY :rtable (...) :limitCount <>})`. */
export function parseTree(text: string): Node | undefined {
  const tokens = text.match(/(?:\\[^]|[^ \n\t(){}\\])+|[(){}]/g) ?? [];
  let at = 0;
  const until = (end: RegExp) => {
    const values: Value[] = [];
    while (at < tokens.length && !end.test(tokens[at] ?? "")) values.push(value());
    return values;
  };
  const node = () => {
    const read = new Node(tokens[at++] ?? "");
    // A field's first value may be a name that begins with a colon.
    while (tokens[at]?.startsWith(":")) read.fields.set(tokens[at++]?.slice(1) ?? "", [value(), ...until(/^[:}]/)]);
    return read;
  };
  const value = (): Value => {
    const token = tokens[at++] ?? "<>";
    if (token !== "(" && token !== "{") return token === "<>" ? null : token;
    const inner = token === "(" ? until(/^\)/) : node();
    at++;
    return inner;
  };
  return nodesIn(value())[0];
}

/** Object ids of `text` and `varchar`, and of a literal that has no type yet. */
const types = { text: [25, 1043], unknown: 705 };

/** The value of a constant of a text type. */
export function textOf(node: Node | undefined): string | undefined {
  if (node?.type !== "CONST" || node.text("constisnull") === "true") return undefined;
  // LENGTH [ BYTE ... ]
  const bytes = Buffer.from(node.fields.get("constvalue")?.slice(2, -1).map(Number) ?? []);
  if (node.number("consttype") === types.unknown) return bytes.subarray(0, -1).toString();
  return types.text.includes(node.number("consttype")) ? bytes.subarray(4).toString() : undefined;
}
