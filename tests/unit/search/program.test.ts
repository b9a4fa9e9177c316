import { describe, expect, test } from "@jest/globals";
import { spawnSync } from "node:child_process";
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { InvalidSettings, readSettings } from "../../../components/settings/index.ts";
import { podsIn, shortcomings } from "../golden/invariants.ts";
import { planOf } from "../../support/golden/plan.ts";

const fields = [{ name: "title", type: "string" }];
const changes = { "sale.products": "id", "pricing.categories": "sale.products.category_id" };
const products = { documents: "sale.documents", fields, changes };

function problemsOf(collections: object, others: Readonly<Record<string, object>> = {}): readonly string[] {
  const sections = Object.entries({ cluster: { context: "any" }, search: { collections }, ...others });
  try {
    readSettings(
      "layer",
      Object.fromEntries(sections.map(([name, value]) => [`layer:${name}`, JSON.stringify(value)])),
    );
    return [];
  } catch (error) {
    if (error instanceof InvalidSettings) return error.problems;
    throw error;
  }
}

describe("a preview", () => {
  test("accepts every form of a line, and a table without any", () => {
    const more = {
      "sale.Prices": "variantId=sale.products.id",
      "pricing.brands": ["sale.products.maker", "code = sale.products.seller"],
    };
    expect(
      problemsOf({
        products: { ...products, changes: { ...changes, ...more } },
        brands: { documents: "sale.brands", fields },
      }),
    ).toEqual([]);
  });

  test("refuses to exclude what a collection needs, and nothing else", () => {
    const collections = { products, brands: { documents: "sale.brands", fields } };
    for (const entry of [
      "pricing.Categories",
      "sale.products.id",
      "sale.brands",
      "sale.brands.id",
      "sale.brands.title",
    ]) {
      expect(problemsOf(collections, { debezium: { exclude: ["sale.products.cost", entry] } })).toEqual([
        expect.stringMatching(/^layer:debezium.exclude\[1\].* is needed by the search collection .*pulumi config rm/),
      ]);
    }
  });

  test("refuses to exclude any column of a table whose rows are the documents, and advises a view", () => {
    const exclude = ["sale.brands2.hash", "Sale.Brands.hash"];
    expect(problemsOf({ brands: { documents: "sale.brands", fields } }, { debezium: { exclude } })).toEqual([
      expect.stringMatching(/^layer:debezium.exclude\[1\].* in every result of the search collection brands.* a view/),
    ]);
  });

  test("refuses a table that is not captured, with a command that keeps the others", () => {
    expect(problemsOf({ products }, { debezium: { capture: ["sale"] } })).toEqual([
      "layer:search.collections.products needs the changes of pricing.categories, which debezium.capture does not have. Capture them with " +
        "`pulumi config set-all --path --plaintext 'layer:debezium.capture[0]=sale' --plaintext 'layer:debezium.capture[1]=pricing.categories'`",
    ]);
  });

  test.each([
    [{ documents: "products" }, /documents: "products" is not SCHEMA.NAME/],
    [{ documents: "pg_catalog.pg_authid" }, /is not SCHEMA.NAME/],
    [{ documents: "reports.view", changes: {} }, /a view needs `changes` instead/],
    [{ fields: [] }, /fields: \[\] is empty/],
    [{ fields: [{ name: "a", type: "text" }] }, /"text" is not one of string, /],
    [{ fields: [{ name: "a", type: "string", facets: true }] }, /unknown setting \(did you mean facet\?\)/],
    [{ changes: { "sale.products": "products.id" } }, /"products.id" is not COLUMN, SCHEMA.TABLE.COLUMN or /],
    [
      { name: "products" },
      /name is not a setting: the key under `collections` is the name .* Remove it with `pulumi config rm/,
    ],
    [{ enable_nested_fields: true }, /is not a setting: a field of type object/],
    [{ fields: [{ ...fields[0], store: false }] }, /store is not a setting: .* `exclude_fields`/],
    [
      { fields: [{ ...fields[0], reference: "brands.id" }] },
      /reference is not a setting: .* Join the table in the view/,
    ],
    [{ changes: { "sale.products": "(shop, id)" } }, /Keys of several columns are A \|\| '-' \|\| B/],
    [{ changes: { "sale.products": "'a' || 'b'" } }, /is not COLUMN/],
    [{ changes: { "sale.products": ["id", "(shop, id) = sale.products.parent"] } }, /is not COLUMN/],
    [{ changes: { "sale.products": "" } }, /"" is not COLUMN/],
    [
      { changes: { "pricing.categories": "sale.products.category_id" } },
      /changes\["sale.products"\] must lead to a column with the document's id/,
    ],
  ])("refuses %j", (wrong, problem) => {
    expect(problemsOf({ products: { ...products, ...wrong } })).toEqual([expect.stringMatching(problem)]);
  });

  test("refuses names that could be taken for the workers' own collections", () => {
    const taken = ["nx_search_state", "products_nx_1", "a.*"].map((name) => problemsOf({ [name]: products }).length);
    expect(taken).toEqual([1, 1, 1]);
  });

  test("counts the workers' connections against max_connections", () => {
    const needed = (collections: object) =>
      Number(/is below (\d+)/.exec(problemsOf(collections, { postgresql: { maxConnections: 20 } }).join())?.[1]);
    expect(needed({ products }) - needed({})).toBe(7);
  });
});

test("`npm ci --omit=dev` installs what a preview bundles the programs of the workers and of Kafka's Jobs with", () => {
  const root = path.resolve(import.meta.dirname, "../../..");
  const read = (...names: readonly string[]) => readFileSync(path.join(root, ...names), "utf8");
  const imported = globSync("components/stores/{search/**/*,kafka/statefulset/jobs/*,common/bundle}.ts", {
    cwd: root,
  }).flatMap((file) => read(file).match(/(?<= from ")(?!node:|\.|@pulumi)[^"]+/g) ?? []);
  const { dependencies } = JSON.parse(read("package.json")) as { dependencies: object };
  expect(imported).toContain("esbuild");
  expect(imported.filter((name) => !(name in dependencies))).toEqual([]);
});

describe("stack production with a collection", () => {
  const plan = () =>
    planOf("production", { postgresql: { maxConnections: 107 }, search: { collections: { products } } });
  const inputsOf = async <Inputs>(kind: string, name: string) =>
    (await plan()).resources.find((each) => each.type.endsWith(`:${kind}`) && each.name === name)?.inputs as Inputs;
  type Files = Record<"data" | "binaryData", Record<string, string>>;

  test("has restricted pods, of which only the sidecar has Typesense's admin key", async () => {
    const pods = podsIn((await plan()).resources.filter(({ component }) => component === "nx-search"));
    expect(pods.map(({ pod }) => shortcomings(pod))).toEqual([[], []]);
    const { containers, initContainers } = (
      await inputsOf<{ spec: { template: { spec: Record<string, unknown> } } }>("Deployment", "nx-search-worker")
    ).spec.template.spec;
    expect([containers, initContainers].map((each) => JSON.stringify(each).includes("typesense"))).toEqual([
      false,
      true,
    ]);
  });

  test("lets the workers' Kafka user only read, and starts them when their tables are captured", async () => {
    const { spec } = await inputsOf<{ spec: { authorization: { acls: { operations: string[] }[] } } }>(
      "KafkaUser",
      "KafkaUser-nx.search-worker",
    );
    expect([...new Set(spec.authorization.acls.flatMap(({ operations }) => operations))]).toEqual(["Describe", "Read"]);
    expect((await plan()).waits.get("kubernetes:batch/v1:Job nx-postgresql-search-init")).toContain("nx-debezium-init");
    expect((await inputsOf<Files>("ConfigMap", "nx-debezium")).data["connector.json"]).toContain(
      '"producer.override.linger.ms": "50"',
    );
  });

  test("has a program that fits into a ConfigMap, runs from there without node_modules, and has readable stack traces", async () => {
    const [program, config] = [
      await inputsOf<Files>("ConfigMap", "nx-search-worker-program"),
      await inputsOf<Files>("ConfigMap", "nx-search-worker"),
    ];
    expect(JSON.stringify(program).length).toBeLessThan(2 ** 20 * 0.75);
    const folder = mkdtempSync(path.join(tmpdir(), "search-program-"));
    mkdirSync(path.join(folder, "postgresql"));
    // A port of this machine on which nothing listens.
    const local = {
      ...(JSON.parse(config.data["config.json"] ?? "") as object),
      postgresql: { host: "127.0.0.1", port: 25999 },
    };
    const texts = {
      ...program.data,
      "config.json": JSON.stringify(local),
      "postgresql/username": "a",
      "postgresql/password": "b",
    };
    for (const [name, text] of Object.entries(texts)) writeFileSync(path.join(folder, name), text);
    for (const [name, text] of Object.entries(program.binaryData))
      writeFileSync(path.join(folder, name), text, "base64");
    const run = () =>
      spawnSync(process.execPath, ["start.mjs", "status"], {
        cwd: folder,
        env: { CONFIG: "config.json", CREDENTIALS: "." },
        encoding: "utf8",
      });
    const { status, stdout, stderr } = run();
    const [caught, uncaught] = ["{}", "{"].map(
      (broken) => (writeFileSync(path.join(folder, "config.json"), broken), run()),
    );
    rmSync(folder, { recursive: true });
    expect(caught?.stdout).toMatch(/at connection \(worker\/primary\.ts, .*\n +at \S*open \(worker\/coordinator\.ts, /);
    expect(uncaught).toMatchObject({ status: 1, stderr: expect.stringContaining("worker/main.ts") });
    expect({ status, stdout, stderr }).toEqual({
      status: 1,
      stdout: "failing    connect ECONNREFUSED 127.0.0.1:25999\n",
      stderr: "",
    });
  });
});

// The script imports the compiled file, so neither the compiler nor a search for unused exports sees that it needs these.
test.each(["search", "kafka/statefulset"])(
  "the script that packs the package finds what it imports from %s",
  async (store) => {
    const script = readFileSync(path.resolve(import.meta.dirname, "../../../tools/package/prepare.mjs"), "utf8");
    const [, names = "none"] = /const \{ (.+) \} = await import\(`.*\/program\.js`\)/.exec(script) ?? [];
    expect(script).toContain(`"${store}"`);
    const exported = Object.keys((await import(`../../../components/stores/${store}/program.ts`)) as object);
    expect(exported).toEqual(expect.arrayContaining(names.split(", ")));
  },
);
