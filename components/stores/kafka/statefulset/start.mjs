// Runs the Jobs' program, which is compressed to keep its ConfigMap small.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { compileFunction } from "node:vm";
import { brotliDecompressSync } from "node:zlib";

const source = brotliDecompressSync(readFileSync(new URL("jobs.js.br", import.meta.url))).toString();
compileFunction(source, ["require"], { filename: "jobs.js" })(createRequire(import.meta.url));
