/** Calico's selector expressions. `!` binds most tightly, then `&&`, then `||`. */
import { not, verdict } from "../verdict.ts";
import { always, matchAll, matchAny, matchLabel, never, type Label, type Matcher } from "./matcher.ts";

/** Undefined if Calico would reject the expression. `labelOf` says which label a name in the expression stands for. */
export function parseCalicoSelector(text: string, labelOf: (name: string) => Label): Matcher | undefined {
  const parser = new Parser(text, labelOf);
  const matcher = parser.isAtEnd() ? always : parser.alternatives(0);
  return parser.isAtEnd() ? matcher : undefined;
}

// Calico skips spaces and tabs, but no line breaks.
const token = (pattern: string) => new RegExp(`[ \\t]*(?:${pattern})`, "y");
const labelName = "([\\w./-]{1,512})(?![\\w./-])";

const tokens = {
  end: token("$"),
  or: token("\\|\\|"),
  and: token("&&"),
  not: token("!"),
  open: token("\\("),
  close: token("\\)"),
  openSet: token("\\{"),
  closeSet: token("\\}"),
  comma: token(","),
  all: token("all\\([ \\t]*\\)"),
  global: token("global\\([ \\t]*\\)"),
  has: token(`has\\([ \\t]*${labelName}[ \\t]*\\)`),
  label: token(labelName),
  operator: token("(==|!=|contains|starts[ \\t]*with|ends[ \\t]*with|not[ \\t]*in|in)"),
  // Strings have no escapes.
  string: token(`"([^"]*)"|'([^']*)'`),
};

const textTests: Readonly<Record<string, (value: string, part: string) => boolean>> = {
  contains: (value, part) => value.includes(part),
  startswith: (value, part) => value.startsWith(part),
  endswith: (value, part) => value.endsWith(part),
};

/** Keeps deeply nested parentheses from exhausting the call stack. */
const maxDepth = 200;

/** Each method returns undefined at a syntax error. */
class Parser {
  private readonly text: string;
  private readonly labelOf: (name: string) => Label;
  private position = 0;

  constructor(text: string, labelOf: (name: string) => Label) {
    this.text = text;
    this.labelOf = labelOf;
  }

  isAtEnd(): boolean {
    return this.skip(tokens.end);
  }

  alternatives(depth: number): Matcher | undefined {
    if (depth > maxDepth) return undefined;
    return this.joined(tokens.or, matchAny, () => this.joined(tokens.and, matchAll, () => this.negation(depth)));
  }

  private joined(operator: RegExp, join: typeof matchAll, operand: () => Matcher | undefined): Matcher | undefined {
    const operands: Matcher[] = [];
    do {
      const next = operand();
      if (next === undefined) return undefined;
      operands.push(next);
    } while (this.skip(operator));
    return operands.length === 1 ? operands[0] : join(operands);
  }

  private negation(depth: number): Matcher | undefined {
    let isNegated = false;
    while (this.skip(tokens.not)) isNegated = !isNegated;
    const matcher = this.term(depth);
    return matcher && isNegated ? (pods) => not(matcher(pods)) : matcher;
  }

  private term(depth: number): Matcher | undefined {
    if (this.skip(tokens.open)) {
      const inner = this.alternatives(depth + 1);
      return this.skip(tokens.close) ? inner : undefined;
    }
    if (this.skip(tokens.all)) return always;
    // This stands for the endpoints that are in no namespace, and so for no pod.
    if (this.skip(tokens.global)) return never;
    const present = this.take(tokens.has);
    if (present !== undefined)
      return matchLabel(this.labelOf(present), { operator: "Exists", values: [], isIncomplete: false });
    const name = this.take(tokens.label);
    return name === undefined ? undefined : this.comparison(this.labelOf(name));
  }

  private comparison(label: Label): Matcher | undefined {
    const operator = this.take(tokens.operator)?.replace(/[ \t]/g, "");
    if (operator === undefined) return undefined;
    const operand = operator === "in" || operator === "notin" ? this.set() : this.take(tokens.string);
    if (operand === undefined) return undefined;
    const test = textTests[operator];
    if (test !== undefined && typeof operand === "string") return matchText(label, (value) => test(value, operand));
    const isNegative = operator === "!=" || operator === "notin";
    return matchLabel(label, { operator: isNegative ? "NotIn" : "In", values: [operand].flat(), isIncomplete: false });
  }

  /** A set may be empty, and may end with a comma. */
  private set(): readonly string[] | undefined {
    if (!this.skip(tokens.openSet)) return undefined;
    const values: string[] = [];
    do {
      const value = this.take(tokens.string);
      if (value === undefined) break;
      values.push(value);
    } while (this.skip(tokens.comma));
    return this.skip(tokens.closeSet) ? values : undefined;
  }

  private skip(pattern: RegExp): boolean {
    return this.take(pattern) !== undefined;
  }

  /** The text that the next token captures, or undefined if another token comes next. */
  private take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.position;
    const match = pattern.exec(this.text);
    if (match === null) return undefined;
    this.position = pattern.lastIndex;
    return match[1] ?? match[2] ?? "";
  }
}

function matchText(label: Label, test: (value: string) => boolean): Matcher {
  return (pods) => {
    const value = typeof label === "string" ? pods.labels.valueOf(label) : label(pods);
    return value === undefined ? "no" : typeof value === "string" ? verdict(test(value)) : "maybe";
  };
}
