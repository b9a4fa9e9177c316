/** Pulumi's entry point. Pulumi calls the function, and what it returns are the stack's outputs. */
import "./components/workarounds/startup.ts";

import { enableCompileCache } from "node:module";

export default async function main() {
  // Keeps the compiled code of what is imported from here on. The default folder is shared with the machine's other users.
  enableCompileCache(`${import.meta.dirname}/node_modules/.cache/bana-data-layer`);
  const { program } = await import("./components/program.ts");
  return program();
}
