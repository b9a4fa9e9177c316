import { describeGenerations } from "./support/generations.ts";
import { pulumi, takeOverWithEmptyState } from "./support/stack.ts";

describeGenerations({
  name: "a takeover",
  async run() {
    await takeOverWithEmptyState();
    await pulumi("up", "--yes", "--skip-preview");
  },
});
