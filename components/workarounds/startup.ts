/**
 * Saves a third of the program's time. Its entry points import it before everything else. It changes the whole process, which
 * other programs that use the components may not want. Upstream: https://github.com/pulumi/pulumi/issues/3671
 */
import type * as Pulumi from "@pulumi/pulumi";
import { createRequire } from "node:module";

// Pulumi's SDK installs source-map-support, which would format a stack trace for each promise. Node's own traces have the
// right lines, because it strips types in place.
Object.assign(Error, { prepareStackTrace: undefined });

// The SDK loads npm's dependency resolver and the TypeScript compiler to serialize functions. Only dynamic providers need
// that, and this program has none.
const require = createRequire(import.meta.url);
const sdk = createRequire(require.resolve("@pulumi/pulumi"));
for (const unused of ["@npmcli/arborist", "./typescript-shim.js"]) {
  try {
    require.cache[sdk.resolve(unused)] = { loaded: true, exports: {} } as NodeJS.Module;
  } catch (error) {
    // An installed package runs with the user's SDK, whose later versions do without the resolver.
    if ((error as NodeJS.ErrnoException).code !== "MODULE_NOT_FOUND") throw error;
  }
}

// The SDK sends four debug messages a resource to the engine, one after the other. Older ones put passwords into them.
const { log } = require("@pulumi/pulumi") as typeof Pulumi;
Object.assign(log, { debug: () => Promise.resolve() });
