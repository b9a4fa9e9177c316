import { setFlagsFromString } from "node:v8";

/**
 * Keeps V8's space for new objects small. For a large stack it would grow to half of the pack's memory, nearly all
 * of it garbage. Pulumi starts the pack, so there is no command line for `--max-semi-space-size`.
 */
export function limitYoungGeneration(): void {
  setFlagsFromString("--semi-space-growth-factor=1");
}
