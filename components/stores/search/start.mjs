// Runs the workers' program, which is compressed: a ConfigMap holds 1 MiB.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { compileFunction } from "node:vm";
import { brotliDecompressSync } from "node:zlib";

const source = brotliDecompressSync(readFileSync(new URL("worker.js.br", import.meta.url))).toString();

/** Adds the source files to a stack trace. In the bundle, each begins with its name in a comment. */
function withSources(stack) {
  const lines = source.split("\n");
  return stack.replace(/\bworker\.js:(\d+)/g, (place, line) => {
    const comment = lines.slice(0, Number(line)).findLast((each) => /^\/\/ \S+$/.test(each));
    return comment ? `${comment.slice(3)}, ${place}` : place;
  });
}

process.on("uncaughtException", (error) => {
  console.error(withSources(String(error?.stack ?? error)));
  process.exit(1);
});
compileFunction(source, ["require", "withSources"], { filename: "worker.js" })(
  createRequire(import.meta.url),
  withSources,
);
