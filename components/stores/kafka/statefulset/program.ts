import path from "node:path";
import { compressedBundle, packedOr, type Program } from "../../common/bundle.ts";

export const programFile = "jobs.js.br";

/** Bundles the sources in a checkout's `components/stores/kafka/statefulset`. tools/package/prepare.mjs calls it too. */
export const bundle = (folder: string): Buffer =>
  // Minified, because Pulumi's state holds the program, and is written again after each step of an update.
  compressedBundle({ entryPoints: [path.join(folder, "jobs/main.ts")], absWorkingDir: folder, minify: true });

/** The program of the Jobs that apply users, ACLs and topics. Kafka's own tools would start a JVM for each of them. */
export const jobsProgram = (): Program =>
  packedOr(path.join(import.meta.dirname, programFile), () => bundle(import.meta.dirname));
