/** `npm test -- release` and `npm test -- stale`, which choose their suites from the record of passes. */
import { UsageError } from "../../tools/launcher/terminal/usage-error.ts";
import { releaseGate, runnableSuites, type Suite, suites } from "../suites.ts";
import type { Recorder } from "./recorder.ts";
import type { Part, Results } from "./results.ts";
import { fitting, releaseStandings, staleSuites, tableOf } from "./stale.ts";
import { interruption } from "./step.ts";

export interface Runner {
  readonly root: string;
  readonly print: (line: string) => void;
  readonly recorder: Recorder;
  readonly results: Results;
  /** Runs a whole suite on a new cluster. */
  readonly runOf: (suite: Suite) => Part["run"];
}

/** Runs the suites of the gate that have not passed for this release yet. Returns the exit code. */
export async function runReleaseGate({ root, print, recorder, results, runOf }: Runner): Promise<number> {
  const obstacle = recorder.obstacle();
  if (obstacle !== undefined)
    throw new UsageError(`The gate cannot record passes, because ${obstacle}. Change that, and run it again.`);
  const rows = releaseStandings(root, releaseGate);
  for (const line of tableOf(rows)) print(line);
  const due = rows.filter(({ reason }) => reason !== undefined);
  if (due.length === 0) return 0;
  await results.runInTurn(
    due.map(({ suite }) => ({
      words: ["e2e", suite.name],
      repeatedBy: ["release"],
      run: recorder.recording(suite, { required: true }, runOf(suite)),
    })),
  );
  return results.summarize();
}

/** Lists the stale suites. If `minutes` is given, it also runs those that fit into that time. Returns the exit code. */
export async function runStale({ root, print, recorder, results, runOf }: Runner, minutes?: number): Promise<number> {
  const rows = staleSuites(root, suites);
  for (const line of tableOf(rows)) print(line);
  const runnable = rows.filter(({ suite }) => runnableSuites().includes(suite));
  if (minutes === undefined || runnable.length === 0) return 0;
  const shortest = Math.min(...runnable.map((row) => row.minutes));
  if (shortest > minutes) throw new UsageError(`No stale suite is that short. Use at least --minutes ${shortest}.`);
  const begun = performance.now();
  for (const suite of fitting(runnable, () => minutes - Math.floor((performance.now() - begun) / 60_000))) {
    await results.runInTurn([{ words: ["e2e", suite.name], run: recorder.recording(suite, {}, runOf(suite)) }]);
    if (interruption.signal.aborted) break;
  }
  const left = staleSuites(root, suites).map(({ suite }) => suite.name);
  const code = results.summarize(left.length === 0 ? [] : [`Still stale: ${left.join(", ")}`]);
  return interruption.signal.aborted ? 1 : code;
}
