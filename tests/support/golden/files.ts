import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { parse, stringify } from "yaml";
import { differenceFrom, withDifference } from "./differences.ts";
import type { Components } from "./documents.ts";

const golden = path.resolve(import.meta.dirname, "../../golden");

/** The files of `staging` have all of it. Those of another stack have its difference from the stack named here. */
const bases: Readonly<Record<string, string>> = {
  local: "staging",
  production: "staging",
  "local-production": "production",
  "production-clients": "production",
  "staging-offered": "staging",
  "staging-required": "staging-offered",
  "production-offered": "production-clients",
  "production-required": "production-offered",
};

/** Golden files of a stack and what it plans now, both as values, so that a test shows where they differ. */
export interface Comparison {
  readonly expected: Components;
  readonly planned: Components;
}

/** One file a component. */
function filesOf(folder: string): Components {
  const files = readdirSync(folder).map((file) => {
    return [path.basename(file, ".yaml"), parse(readFileSync(path.join(folder, file), "utf8")) as object] as const;
  });
  return Object.fromEntries(files) as Components;
}

/** All resources of a stack, as the golden files have them. */
export function goldenOf(stack: string): Components {
  const [base, files] = [bases[stack], filesOf(path.join(golden, stack))];
  return base === undefined ? files : withDifference(base, goldenOf(base), files);
}

/** Compares a stack's resources with `tests/golden/<stack>`; `UPDATE_GOLDEN=1` (npm run golden) writes them there first. */
export function comparedWithGolden(stack: string, all: Components): Comparison {
  const folder = path.join(golden, stack);
  const base = bases[stack];
  const planned = base === undefined ? all : differenceFrom(base, goldenOf(base), all);
  if (process.env["UPDATE_GOLDEN"]) {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    for (const [name, component] of Object.entries(planned))
      writeFileSync(
        path.join(folder, `${name}.yaml`),
        stringify(component, { lineWidth: 0, aliasDuplicateObjects: false }),
      );
  }
  return { expected: filesOf(folder), planned };
}
