// Runs the workers' program, which is compressed: a ConfigMap holds 1 MiB.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { compileFunction } from "node:vm";
import { brotliDecompressSync } from "node:zlib";

const source = brotliDecompressSync(readFileSync(new URL("worker.js.br", import.meta.url))).toString();
compileFunction(source, ["require"], { filename: "worker.js" })(createRequire(import.meta.url));
