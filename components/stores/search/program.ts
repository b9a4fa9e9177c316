import path from "node:path";
import { compressedBundle, packedOr, type Program } from "../common/bundle.ts";

export const programFile = "worker.js.br";

/** Bundles the sources in a checkout's `components/stores/search`. tools/package/prepare.mjs calls it too. */
export const bundle = (folder: string): Buffer =>
  compressedBundle({
    entryPoints: [path.join(folder, "worker/main.ts")],
    absWorkingDir: folder,
    // For stack traces, names and the comment before each file stay. A source map would not fit into the ConfigMap.
    minifySyntax: true,
    keepNames: true,
  });

export const workerProgram = (): Program =>
  packedOr(path.join(import.meta.dirname, programFile), () => bundle(import.meta.dirname));
