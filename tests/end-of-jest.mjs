/** Runs after the last test. A failed test may have left a process running, for which jest would wait for ever. */
export default function endSoon() {
  setTimeout(() => process.exit(), 10_000).unref();
}
