import { parseArgs } from "node:util";

export const usage = `Usage: bana-policies STATE [--config FILE] [--baseline] [--prune] [--format FORMAT]

Checks the state that \`pulumi stack export --file STATE\` wrote. Needs Pulumi 3.249 or later on PATH.

  --config FILE    the pack's configuration, as for --policy-pack-config
  --baseline       add today's findings to the baseline in FILE; a new FILE makes all policies mandatory
  --prune          remove repaired findings from the baseline in FILE
  --format FORMAT  text (default), markdown or sarif

Exit code: 0 without mandatory findings, 1 with some, 2 if the state could not be checked.`;

const formats = ["text", "markdown", "sarif"] as const;

export interface Options {
  readonly state: string;
  readonly config: string | undefined;
  readonly baseline: boolean;
  readonly prune: boolean;
  readonly format: (typeof formats)[number];
}

export function parseOptions(args: string[]): Options | "help" {
  try {
    return parse(args);
  } catch (cause) {
    throw new Error(`${(cause as Error).message}\n\n${usage}`, { cause });
  }
}

function parse(args: string[]): Options | "help" {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      config: { type: "string" },
      baseline: { type: "boolean", default: false },
      prune: { type: "boolean", default: false },
      format: { type: "string", default: "text" },
      help: { type: "boolean", short: "h" },
    },
  });
  const { config, baseline, prune, help } = values;
  if (help) return "help";
  const [state, ...others] = positionals;
  if (!state || others.length > 0) throw new Error("Name one state file.");
  if (config === "") throw new Error("--config is empty: name a file.");
  if (config === undefined && (baseline || prune))
    throw new Error("The baseline is part of the configuration: add --config FILE.");
  const format = formats.find((known) => known === values.format);
  if (format === undefined) throw new Error(`There is no format ${JSON.stringify(values.format)}.`);
  return { state, config, baseline, prune, format };
}
