/** Which suites need to run again, according to the record of their passes. */
import { policyTests, type Suite } from "../suites.ts";
import { changedSince, findCommit, versionAt } from "./git.ts";
import { type Pass, readPasses } from "./passes.ts";
import { someOf } from "./recorder.ts";

export interface Standing {
  readonly suite: Suite;
  /** Its last pass. It is missing if there is none, or if this clone lacks the commit. */
  readonly pass?: Pass;
  /** How long it is expected to take. */
  readonly minutes: number;
  /** Why it needs to run. It is missing if the last pass still holds. */
  readonly reason?: string;
}

/** What suites aim at, for one that has never been measured. */
const usualMinutes = 30;

export const minutesOf = (suite: Suite, passes: ReadonlyMap<string, Pass>): number =>
  passes.get(suite.name)?.minutes ?? suite.minutes ?? usualMinutes;

/** A changed test has not passed yet, so a suite also depends on its own files and its stack's file. */
const pathsOf = ({ covers, files, stack }: Suite): string[] => [
  ...covers,
  ...(stack === undefined ? [] : [`tests/stacks/Pulumi.${stack}.yaml`]),
  ...files.map((file) => (file === policyTests ? "policies/tests/e2e" : `tests/e2e/${file}.test.ts`)),
];

function standings(root: string, suites: readonly Suite[]): Standing[] {
  const passes = readPasses(root);
  return suites.map((suite) => {
    const pass = passes.get(suite.name);
    const minutes = minutesOf(suite, passes);
    if (pass === undefined) return { suite, minutes, reason: "no pass is recorded" };
    if (findCommit(root, pass.commit) === undefined)
      return {
        suite,
        minutes,
        reason: `Git lacks the commit ${pass.commit.slice(0, 8)}; use a clone with all history`,
      };
    const paths = pathsOf(suite);
    const changed = changedSince(root, pass.commit).filter((file) =>
      paths.some((path) => `${file}/`.startsWith(`${path}/`)),
    );
    return { suite, minutes, pass, reason: changed.length > 0 ? `${someOf(changed)} changed` : undefined };
  });
}

/** The suites whose last pass is unknown, and then those with changes since their last pass, oldest first. */
export const staleSuites = (root: string, suites: readonly Suite[]): Standing[] =>
  standings(root, suites)
    .filter(({ reason }) => reason !== undefined)
    .sort((a, b) => (a.pass?.date ?? "").localeCompare(b.pass?.date ?? ""));

/**
 * The standing of each suite for a release. No `covers` lists everything that can break its suite, so a pass only
 * counts if its commit already had the version of this release.
 */
export const releaseStandings = (root: string, suites: readonly Suite[]): Standing[] =>
  standings(root, suites).map((standing) => {
    if (standing.pass === undefined) return standing;
    const version = versionAt(root, standing.pass.commit);
    return version === versionAt(root, "HEAD") ? standing : { ...standing, reason: `it passed for version ${version}` };
  });

/** A table of the suites, and the total time of those that need to run. */
export function tableOf(rows: readonly Standing[]): string[] {
  const due = rows.filter(({ reason }) => reason !== undefined);
  const total = due.reduce((sum, { minutes }) => sum + minutes, 0);
  const line = (name: string, minutes: string, last: string, state: string) =>
    `${name.padEnd(24)}${minutes.padStart(7)}  ${last.padEnd(21)}${state}`;
  return [
    ...(rows.length === 0 ? [] : [line("Suite", "Minutes", "Last pass", "State")]),
    ...rows.map(({ suite: { name, needs }, minutes, pass, reason = "passed" }) => {
      const last = pass === undefined ? "unknown" : `${pass.date.slice(0, 10)} ${pass.commit.slice(0, 8)}`;
      return line(name, String(minutes), last, needs === undefined ? reason : `${reason}; it needs ${needs}`);
    }),
    due.length === 0 ? "No suite needs to run." : `Suites that need to run: ${due.length}, in about ${total} minutes.`,
  ];
}

/** Yields each suite that is expected to end in the time that is left when its turn comes. */
export function* fitting(rows: readonly Standing[], minutesLeft: () => number): Generator<Suite> {
  for (const { suite, minutes } of rows) if (minutes <= minutesLeft()) yield suite;
}
