import { copyFileSync, readFileSync } from "node:fs";
import { copyOfStack, shippedStackFile } from "../../../tools/pages/given-settings.ts";

test.each(["staging", "production"])(
  "tests/stacks has the file of %s as it is shipped (npm run golden copies it)",
  (stack) => {
    const [shipped, copy] = [shippedStackFile(stack), copyOfStack(stack)];
    if (process.env["UPDATE_GOLDEN"] && shipped !== copy) copyFileSync(shipped, copy);
    expect(readFileSync(copy, "utf8")).toBe(readFileSync(shipped, "utf8"));
  },
);
