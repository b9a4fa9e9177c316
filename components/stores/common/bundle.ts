/** A program as one file, with its libraries: its pods need no image but Node's, and download nothing. */
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";
import type * as Esbuild from "esbuild";
import { sha256 } from "./passwords/digest.ts";

/** Bundles and compresses sources of a checkout. */
export function compressedBundle(options: Esbuild.BuildOptions): Buffer {
  // Only stacks with such a program wait for it to load.
  const { buildSync } = createRequire(import.meta.url)("esbuild") as typeof Esbuild;
  const { outputFiles } = buildSync({
    ...options,
    bundle: true,
    write: false,
    platform: "node",
    // A stack file may still name the image of Node 24.
    target: "node24",
    format: "cjs",
    // The same code with its WebAssembly inside.
    alias: { "@platformatic/wasm-utils": "@platformatic/wasm-utils/bundled" },
    external: ["pg-native"],
    // Libraries look for optional native modules from there.
    define: { "import.meta.url": '"file:///worker.js"' },
  });
  return brotliCompressSync(outputFiles[0]?.contents ?? "", { params: { [constants.BROTLI_PARAM_QUALITY]: 6 } });
}

export interface Program {
  readonly compressed: Buffer;
  /** Does not depend on the compression. */
  readonly digest: string;
}

/** The package has its programs ready in the file `packed`. A checkout bundles them. */
export function packedOr(packed: string, bundle: () => Buffer): Program {
  const compressed = existsSync(packed) ? readFileSync(packed) : bundle();
  return { compressed, digest: sha256(brotliDecompressSync(compressed).toString()) };
}
