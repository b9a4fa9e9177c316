// Runs the workers' program, which is compressed: a ConfigMap holds 1 MiB.
const { readFileSync } = require("node:fs");
const { compileFunction } = require("node:vm");
const { brotliDecompressSync } = require("node:zlib");

const source = brotliDecompressSync(readFileSync(`${__dirname}/worker.js.br`)).toString();
compileFunction(source, ["require", "module", "exports"], { filename: "worker.js" })(require, module, exports);
