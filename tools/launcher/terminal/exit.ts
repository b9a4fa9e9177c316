import { printError } from "./print.ts";

/** Resolves when all that was written to the stream has left this process, or cannot. */
const flushed = (stream: NodeJS.WriteStream): Promise<void> =>
  new Promise((resolve) => stream.write("", () => setImmediate(resolve)));

/**
 * Runs a command, and exits with its code once its output is delivered: `process.exit` alone drops what a pipe has not taken yet.
 * Exits explicitly, because builds that run in parallel with a failed phase cannot be cancelled.
 */
export async function exitAfter(command: () => Promise<number>): Promise<never> {
  let failure: Error | undefined;
  for (const stream of [process.stdout, process.stderr]) {
    // `console` ignores errors, such as that of a full disk. EPIPE comes from a reader that has seen enough, such as `head`.
    stream.on("error", (error: NodeJS.ErrnoException) => {
      if (error.code !== "EPIPE") failure ??= error;
    });
  }
  const code = await command();
  await flushed(process.stdout);
  if (failure) printError(`The output is incomplete: ${failure.message}`);
  await flushed(process.stderr);
  process.exit(failure && code === 0 ? 1 : code);
}
