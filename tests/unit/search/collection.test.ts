import { afterAll, beforeAll, beforeEach, describe, expect, test } from "@jest/globals";
import type { Write } from "../../support/search/model-database.ts";
import { fill, Model } from "./model.ts";

const hour = 3_600_000;
let model: Model;

beforeAll(
  () =>
    void jest.useFakeTimers({ doNotFake: ["nextTick", "setImmediate", "setTimeout", "queueMicrotask", "performance"] }),
);
afterAll(() => void jest.useRealTimers());
beforeEach(async () => {
  model = new Model();
  fill(model, 3000);
  await model.settle();
});

const rename = (table: Write["table"], id: number, name: string, ref = 3): Write => ({
  table,
  id,
  after: { id, name, ref },
});
const report = async () => (await model.collection()).report();
const begin = async (command: "rebuild" | "back") => (await model.collection()).begin(command);
const names = () => [...model.index.content.collections.keys()];
const changeView = (shape: string) => (model.database.catalog = { ...model.database.catalog, shape });

describe("a category with many products", () => {
  test("holds up no other change, and its progress survives a restart", async () => {
    model.change(rename("s.categories", 1, "renamed"));
    await model.step();
    model.change(rename("s.products", 2999, "urgent"));
    await model.step();
    expect(model.differences()).not.toContain("2999");
    expect(model.differences()).toContain("3000");
    model.pass(5000);
    await model.step();
    model.kill();
    await model.settle();
    expect(model.differences()).toEqual([]);
  });

  test("reaches its last product even if it changes all the time", async () => {
    for (let step = 0; step < 20; step++) {
      model.change(rename("s.categories", 1, `name ${step}`));
      await model.step();
    }
    expect(model.index.searched?.get("3000")).toMatch(/"name \d+"/);
  });
});

test("an event waits until its transaction is visible, and the time counts as behind", async () => {
  for (const change of model.database.commit([rename("s.products", 1, "late")])) model.log.append(change);
  expect(await model.step()).toBe("waiting");
  model.pass(30_000);
  await model.step();
  expect((await report()).live?.lag).toBeGreaterThanOrEqual(30_000);
  await model.settle();
  expect(model.index.searched?.get("1")).toContain("late");
});

test("a refused document is named, leaves no former one, holds up nothing, and comes back when it is corrected", async () => {
  model.index.refuses = (json) => json.includes("bad");
  model.change(rename("s.products", 1, "bad"), rename("s.products", 2, "good"));
  await model.settle();
  expect([model.differences(), model.index.searched?.has("1")]).toEqual([["1"], false]);
  expect((await report()).problems).toEqual(['the row "1" is refused: it is bad']);
  model.change(rename("s.products", 1, "better"));
  await model.settle();
  expect([model.differences(), (await report()).problems]).toEqual([[], []]);
});

test("a view that fails for every row empties nothing, by events, a comparison or a rebuild", async () => {
  const rows = model.database.rows;
  model.database.rows = (_, ids) =>
    Promise.resolve({ ids, documents: [], refused: ids.map((id) => ({ id, reason: "division by zero" })) });
  model.change(rename("s.products", 1, "changed"), { table: "s.tags" });
  await model.settle();
  expect(model.told).toContainEqual(expect.stringContaining("was compared"));
  expect(model.index.searched?.size).toBe(3000);
  model.database.rows = rows;
  await begin("rebuild");
  await model.settle();
  expect([model.differences(), (await report()).problems]).toEqual([[], []]);
});

test("the nightly comparison repairs what no event has told: changed, missing and surplus documents", async () => {
  model.database.commit([
    rename("s.products", 1, "silent"),
    rename("s.products", 4000, "new"),
    { table: "s.products", id: 2 },
  ]);
  await model.settle();
  expect(model.differences()).toEqual(["1", "4000", "2"]);
  model.pass(23 * hour);
  await model.settle();
  expect(model.differences()).toEqual([]);
  expect(model.told.filter((line) => line.includes("compared"))).toEqual([
    expect.stringContaining("3 documents were repaired"),
  ]);
  model.kill();
  expect((await report()).live?.missed).toEqual({ count: 3, example: "1" });
  model.pass(24 * hour);
  await model.settle();
  expect((await report()).live?.missed).toBeUndefined();
});

test("a repair is not reported if its event was on its way, or if a rewritten table has called for the comparison", async () => {
  model.unsent.push(...model.database.commit([rename("s.categories", 1, "late")]));
  model.database.show();
  model.pass(23 * hour);
  while ((await model.step()) === "busy");
  await model.settle();
  expect([model.told.at(-1), (await report()).live?.missed]).toEqual([
    expect.stringContaining(" 1500 documents"),
    undefined,
  ]);
  model.database.commit([rename("s.products", 1, "silent")]);
  model.database.catalog.storage = "2";
  await model.settle();
  expect([model.told.at(-1), (await report()).live?.missed]).toEqual([
    expect.stringContaining(" 1 documents"),
    undefined,
  ]);
});

test("a comparison that fails is reported, and the collection follows meanwhile", async () => {
  model.index.stored = () => new ReadableStream({ start: (stream) => stream.error(new Error("no answer")) });
  model.pass(23 * hour);
  await model.step();
  model.change(rename("s.products", 1, "changed"));
  await model.step();
  expect([model.differences(), (await report()).problems]).toEqual([[], ["it is not compared: no answer"]]);
});

describe("a build", () => {
  test("leaves the alias with a collection that follows, until all nodes have the new one", async () => {
    const [former] = names();
    model.index.isReplicated = false;
    await begin("rebuild");
    for (let step = 0; step < 20; step++) await model.step();
    model.change(rename("s.products", 1, "meanwhile"));
    await model.step();
    expect([model.index.content.alias, model.differences()]).toEqual([former, []]);
    expect((await report()).activity).toBe("building, catching up: somebody asked for it");
    model.index.isReplicated = true;
    await model.settle();
    expect([model.index.content.alias, model.differences()]).toEqual([names()[1], []]);
  });

  test("after a truncate is not repeated for the same event", async () => {
    model.change({ table: "s.tags" });
    await model.settle();
    expect(model.told.filter((line) => line.endsWith("s.tags was truncated"))).toHaveLength(1);
  });

  test("keeps the former collection for an hour, and never deletes one of others", async () => {
    for (const name of ["products_nx_own", "products-2"]) await model.index.create(name);
    await begin("rebuild");
    await model.settle();
    expect(names()).toHaveLength(4);
    model.pass(hour);
    await model.settle();
    expect(names()).toEqual(["products_nx_own", "products-2", model.index.content.alias]);
    expect(await begin("back")).toMatch(/^there is no former collection/);
  });

  test("that somebody has gone back from is not made again until the view changes", async () => {
    const [former] = names();
    changeView("2");
    await model.settle();
    await begin("back");
    await model.settle();
    expect([model.index.content.alias, model.differences()]).toEqual([former, []]);
    expect((await report()).problems).toEqual([expect.stringMatching(/^somebody went back/)]);
    changeView("3");
    await model.settle();
    expect(model.index.content.alias).not.toBe(former);
    expect((await report()).problems).toEqual([]);
  });

  test("of a changed view whose rows are refused does not replace the collection, which keeps its documents", async () => {
    const before = names();
    model.index.refuses = (json) => json.includes('"shape":"2"');
    changeView("2");
    await model.settle();
    model.change(rename("s.products", 1, "changed"));
    await model.settle();
    expect([names(), model.index.searched?.size]).toEqual([before, 3000]);
    expect((await report()).problems[0]).toBe('it is not built: 3000 of 3000 rows are refused, such as "1": it is bad');
  });

  test("whose fields Typesense refuses is reported, and the collection follows meanwhile", async () => {
    model.index.create = () => Promise.reject(new Error("no such sorting field"));
    changeView("2");
    model.change(rename("s.products", 1, "changed"));
    await model.settle();
    expect(model.index.searched?.get("1")).toContain("changed");
    expect((await report()).problems).toEqual(["it is not built: no such sorting field"]);
  });

  test("that somebody asks for and that fails for a moment begins again, and no comparison takes its place", async () => {
    const { create, content } = model.index;
    const former = content.alias;
    model.index.create = () => Promise.reject(new Error("no leader"));
    await begin("rebuild");
    await model.step();
    expect(await report()).toMatchObject({ activity: "waiting to be built: somebody asked for it", problems: [] });
    model.index.create = create;
    await model.settle();
    expect(model.index.content.alias).not.toBe(former);
  });

  test("that is refused for its memory leaves the way back", async () => {
    const former = model.index.content.alias;
    await begin("rebuild");
    await model.settle();
    model.index.used = 2 ** 30;
    await begin("rebuild");
    await model.settle();
    expect((await report()).problems[0]).toMatch(/^it is not built: the new collection needs/);
    expect([await begin("back"), model.index.content.alias]).toEqual([undefined, former]);
  });

  test("takes the memory of the former collection", async () => {
    await begin("rebuild");
    await model.settle();
    model.index.used = 0.85 * 2 ** 30 - 1000;
    await begin("rebuild");
    await model.step();
    expect(await report()).toMatchObject({ activity: expect.stringMatching(/^building/), problems: [] });
  });

  test("that does not fit is refused, and a comparison makes up for the truncate", async () => {
    const before = names();
    model.index.used = 0.85 * 2 ** 30;
    model.change({ table: "s.products" }, ...[1, 2].map((id) => rename("s.products", id, "left")));
    await model.settle();
    expect([names(), model.differences()]).toEqual([before, []]);
    expect((await report()).problems).toEqual([
      "it is not built: the new collection needs about 1Mi, and Typesense uses 871Mi of 1024Mi. Raise typesense.resources.limits.memory to 1025Mi or more",
    ]);
  });

  test("is given up when Typesense comes near its limit", async () => {
    const before = names();
    await begin("rebuild");
    await model.step();
    expect(names()).toHaveLength(2);
    model.index.used = 2 ** 30;
    await model.settle();
    expect(names()).toEqual(before);
    expect((await report()).problems[0]).toMatch(/^it is not built: Typesense uses 1024Mi of 1024Mi/);
  });
});
