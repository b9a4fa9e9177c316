/** What the words after `npm test --` select. */
import { UsageError } from "../../tools/launcher/terminal/usage-error.ts";
import { connectorTests, policyTests, productionGate, runnableSuites, type Suite, suites } from "../suites.ts";

export const tiers = ["lint", "unit-quick", "unit-slow", "linters", "integration", "e2e"] as const;
export type Tier = (typeof tiers)[number];

const full = "full";
const rest = "rest";
const fromRecord = ["release", "stale"] as const;
const production = "production";
const help = "See: npm test -- --help";

/** What one run of `npm test` consists of. */
export interface Choice {
  readonly tiers: readonly Tier[];
  /** The suites of tier `e2e`, with only their selected files. */
  readonly suites: readonly Suite[];
}

/**
 * @param only text in the names of the tests to run, for which the words must select end-to-end tests by name
 * @throws UsageError for a word that has no meaning
 */
export function choiceOf(given: readonly string[], only?: string): Choice {
  const words = given.flatMap((word) => (word === "unit" ? ["unit-quick", "unit-slow"] : word));
  if (only !== undefined && (only === "" || words.length < 2 || words[0] !== "e2e"))
    throw new UsageError(`-t chooses among end-to-end tests of some files: npm test -- e2e NAME... -t TEXT. ${help}`);
  if (words.length === 0) return { tiers: ["unit-quick"], suites: [] };
  if (words.length === 1 && words[0] === rest)
    return { tiers: tiers.filter((tier) => tier !== "unit-quick"), suites: suitesOf(["core", productionGate.name]) };
  if (words.length === 1 && words[0] === full) return { tiers, suites: runnableSuites() };
  const named = tiers.filter((tier) => words.includes(tier));
  const names = words.filter((word) => !tiers.some((tier) => tier === word));
  if (names.includes(full)) throw new UsageError(`"${full}" runs everything, and goes with no other word. ${help}`);
  if (named.includes("e2e")) return { tiers: named, suites: names.length === 0 ? runnableSuites() : suitesOf(names) };
  if (names.length === 0) return { tiers: named, suites: [] };
  if (names.includes(rest)) throw new UsageError(`"${rest}" goes with no other word. ${help}`);
  throw new UsageError(
    `"${names.join(" ")}" is not a part of the tests: ${[full, rest, "unit", ...tiers, ...fromRecord].join(", ")}. ${help}`,
  );
}

/** A command that chooses its suites from the record of passes. */
export interface FromRecord {
  readonly command: (typeof fromRecord)[number];
  readonly minutes?: number;
}

/**
 * @param options the options that were given, by name
 * @returns undefined if the words name the tests themselves
 */
export function fromRecordOf(
  words: readonly string[],
  { minutes, ...others }: { readonly minutes?: string },
): FromRecord | undefined {
  // After `e2e`, the same word is a part of a file's name.
  const command = words.includes("e2e") ? undefined : fromRecord.find((word) => words.includes(word));
  if (minutes !== undefined && (command !== "stale" || !/^[1-9]\d*$/.test(minutes)))
    throw new UsageError(`--minutes takes a whole number above 0, as in: npm test -- stale --minutes 240. ${help}`);
  if (command === undefined) return undefined;
  const [extra] = [...words.filter((word) => word !== command), ...Object.keys(others).map((name) => `--${name}`)];
  if (extra !== undefined) throw new UsageError(`"${command}" does not go with "${extra}". Leave that out. ${help}`);
  return { command, minutes: minutes === undefined ? undefined : Number(minutes) };
}

/** Names of suites select all their files. Other words are parts of file names: of `production/` if that is among them. */
function suitesOf(words: readonly string[]): readonly Suite[] {
  const inProduction = words.includes(production);
  const folder = inProduction ? `tests/e2e/${production}` : "tests/e2e";
  const parts = words.filter(
    (word) => word !== production && ![...suites, productionGate].some(({ name }) => name === word),
  );
  const candidates = suites
    .flatMap(({ files }) => files)
    .filter((file) => file !== connectorTests && file.includes("/") === inProduction);
  const matches = (part: string) => (file: string) =>
    file === policyTests
      ? part === policyTests
      : part !== "" && `/${baseOf(file)}.test.ts`.includes(part.replace(folder, ""));
  const unknown = parts.find((part) => !candidates.some(matches(part)));
  if (unknown !== undefined) {
    const [files, names] = [candidates.map(baseOf).sort(), suites.map(({ name }) => name)];
    throw new UsageError(`${folder} has no "${unknown}": ${files.join(", ")}.\nSuites: ${names.join(", ")}. ${help}`);
  }
  const runnable = runnableSuites().flatMap(({ files }) => files);
  const selected =
    inProduction && parts.length === 0
      ? candidates.filter((file) => runnable.includes(file))
      : parts.flatMap((part) => candidates.filter(matches(part)));
  const chosen = suites
    .map((suite) => ({
      ...suite,
      files: suite.files.filter((file) => words.includes(suite.name) || selected.includes(file)),
    }))
    .filter(({ files }) => files.length > 0);
  return words.includes(productionGate.name) ? [...chosen, productionGate] : chosen;
}

const baseOf = (file: string): string => file.replace(`${production}/`, "");
