#!/usr/bin/env node
// The command `bana-policies`: reports the findings of an exported state, and maintains their baseline.
import { counted } from "../crossguard/finding.ts";
import { analyze, type Analysis } from "./analyze.ts";
import { ConfigFile } from "./config-file.ts";
import { markdownOf } from "./markdown.ts";
import { parseOptions, usage, type Options } from "./options.ts";
import { sarifOf } from "./sarif.ts";
import { plainTextOf } from "./text.ts";

const formats = { text: plainTextOf, markdown: markdownOf, sarif: sarifOf };

/** @returns the exit code */
function run(options: Options): number {
  const { state, config, baseline, prune, format } = options;
  const file = config === undefined ? undefined : new ConfigFile(config, { mayBeMissing: baseline });
  const analysis = file && (baseline || prune) ? updateBaseline(file, options) : analyze(state, file?.content ?? {});
  process.stderr.write(analysis.warnings);
  console.log(formats[format](analysis, config ?? state));
  return analysis.findings.some(({ isMandatory }) => isMandatory) ? 1 : 0;
}

/** @returns the analysis with the new baseline */
function updateBaseline(file: ConfigFile, { state, baseline, prune }: Options): Analysis {
  file.enableBaseline();
  const before = analyze(state, file.content);
  if (prune && before.warnings.includes("could not decrypt")) {
    throw new Error(
      `The secrets of ${state} cannot be decrypted, so findings in them would seem repaired. ` +
        "Give this command the stack's passphrase or login, or export the state with --show-secrets.",
    );
  }
  const acceptable = before.findings.filter(({ isAcceptable }) => isAcceptable).flatMap(({ entries }) => entries);
  const added = baseline ? file.add(acceptable) : 0;
  const removed = prune ? file.remove(before.repaired) : 0;
  const after = analyze(state, file.content);
  file.save();
  console.error(`${file.path}: added ${counted(added, "entry", "entries")} to the baseline, removed ${removed}.`);
  return after;
}

try {
  const options = parseOptions(process.argv.slice(2));
  if (options === "help") console.log(usage);
  else process.exitCode = run(options);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
}
