import { expect, test } from "@jest/globals";
import * as pulumi from "@pulumi/pulumi";

test("invalid settings end the program with all problems, and without a stack trace", async () => {
  await pulumi.runtime.setMocks({ newResource: ({ name }) => ({ id: name, state: {} }), call: () => ({}) }, "layer");
  pulumi.runtime.setAllConfig({ "layer:postgresql": '{"storage":"20Gb"}', "layer:nodePools": "nope" });
  const { program } = await import("../../../../components/program.ts");
  const error: unknown = await program().catch((reason: unknown) => reason);
  expect(error).toBeInstanceOf(pulumi.RunError);
  const { message, stack } = error as Error;
  // Pulumi prints the message of such an error, or its stack if it has one.
  expect(stack).toBe("");
  const fixes = message.match(/pulumi config (set|rm) --path \S+/g);
  expect(fixes).toEqual([
    "pulumi config set --path layer:cluster.context",
    "pulumi config rm --path layer:nodePools`",
    "pulumi config set --path layer:postgresql.storage",
  ]);
});
