import { parseArguments } from "../../../tools/launcher/commands/arguments.ts";
import { sourceConfiguration } from "../../../tools/launcher/pulumi/source-configuration.ts";
import { readStackFile, section } from "../../../tools/launcher/pulumi/stack-files.ts";
import { ProjectCopy } from "../../support/project-copy.ts";

const project = new ProjectCopy();
afterAll(() => project.remove());

test.each(["", " ", "0", "6", "-1", "2.5", "0x3", "three"])("--nodes=%j is refused", (value) => {
  expect(() => parseArguments("start", [`--nodes=${value}`])).toThrow("use a number from 1 to 5");
});

test("only start takes --nodes", () => {
  expect(parseArguments("start", ["--nodes", "3"]).nodes).toBe(3);
  expect(() => parseArguments("down", ["--nodes", "3"])).toThrow("--nodes");
});

test("--nodes is refused with a context, and when npm has kept it", () => {
  expect(project.run("start", ["--context=mine", "--nodes=3"]).stderr).toContain("--nodes is for the embedded cluster");
  expect(project.run("start", [], { npm_config_nodes: "3" }).stderr).toContain("npm start -- --nodes");
  expect(project.states()).toEqual([]);
});

test("a cluster keeps its number of nodes", () => {
  project.state("one", { "node.json": "{}" });
  project.state("three", { "node.json": "{}", "pulumi/nodes": "3" });
  expect(project.run("start", ["--state=one", "--nodes=3"]).stderr).toMatch(/with --nodes 1,.*down -- --state one/);
  expect(project.run("start", ["--state=three", "--nodes=1"]).stderr).toContain("with --nodes 3,");
});

test.each([
  [1, {}, "preferred"],
  [2, { "node.kubernetes.io/pool": "workers" }, "preferred"],
  [3, { "node.kubernetes.io/pool": "workers" }, undefined],
])("on %i nodes the pools select %j, and postgresql.spread is %s", (nodes, nodeSelector, spread) => {
  const file = sourceConfiguration(readStackFile("local-production"), { context: "bana", stateDir: "/state", nodes });
  const pool: unknown = expect.objectContaining({ nodeSelector });
  expect(section(file, "nodePools")).toEqual({ stateful: pool, default: pool });
  expect(section(file, "postgresql")["spread"]).toBe(spread);
});
