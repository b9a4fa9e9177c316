/** Reduces a view to the rows that one document is made from, and to the values that its query makes equal among them. */
import type { Description, Relation } from "./description.ts";
import { parseTree, textOf, type Node } from "./node-tree.ts";

/** A value as a concatenation: a number stands for a column or for something computed, a string is one character. */
export type Term = readonly (number | string)[];

/** One use of a table. A table that is joined twice has two. */
export interface Read {
  readonly table: Relation;
  readonly columns: ReadonlyMap<string, Term>;
}

export interface Join {
  readonly id: Term;
  readonly reads: readonly Read[];
  readonly equalities: readonly (readonly [Term, Term])[];
}

/** The columns of a table or query, by their numbers. */
type Row = (column: number) => Term;

interface Scope {
  readonly query: Node;
  readonly outer: Scope | undefined;
  /** The entries of the range table by their numbers, and the subqueries in expressions. */
  readonly rows: Map<number | Node, Row>;
  /** Whether this is a recursive query within itself: one round shows how its rows refer to each other. */
  readonly isRepeated?: boolean;
  /** The subquery of the `in` that is being read. */
  readonly compared?: Row;
}

/** PostgreSQL's RTEKind, SetOperation and CoercionForm, and the object ids of functions. */
const entryKind = { relation: 0, subquery: 1, join: 2, with: 6, group: 9 };
const union = 1;
const castForms = [1, 2];
const functions = { concat: 3058, concat_ws: 3059, format: 3539 };
const casts = ["RELABELTYPE", "COERCEVIAIO", "COERCETODOMAIN", "COLLATEEXPR", "ARRAYCOERCEEXPR"];
/** If a view has more combinations than this, those that differ most from the first are skipped. */
const maxJoins = 100;

function remembered<Key, Result>(known: Map<Key, Result>, key: Key, make: () => Result): Result {
  if (!known.has(key)) known.set(key, make());
  return known.get(key) as Result;
}

function lazy(row: Row): Row {
  const known = new Map<number, Term>();
  return (column) => remembered(known, column, () => row(column));
}

const above = (scope: Scope, levels: number): Scope =>
  levels > 0 && scope.outer ? above(scope.outer, levels - 1) : scope;

const isConstant = (node: Node): boolean => !["VAR", "PARAM"].includes(node.type) && node.children().every(isConstant);

/** One walk through a view, with one alternative of each `union`, `or`, `case` and `coalesce`. */
class Walk {
  readonly reads: Read[] = [];
  readonly equalities: [Term, Term][] = [];
  /** The number of alternatives at each choice. */
  readonly choices: number[] = [];
  isAtId = false;
  readonly #description: Description;
  readonly #treeOf: (text: string | null) => Node | undefined;
  readonly #chosen: readonly number[];
  /** `create or replace` can make views read each other in a circle. */
  readonly #entered = new Set<Relation>();
  #values = 0;

  constructor(description: Description, treeOf: (text: string | null) => Node | undefined, chosen: readonly number[]) {
    this.#description = description;
    this.#treeOf = treeOf;
    this.#chosen = chosen;
  }

  relation(relation: Relation | undefined): Row {
    if (!relation || this.#entered.has(relation)) return this.#unknownRow();
    if (relation.kind !== "v") return this.#table(relation);
    this.#entered.add(relation);
    const row = this.#query(this.#treeOf(relation.query), undefined);
    this.#entered.delete(relation);
    return row;
  }

  #table(table: Relation): Row {
    const row: Row = lazy((number) => {
      const query = this.#treeOf(table.columns.find((column) => column.number === number)?.generation ?? null);
      return query ? this.#term(query, { query, outer: undefined, rows: new Map([[1, row]]) }) : this.#unknown();
    });
    this.reads.push({ table, columns: new Map(table.columns.map(({ name, number }) => [name, row(number)])) });
    return row;
  }

  #query(query: Node | undefined, outer: Scope | undefined, isRepeated = false): Row {
    if (!query) return this.#unknownRow();
    const open = () => {
      const scope: Scope = { query, outer, rows: new Map(), isRepeated };
      const operation = query.one("setOperations");
      this.#from(query.one("jointree"), scope);
      const selected: Row = (column) => this.#term(targets[column - 1]?.one("expr"), scope);
      return { scope, row: operation ? this.#setOperation(operation, scope) : lazy(selected) };
    };
    const targets = query.all("targetList");
    const { scope, row } = open();
    for (const node of [...targets, ...query.all("havingQual")]) this.#subqueriesIn(node, scope);
    // A window, `distinct on` and `limit` make a row depend on other rows of the query: those that are equal in these columns.
    const groups = [
      ...query.all("windowClause").map((window) => window.all("partitionClause")),
      ...(query.text("hasDistinctOn") === "true" ? [query.all("distinctClause")] : []),
      ...(query.one("limitCount") ? [[]] : []),
    ];
    for (const group of groups) {
      const other = open().row;
      for (const clause of group) {
        const column = 1 + targets.findIndex((each) => each.text("ressortgroupref") === clause.text("tleSortGroupRef"));
        this.equalities.push([row(column), other(column)]);
      }
    }
    return row;
  }

  #setOperation(node: Node | undefined, scope: Scope): Row {
    if (node?.type !== "SETOPERATIONSTMT") return this.#entry(node?.number("rtindex") ?? 0, scope);
    const [left, right] = [node.one("larg"), node.one("rarg")];
    if (node.number("op") === union)
      return this.#setOperation(scope.isRepeated ? left : this.#choose([left, right]), scope);
    const [kept, other] = [this.#setOperation(left, scope), this.#setOperation(right, scope)];
    for (const n of scope.query.all("targetList").keys()) this.equalities.push([kept(n + 1), other(n + 1)]);
    return kept;
  }

  #from(node: Node | undefined, scope: Scope): void {
    if (node?.type === "RANGETBLREF") this.#entry(node.number("rtindex"), scope);
    for (const inner of ["fromlist", "larg", "rarg"].flatMap((field) => node?.all(field) ?? []))
      this.#from(inner, scope);
    for (const condition of node?.all("quals") ?? []) {
      this.#subqueriesIn(condition, scope);
      this.#condition(condition, scope);
    }
  }

  #entry(number: number, scope: Scope): Row {
    const entry = scope.query.all("rtable")[number - 1];
    return remembered(scope.rows, number, () => {
      const listed = (field: string) => lazy((column) => this.#term(entry?.all(field)[column - 1], scope));
      switch (entry?.number("rtekind")) {
        case entryKind.relation:
          return this.relation(this.#description.relations.find(({ oid }) => oid === entry?.text("relid")));
        case entryKind.subquery:
          return this.#query(entry?.one("subquery"), scope);
        case entryKind.join:
          return listed("joinaliasvars");
        case entryKind.group:
          return listed("groupexprs");
        case entryKind.with: {
          const owner = above(scope, entry?.number("ctelevelsup") ?? 0);
          const named = owner.query.all("cteList").find((each) => each.text("ctename") === entry?.text("ctename"));
          return this.#query(named?.one("ctequery"), owner, entry?.text("self_reference") === "true");
        }
        default:
          if (entry) this.#subqueriesIn(entry, scope);
          return this.#unknownRow();
      }
    });
  }

  #subqueriesIn(node: Node, scope: Scope): void {
    if (node.type === "SUBLINK") this.#subquery(node, scope);
    for (const child of node.children()) if (child.type !== "QUERY") this.#subqueriesIn(child, scope);
  }

  #subquery(node: Node, scope: Scope): Row {
    return remembered(scope.rows, node, () => {
      const compared = this.#query(node.one("subselect"), scope);
      this.#condition(node.one("testexpr"), { ...scope, compared });
      return compared;
    });
  }

  /** Whether a condition can make two values of rows equal. */
  #equates(node: Node): boolean {
    const args = node.all("args");
    if (node.text("boolop") === "not") return args[0]?.type === "DISTINCTEXPR";
    if (node.type === "BOOLEXPR") return args.some((each) => this.#equates(each));
    return node.type.endsWith("OPEXPR") && this.#operator(node) === "=" && !args.some(isConstant);
  }

  #condition(node: Node | undefined, scope: Scope): void {
    if (!node || !this.#equates(node)) return;
    const [kind, args] = [node.text("boolop"), node.all("args")];
    if (kind === "and" || kind === "or") {
      for (const each of kind === "or" ? [this.#choose(args)] : args) this.#condition(each, scope);
      return;
    }
    const [left, right] = kind === "not" ? (args[0]?.all("args") ?? []) : args;
    this.equalities.push([this.#term(left, scope), this.#term(right, scope)]);
  }

  #term(node: Node | undefined, scope: Scope): Term {
    if (!node) return this.#unknown();
    const term = (inner: Node | undefined) => this.#term(inner, scope);
    const oneOf = (nodes: readonly Node[]) =>
      term(this.#choose(nodes.filter((each) => each.text("constisnull") !== "true")));
    const [text, args] = [textOf(node), node.all("args")];
    if (text !== undefined) return [...text];
    if (casts.includes(node.type)) return term(node.one("arg"));
    if (this.#operator(node) === "||") return args.flatMap(term);
    switch (node.type) {
      case "VAR":
        return this.#entry(node.number("varno"), above(scope, node.number("varlevelsup")))(node.number("varattno"));
      case "PARAM":
        return scope.compared?.(node.number("paramid")) ?? this.#unknown();
      case "SUBLINK":
        return this.#subquery(node, scope)(1);
      case "AGGREF":
        // The value of one of the rows. An id would depend on all others too.
        return ["min", "max"].includes(this.#description.operators[node.text("aggfnoid")] ?? "") && !this.isAtId
          ? term(args[0]?.one("expr"))
          : this.#unknown();
      case "NULLIFEXPR":
        return term(args[0]);
      case "COALESCEEXPR":
      case "ARRAYEXPR":
        return oneOf([...args, ...node.all("elements")]);
      case "CASEEXPR":
        return oneOf([...args.flatMap((each) => each.all("result")), ...node.all("defresult")]);
      default:
        return (node.type === "FUNCEXPR" ? resultOf(node, term) : undefined) ?? this.#unknown();
    }
  }

  #operator(node: Node): string | undefined {
    return this.#description.operators[node.text("opno")];
  }

  #choose<Item>(alternatives: readonly Item[]): Item | undefined {
    return alternatives[this.#chosen[this.choices.push(alternatives.length) - 1] ?? 0];
  }

  #unknown(): Term {
    return [this.#values++];
  }

  #unknownRow(): Row {
    return lazy(() => this.#unknown());
  }
}

/** Only a function that casts or concatenates has such a value. */
function resultOf(call: Node, term: (node: Node | undefined) => Term): Term | undefined {
  const [id, [first, ...rest]] = [call.number("funcid"), call.all("args")];
  if (castForms.includes(call.number("funcformat"))) return term(first);
  if (id === functions.concat) return [first, ...rest].flatMap(term);
  if (id === functions.concat_ws)
    return rest
      .flatMap((each) => [first, each])
      .slice(1)
      .flatMap(term);
  const pieces = id === functions.format ? textOf(first)?.split("%s") : undefined;
  if (pieces?.some((piece) => piece.includes("%"))) return undefined;
  return pieces?.flatMap((piece, n) => [...(n > 0 ? term(rest[n - 1]) : []), ...piece]);
}

/** One join for each way in which a document can come about. */
export function joinsOf(documents: Relation, description: Description): Join[] {
  const trees = new Map<string, Node | undefined>();
  const treeOf = (text: string | null) => remembered(trees, text ?? "", () => parseTree(text ?? ""));
  const column = documents.columns.find(({ name }) => name === "id")?.number ?? 0;
  const joins: Join[] = [];
  const open: (readonly number[])[] = [[]];
  for (const chosen of open) {
    const walk = new Walk(description, treeOf, chosen);
    const row = walk.relation(documents);
    walk.isAtId = true;
    const id = row(column);
    if (joins.push({ id, reads: walk.reads, equalities: walk.equalities }) === maxJoins) break;
    for (const [skipped, count] of walk.choices.slice(chosen.length).entries()) {
      for (let other = 1; other < count; other++) open.push([...chosen, ...Array<number>(skipped).fill(0), other]);
    }
  }
  return joins;
}
