import type { Reporter } from "../../tools/local/report.ts";

/** Runs phases without showing or logging them. */
export const silentReporter: Reporter = {
  phase: (_title, work) => work({ path: "/dev/null", note: () => undefined, progress: () => undefined }),
  warn: () => undefined,
};
