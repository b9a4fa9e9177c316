import type { Component, Components } from "./documents.ts";

type Values = Readonly<Record<string, unknown>>;

/** Items of a list by their name where each has one, as containers and variables have; else by position. */
function itemsOf(list: readonly unknown[]): Values {
  const names = list.map((item) => (item as { name?: unknown } | null)?.name);
  const areNames = new Set(names).size === list.length && names.every((name) => typeof name === "string");
  return Object.fromEntries(list.map((item, index) => [`[${areNames ? String(names[index]) : String(index)}]`, item]));
}

function fieldsOf(value: unknown): Values | undefined {
  if (Array.isArray(value)) return itemsOf(value);
  return typeof value === "object" && value !== null ? (value as Values) : undefined;
}

const pathOf = (at: string, key: string) => (at === "" || key.startsWith("[") ? `${at}${key}` : `${at}.${key}`);
const keysOf = (a: Values, b: Values) => [...new Set([...Object.keys(a), ...Object.keys(b)])];

/** The paths at which two values differ, each with the value of the stack `base` and of the other one, if they have one. */
function differences(base: string, first: unknown, other: unknown, at: string): (readonly [string, Values])[] {
  if (JSON.stringify(first) === JSON.stringify(other)) return [];
  const [before, after] = [fieldsOf(first), fieldsOf(other)];
  if (before === undefined || after === undefined || Array.isArray(first) !== Array.isArray(other))
    return [[at, { ...(first !== undefined && { [base]: first }), ...(other !== undefined && { other }) }]];
  return keysOf(before, after).flatMap((key) => differences(base, before[key], after[key], pathOf(at, key)));
}

/** Undoes {@link differences}, and takes those that it has used out of `left`. Added items of a list come last. */
function changed(value: unknown, left: Map<string, Values>, at: string): unknown {
  const own = left.get(at);
  if (left.delete(at)) return own?.["other"];
  const fields = fieldsOf(value);
  if (fields === undefined) return value;
  const entry = (key: string) => [key, changed(fields[key], left, pathOf(at, key))] as const;
  const known = Object.keys(fields).map(entry);
  const prefix = Array.isArray(value) ? `${at}[` : pathOf(at, "");
  const added = [...left.keys()]
    .filter((path) => path.startsWith(prefix))
    .map((path) => path.slice(at.length).replace(/^\./, ""));
  const all = [...known, ...added.map(entry)].filter(([, item]) => item !== undefined);
  return Array.isArray(value) ? all.map(([, item]) => item) : Object.fromEntries(all);
}

type Combine = (title: string, first: Component, second: Component) => (readonly [string, unknown])[];

/** Combines two sets of components resource by resource; components of which nothing is left are left out. */
function combined(first: Components, second: Components, combine: Combine): Components {
  return Object.fromEntries(
    keysOf(first, second).flatMap((name) => {
      const [a = {}, b = {}] = [first[name], second[name]];
      const resources = keysOf(a, b)
        .sort()
        .flatMap((title) => combine(title, a, b));
      return resources.length === 0 ? [] : [[name, Object.fromEntries(resources)]];
    }),
  );
}

/** A stack as its difference from the stack `base`; a resource that only it has is whole. */
export const differenceFrom = (base: string, ofBase: Components, ofOther: Components): Components =>
  combined(ofBase, ofOther, (title, first, other) => {
    if (!(title in first)) return [[`${title} (not in ${base})`, other[title]]];
    if (!(title in other)) return [[`${title} (in ${base} only)`, null]];
    const found = differences(base, first[title], other[title], "");
    return found.length === 0 ? [] : [[title, Object.fromEntries(found)]];
  });

/** The stack that has this difference from the stack `base`. */
export const withDifference = (base: string, ofBase: Components, difference: Components): Components =>
  combined(ofBase, difference, (title, first, changes) => {
    if (changes[title] === null || `${title} (in ${base} only)` in changes) return [];
    if (!(title in first)) return [[title.replace(` (not in ${base})`, ""), changes[title]]];
    const paths = (changes[title] ?? {}) as Readonly<Record<string, Values>>;
    return [[title, changed(first[title], new Map(Object.entries(paths)), "")]];
  });
