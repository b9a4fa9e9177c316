import * as pulumi from "@pulumi/pulumi";

/**
 * Holds resources back until a check has passed. Pulumi awaits what `dependsOn` promises before it registers a resource, and
 * registers children after their parent: a promise of an empty list makes them wait, and adds no dependency.
 */
export class Gate {
  /** For `dependsOn` of what waits. */
  readonly passed: Promise<[]>;
  open!: () => void;
  /** Ends the program with an error. */
  refuse!: (reason: Error) => void;

  /** @throws Error if a refusal would not be safe with this SDK */
  constructor() {
    requireKnownShutdown();
    this.passed = new Promise((resolve, reject) => {
      this.open = () => {
        resolve([]);
      };
      this.refuse = (reason) => {
        keepUnregistered();
        reject(reason);
      };
    });
  }
}

/** Whether {@link keepUnregistered} fits cannot be tried: if it does not, the try deletes the stack. */
function requireKnownShutdown(): void {
  const monitor = pulumi.runtime.getMonitor();
  // Without an engine, as in unit tests, nothing is deleted.
  if (monitor === undefined || "mocks" in monitor) return;
  const source = String((pulumi.runtime as Record<string, unknown>)["signalAndWaitForShutdown"]);
  if ("signalAndWaitForShutdown" in monitor && /getMonitor\(.*\.signalAndWaitForShutdown\(.*UNAVAILABLE/s.test(source))
    return;
  throw new Error(
    "This version of @pulumi/pulumi ends a program in a way that bana-data-layer does not know, so a refused update could delete " +
      "the stack's resources. Nothing was changed. Upgrade bana-data-layer, or run `npm install @pulumi/pulumi@3.280.0`.",
  );
}

/** gRPC's status UNAVAILABLE. The SDK then ends as after an engine that has stopped, and reports the program's errors. */
const code = 14;

/**
 * The engine deletes what a complete program has not registered. Pulumi's Automation API tells it that a program is complete
 * before it looks at the program's errors. This keeps it from doing so.
 */
function keepUnregistered(): void {
  const signalAndWaitForShutdown = (_: unknown, done: (error: object) => void) => {
    // Node reports rejected promises before that.
    setImmediate(done, { code });
  };
  Object.assign(pulumi.runtime.getMonitor() ?? {}, { signalAndWaitForShutdown });
}
