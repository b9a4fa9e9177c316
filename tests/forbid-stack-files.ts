/**
 * Fails a test that reads Pulumi.yaml or a stack file in the checkout's root. Those files belong to the team that deploys from the
 * checkout, and a test that depended on them would block the team's updates.
 */
import fs from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { isPulumiFile } from "./support/stack-copies.ts";

const root = path.resolve(import.meta.dirname, "..");

function refuse(file: unknown): void {
  if (typeof file === "number") return;
  const name = String(file);
  const absolute = name.startsWith("file:") ? fileURLToPath(name) : path.resolve(name);
  if (path.dirname(absolute) === root && isPulumiFile(path.basename(absolute)))
    throw new Error(`A test must not read ${absolute}, which has a team's own settings. Use the copy in tests/stacks.`);
}

// All test files of a worker share Node's modules, so each file removes its guards at the end.
function guard(module: object, names: readonly string[]): void {
  for (const name of names) {
    const original = Reflect.get(module, name) as (...args: unknown[]) => unknown;
    Reflect.set(module, name, (...args: unknown[]) => {
      refuse(args[0]);
      return original(...args);
    });
    afterAll(() => void Reflect.set(module, name, original));
  }
}

guard(fs, ["readFileSync", "openSync", "copyFileSync", "cpSync", "createReadStream"]);
guard(fs.promises, ["readFile", "open", "copyFile", "cp"]);
