/** `npm run stack-copies`. It is a step of making a release and no test, because a team's own stack files differ from ours. */
import path from "node:path";
import { differingFiles, updateCopies } from "../support/stack-copies.ts";

const root = path.resolve(import.meta.dirname, "../..");
const args = process.argv.slice(2).join(" ");
if (!["", "--update"].includes(args)) {
  console.error("Usage: npm run stack-copies [-- --update]");
  process.exit(2);
}
if (args === "--update") updateCopies(root);
const names = differingFiles(root);
if (names.length === 0) {
  console.log("The tests' copies in tests/stacks match the stack files.");
} else {
  console.error(`These files differ from the tests' copies in tests/stacks: ${names.join(", ")}.`);
  console.error("To ship them as they are, run: npm run stack-copies -- --update && npm run golden && npm run docs");
  process.exitCode = 1;
}
