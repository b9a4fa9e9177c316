import { existsSync, renameSync } from "node:fs";
import path from "node:path";
import { ProjectCopy } from "../../support/project-copy.ts";

let copy: ProjectCopy;

beforeEach(() => {
  copy = new ProjectCopy();
  copy.state("context-prod", { "pulumi/passphrase": "" });
  copy.state("local", { "node.json": "", "pulumi/passphrase": "" });
});
afterEach(() => copy.remove());

const down = (args: readonly string[] = [], variables = {}) => copy.run("down", args, variables);

test.each([
  ["an empty name", ["--state", ""], "--state is empty"],
  ["the checkout", ["--state", ".."], '".." is not the name of a state'],
  ["the state of a layer in a context", ["--state", "context-prod"], "Use --context NAME"],
])("%s is refused, and nothing is removed", (_, args, message) => {
  expect(down(args)).toMatchObject({ status: 2, stderr: expect.stringContaining(message) as unknown });
  expect(copy.states()).toEqual(["context-prod", "local"]);
});

test("an option that npm has kept for itself does not become the default", () => {
  expect(down([], { npm_config_state: "second" })).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("npm run down -- --state") as unknown,
  });
  expect(copy.states()).toEqual(["context-prod", "local"]);
});

test("an embedded cluster is removed, and then there is none", () => {
  expect(down()).toMatchObject({ status: 0, stdout: expect.stringContaining("are removed") as unknown });
  expect(copy.states()).toEqual(["context-prod"]);
  expect(down()).toEqual({ status: 0, stdout: 'There is no embedded cluster "local".\n', stderr: "" });
  expect(existsSync(copy.path(".state", "context-prod", "pulumi", "passphrase"))).toBe(true);
});

test("without the cluster local, the other layers are named, and kept", () => {
  copy.contexts("prod");
  copy.state("second", { "node.json": "" });
  expect(down()).toMatchObject({ status: 0 });
  expect(down()).toEqual({
    status: 0,
    stdout: [
      'There is no embedded cluster "local".',
      "Other data layers:",
      "  npm run down -- --state second",
      "  npm run down -- --context prod",
      "",
    ].join("\n"),
    stderr: "",
  });
  expect(copy.states()).toEqual(["context-prod", "second"]);
});

test("a layer in a context is kept, and the commands that delete it and then its state are printed", () => {
  const { status, stderr } = down(["--context", "prod"]);
  expect(status).toBe(2);
  expect(stderr).toContain(
    `\n  npm run pulumi -- --context prod destroy --run-program && rm -r ${copy.path(".state", "context-prod")}\n`,
  );
  expect(copy.states()).toEqual(["context-prod", "local"]);
});

test("a cluster that an earlier version started in the state of a context is removed without Pulumi's files", () => {
  copy.state("context-prod", { "node.json": "" });
  expect(down(["--state", "context-prod"])).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("move it to a safe place first") as unknown,
  });
  renameSync(copy.path(".state", "context-prod", "pulumi"), path.join(copy.folder, "pulumi"));
  expect(down(["--state", "context-prod"])).toMatchObject({ status: 0 });
  expect(copy.states()).toEqual(["local"]);
});
