import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "yaml";
import { writeComponents, yamlOf } from "../../../../tools/launcher/render/output.ts";

const folder = mkdtempSync(join(tmpdir(), "bana-render-"));
afterAll(() => rmSync(folder, { recursive: true }));

const inputs = {
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "a" },
  data: { mode: "off", time: "1:30", sign: "=" },
};
const objectsIn = (...components: string[]) =>
  components.map((component) => ({ type: "", name: "a", component, inputs }));

test("text stays text for Kubernetes, which reads YAML 1.1", () => {
  expect(parse(yamlOf(objectsIn("redis")), { version: "1.1" })).toEqual(inputs);
  expect(yamlOf(objectsIn("redis"))).toContain('sign: "="');
});

test("a later run removes the file of a component that is gone, and touches no file of the user", () => {
  writeFileSync(join(folder, "mine.yaml"), "mine");
  writeFileSync(join(folder, "saved.yaml"), yamlOf(objectsIn("redis")));
  writeComponents(objectsIn("redis", "search"), folder);
  writeComponents(objectsIn("redis"), folder);
  expect(() => writeComponents(objectsIn("mine"), folder)).toThrow("this command did not write it");
  expect(readdirSync(folder)).toEqual(["mine.yaml", "redis.yaml", "saved.yaml"]);
  expect(readFileSync(join(folder, "mine.yaml"), "utf8")).toBe("mine");
});
