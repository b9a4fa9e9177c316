/** The folder tests/stacks is a Pulumi project for the checkout's program, with copies of the stack files that we ship. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";

export const stackCopies = path.resolve(import.meta.dirname, "../stacks");

/** Whether a file with this name is Pulumi's project file or a stack's file. */
export const isPulumiFile = (name: string): boolean => /^Pulumi\.(.+\.)?yaml$/.test(name);

const filesIn = (folder: string) => readdirSync(folder).filter(isPulumiFile);

const textsIn = (folder: string, change = (text: string) => text) =>
  new Map(filesIn(folder).map((name) => [name, change(readFileSync(path.join(folder, name), "utf8"))]));

// The copy of Pulumi.yaml differs only in the path of the program, which is two folders further up.
const toCopy = (text: string) => text.replace(/^main: /m, "main: ../../");
const toOriginal = (text: string) => text.replace(/^main: \.\.\/\.\.\//m, "main: ");

function replaceFiles(folder: string, texts: ReadonlyMap<string, string>): void {
  for (const name of filesIn(folder)) rmSync(path.join(folder, name));
  for (const [name, text] of texts) writeFileSync(path.join(folder, name), text);
}

/** Gives a copy of the checkout the files that we ship, in place of any others. */
export const restoreShippedFiles = (root: string): void => replaceFiles(root, textsIn(stackCopies, toOriginal));

/** Replaces the tests' copies with the files in a checkout's root. */
export const updateCopies = (root: string): void => replaceFiles(stackCopies, textsIn(root, toCopy));

/** The names of the files that differ from their copies, or that exist in only one of the two folders. */
export function differingFiles(root: string): string[] {
  const [shipped, copies] = [textsIn(root, toCopy), textsIn(stackCopies)];
  const names = new Set([...shipped.keys(), ...copies.keys()]);
  return [...names].filter((name) => shipped.get(name) !== copies.get(name)).sort();
}
