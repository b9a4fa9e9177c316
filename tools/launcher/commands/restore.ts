import { parseArgs } from "node:util";
import type { Kubectl } from "../cluster/kubectl.ts";
import type { Target } from "../pulumi/target.ts";
import type { RestoreOptions } from "../restore/options.ts";
import { restoreRedis } from "../restore/redis.ts";
import { restoreTypesense } from "../restore/typesense.ts";
import { requireOneValue, requireText } from "../terminal/option-values.ts";
import { print } from "../terminal/print.ts";
import { UsageError } from "../terminal/usage-error.ts";
import { kubectlFor } from "./connect.ts";

type Restore = (kubectl: Kubectl, options: RestoreOptions) => Promise<boolean>;

const stores = new Map<string | undefined, Restore>([
  ["redis", restoreRedis],
  ["typesense", restoreTypesense],
]);

/** `npm run restore`: exit code 0 if the store has the backup, else 1. */
export async function restoreCommand(target: Target, args: readonly string[]): Promise<number> {
  const { restore, options } = parseArguments(args);
  const isRestored = await restore(await kubectlFor(target), options);
  print(isRestored ? "Restored." : "The restore failed.");
  return isRestored ? 0 : 1;
}

function parseArguments(args: readonly string[]): { restore: Restore; options: RestoreOptions } {
  const known = { from: { type: "string", default: "latest" }, "into-existing": { type: "boolean" } } as const;
  try {
    const { values, positionals, tokens } = parseArgs({
      args: [...args],
      options: known,
      allowPositionals: true,
      tokens: true,
    });
    requireOneValue(tokens);
    requireText("from", values.from);
    const restore = stores.get(positionals[0]);
    if (positionals.length !== 1 || restore === undefined) {
      throw new Error(`Name the store to restore: ${[...stores.keys()].join(" or ")}`);
    }
    if (!/^(latest|\d{8}T\d{6}Z)$/.test(values.from)) {
      throw new Error(
        `"${values.from}" is not the name of a backup, such as 20261130T030000Z: npm run backups lists them`,
      );
    }
    return { restore, options: { from: values.from, intoExisting: values["into-existing"] ?? false } };
  } catch (error) {
    throw new UsageError(`${(error as Error).message}\nSee: npm run restore -- --help`);
  }
}
