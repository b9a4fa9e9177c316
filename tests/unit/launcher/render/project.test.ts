/** `render` in a project with a program of its own. The expected values are those that Pulumi 3.280 gives to a program. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { ownStack } from "../../../../tools/launcher/render/project.ts";
import { settingsOf } from "../../../../tools/launcher/render/settings.ts";

const folder = mkdtempSync(path.join(tmpdir(), "own-program-"));
afterAll(() => rmSync(folder, { recursive: true }));

const shop = "name: shop\nruntime: nodejs\n";
const context = "config:\n  bana-data-layer:cluster: { context: acme-production, storageClass: gp3 }\n";

function projectWith(files: Readonly<Record<string, string>>): string {
  const root = mkdtempSync(path.join(folder, "project-"));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
    writeFileSync(path.join(root, name), text);
  }
  return root;
}

function read(files: Readonly<Record<string, string>>, start = ".") {
  const root = projectWith(files);
  const source = ownStack("production", path.join(root, start));
  if (source === undefined) throw new Error("The project was not found");
  const notes: string[] = [];
  const settings = settingsOf(source, (text) => notes.push(text));
  const paths = source.paths.map((file) => path.relative(root, file));
  return { settings, notes, paths, directory: path.relative(root, source.directory) };
}

const withConfig = (ofProject: string, ofStack = "", head = shop) =>
  read({ "Pulumi.yaml": `${head}config:\n  ${ofProject}`, "Pulumi.production.yaml": `${context}  ${ofStack}` });

test("a stack named production gets nothing from the production stack that we ship", () => {
  const { settings, paths, notes } = read({ "Pulumi.yaml": shop, "Pulumi.production.yaml": context });
  expect(settings.postgresql.implementation).toBe("statefulset");
  expect(settings.objectStore.bucket).toBeUndefined();
  expect(paths).toEqual(["Pulumi.yaml", "Pulumi.production.yaml"]);
  expect(notes).toEqual([expect.stringContaining("arguments that it passes to DataLayer.create")]);
});

test("a stack that only we ship does not exist", () => {
  expect(() => read({ "Pulumi.yaml": shop, "Pulumi.qa.yaml": context })).toThrow(
    /^There is no Pulumi\.production\.yaml\. Stacks: qa\nThis folder belongs to the project/,
  );
});

test.each([
  ["bana-data-layer:postgresql: { value: { storage: 77Gi } }", "", "77Gi"],
  [`bana-data-layer:postgresql: '{"storage": "77Gi"}'`, "", "77Gi"],
  ["bana-data-layer:postgresql: { value: { storage: 77Gi } }", "bana-data-layer:postgresql: { workMem: 8MB }", "20Gi"],
  ["bana-data-layer:postgresql.storage: 77Gi", "bana-data-layer:postgresql: { workMem: 8MB }", "77Gi"],
  ["bana-data-layer:postgresql.storage: 77Gi", "bana-data-layer:postgresql: { storage: 30Gi }", "30Gi"],
  ["postgresql: { default: { storage: 77Gi } }", "", "20Gi"],
  ["", "bana-data-layer:config:postgresql: { storage: 30Gi }", "30Gi"],
])("with %j in the project and %j in the stack, a volume has %s", (ofProject, ofStack, storage) => {
  expect(withConfig(ofProject, ofStack).settings.postgresql.storage).toBe(storage);
});

test("the project's keys can have quotes and indexes, and a number as text becomes a number", () => {
  const keys = ['pods.labels["a.b/c"]: x', "pods.imagePullSecrets[0]: mirror", 'redis.masters: "4"'];
  expect(withConfig(keys.map((key) => `bana-data-layer:${key}`).join("\n  ")).settings).toMatchObject({
    pods: { labels: { "a.b/c": "x" }, imagePullSecrets: ["mirror"] },
    redis: { masters: 4 },
  });
});

test("a time in the project's file keeps its form", () => {
  const { settings } = withConfig("bana-data-layer:pods: { value: { annotations: { since: 2026-01-01T10:00:00Z } } }");
  expect(settings.pods.annotations).toEqual({ since: "2026-01-01T10:00:00Z" });
});

test.each(["redis", "shop:redis"])("the key %s belongs to the user's program, and the summary says so", (key) => {
  const { settings, notes } = withConfig("", `${key}: { masters: 5 }`);
  expect(settings.redis.masters).toBe(3);
  expect(notes).toContain("shop:redis is ignored, because DataLayer.create reads only bana-data-layer:redis.");
});

test("a project with our name can have defaults and keys without a namespace", () => {
  expect(
    withConfig("redis: { default: { masters: 5 } }", "typesense: { replicas: 3 }", "name: bana-data-layer\n").settings,
  ).toMatchObject({ redis: { masters: 5 }, typesense: { replicas: 3 } });
});

test.each(["{ default: { masters: 4 } }", "{ masters: 4 }", "{ type: object, value: { masters: 4 } }", ""])(
  "the entry %j in the project's file is refused, as Pulumi refuses it",
  (entry) => {
    expect(() => withConfig(`bana-data-layer:redis: ${entry}`)).toThrow("bana-data-layer:redis: { value: ... }");
  },
);

test("a setting without a value is unset as in DataLayer.create, but a section without a value is refused", () => {
  expect(withConfig("", "bana-data-layer:pods: { annotations: }").settings.pods.annotations).toEqual({});
  expect(() => withConfig("", "bana-data-layer:pods:")).toThrow("bana-data-layer:pods has no value");
});

test.each([
  ["Pulumi.yaml", `${shop}stackConfigDir: stacks`, "stacks/Pulumi.production.yaml", "."],
  ["Pulumi.yaml", `${shop}stackConfigDir: stacks`, "stacks/Pulumi.production.yaml", "stacks"],
  ["Pulumi.yaml", `${shop}config: stacks`, "stacks/Pulumi.production.yaml", "."],
  ["Pulumi.yml", shop, "Pulumi.production.yml", "."],
  ["Pulumi.yaml", shop, "Pulumi.production.yaml", "src"],
])("%s with %j has its stack in %s, also from the folder %s", (project, text, stack, start) => {
  const files = { "Pulumi.production.yaml": "unread: [", "src/index.ts": "", [project]: text, [stack]: context };
  expect(read(files, start).paths).toEqual([project, stack]);
});

test.each(["src", "src/index.ts"])("with the program %s, relative paths start in its folder", (main) => {
  const files = { "Pulumi.yaml": `${shop}main: ${main}`, "Pulumi.production.yaml": context, "src/index.ts": "" };
  expect(read(files).directory).toBe("src");
});

test("stack files without a project beside them are for the package's program", () => {
  expect(ownStack("production", projectWith({ "Pulumi.production.yaml": context }))).toBeUndefined();
  const root = projectWith({ "Pulumi.yaml": shop, "layer/Pulumi.production.yaml": context });
  expect(ownStack("production", path.join(root, "layer"))).toBeUndefined();
});
