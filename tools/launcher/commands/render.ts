import { existsSync, statSync } from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import { sourceOf } from "../render/project.ts";
import { requireOneValue, requireText } from "../terminal/option-values.ts";
import { print } from "../terminal/print.ts";
import { UsageError } from "../terminal/usage-error.ts";
import { isPackage } from "../versions.ts";
import { help } from "./help.ts";

const options = {
  stack: { type: "string", short: "s", default: "local" },
  out: { type: "string" },
  help: { type: "boolean", short: "h" },
} as const;

function parse(args: readonly string[]) {
  try {
    const { values, tokens } = parseArgs({ args: [...args], options, tokens: true });
    requireOneValue(tokens);
    requireText("stack", values.stack);
    requireText("out", values.out);
    // Pulumi accepts ORGANIZATION/PROJECT/STACK, and names the stack's file after the last part.
    return { ...values, stack: values.stack.replace(/^(\w[\w.-]*\/){1,2}/, "") };
  } catch (error) {
    throw new UsageError(`${(error as Error).message}\nSee: npm run render -- --help`);
  }
}

/** `npm run render`. It has no target, because it uses neither a cluster nor a state. */
export async function renderCommand(args: readonly string[]): Promise<number> {
  const { stack, out, help: wantsHelp } = parse(args);
  if (wantsHelp === true) {
    print(help("render"));
    return 0;
  }
  const source = sourceOf(stack);
  // npm runs a script in the checkout's root, wherever the user has typed the command.
  const directory = out && path.resolve((!isPackage && process.env["INIT_CWD"]) || ".", out);
  if (directory && existsSync(directory) && !statSync(directory).isDirectory())
    throw new UsageError(`--out needs a folder, but ${directory} is a file. To get a single file, redirect the output`);
  process.chdir(source.directory);
  // The other commands should not wait for the whole program to load.
  const { render } = await import("../render/render.ts");
  return render(stack, source, directory);
}
