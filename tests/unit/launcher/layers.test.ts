/** The data layer that a command finds without options. */
import { writeFileSync } from "node:fs";
import { ProjectCopy } from "../../support/project-copy.ts";

let copy: ProjectCopy;

beforeEach(() => {
  copy = new ProjectCopy();
  copy.program("kubectl", "exit 9");
  const store = { name: "s", title: "S", host: "h", namespace: "n", service: "s", protocol: "http", port: 1 };
  copy.program(
    "pulumi",
    `[ "$*" = "stack output --stack staging stores --json" ] && echo '${JSON.stringify([store])}'`,
  );
});
afterEach(() => copy.remove());

/** Commands that can change the layer. */
const changing: readonly (readonly [string, ...string[]])[] = [
  ["restore", "redis"],
  ["kubectl", "delete", "pod", "x"],
  ["pulumi", "up", "--yes"],
];

test("a command that only reads uses the only layer, and says which one", () => {
  copy.contexts("kind-other", "bana-staging");
  expect(copy.run("connect")).toEqual({
    status: 2,
    stdout: "",
    stderr: "Using the data layer of --context bana-staging --stack staging\nName a store: s\n",
  });
});

test("with several layers, it prints the command for each", () => {
  copy.contexts("kind-kind", "bana-staging");
  copy.state("context-kind-kind", { "pulumi/stack": "local\n" });
  copy.state("local-production", { "node.json": "{}", "pulumi/stack": "local-production\n" });
  expect(copy.run("connect", ["postgres", "--", "-c", "select 1"])).toEqual({
    status: 1,
    stdout: "",
    stderr: [
      'There is no embedded cluster "local".',
      "Other data layers:",
      "  npm run connect -- --stack local-production postgres -- -c 'select 1'",
      "  npm run connect -- --context kind-kind postgres -- -c 'select 1'",
      "  npm run connect -- --context bana-staging --stack staging postgres -- -c 'select 1'",
      "",
    ].join("\n"),
  });
});

test.each(changing)("%s never chooses a layer, and creates none beside it", (command, ...args) => {
  copy.contexts("kind-kind");
  copy.state("context-kind-kind", { "pulumi/stack": "local\n" });
  expect(copy.run(command, args)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(`  npm run ${command} -- --context kind-kind ${args.join(" ")}\n`) as unknown,
  });
  expect(copy.states()).toEqual(["context-kind-kind"]);
});

test("npm start creates the embedded cluster, and names the layer that somebody may have meant", () => {
  copy.contexts("kind-kind");
  copy.state("context-kind-kind", { "pulumi/stack": "local\n" });
  writeFileSync(
    copy.path("tools", "launcher", "commands", "start.ts"),
    "export const startCommand = ({ name }) => (console.log(`started ${name}`), Promise.resolve(0));\n",
  );
  expect(copy.run("start")).toEqual({
    status: 0,
    stdout: [
      "Creating an embedded cluster.",
      "Other data layers:",
      "  npm start -- --context kind-kind",
      "started local",
      "",
    ].join("\n"),
    stderr: "",
  });
});

test.each([["status"], ["restore", "redis"]])(
  "without any layer, %s names the option for a cluster that somebody has",
  (command, ...args) => {
    copy.contexts("kind-kind");
    const { status, stderr } = copy.run(command, args);
    expect(status).toBe(1);
    expect(stderr).toContain(`npm run ${[command, "--", "--context", "NAME", ...args].join(" ")}\n`);
    expect(stderr).toContain("npm start -- --context NAME\n");
  },
);

test("a stopped cluster is not the only hint beside another layer", () => {
  copy.contexts("kind-kind");
  copy.state("context-kind-kind", { "pulumi/stack": "local\n" });
  copy.state("local", { "node.json": "{}" });
  const others = "Start it with: npm start\nOther data layers:\n  npm run status -- --context kind-kind\n";
  expect(copy.run("status")).toEqual({
    status: 1,
    stdout: `cluster  stopped\n${others}The data layer is NOT running.\n`,
    stderr: "",
  });
  expect(copy.run("connect", ["postgres"])).toMatchObject({
    status: 1,
    stderr: `The embedded cluster is not running. ${others}`,
  });
});

test("npm run pulumi refuses a stack in the user's own backend", () => {
  copy.contexts("bana-staging");
  const refusal = {
    status: 2,
    stdout: "",
    stderr: expect.stringMatching(/own Pulumi backend.*: pulumi preview --diff --stack staging\n$/s) as unknown,
  };
  expect(copy.run("pulumi", ["--context", "bana-staging", "preview", "--diff"])).toEqual(refusal);
  expect(copy.run("pulumi", ["preview", "--diff", "--context=bana-staging"])).toEqual(refusal);
  expect(copy.states()).toEqual([]);
});
