import { choiceOf, fromRecordOf, tiers } from "../../runner/choice.ts";
import { runnableSuites, suites } from "../../suites.ts";

/** The files that words select, by suite. */
const selected = (...words: string[]) =>
  Object.fromEntries(choiceOf(words).suites.map(({ name, files }) => [name, files]));

test("without words, only the quick unit tests run", () => {
  expect(choiceOf([])).toEqual({ tiers: ["unit-quick"], suites: [] });
});

test("the rest has every other tier, suite core, and a production layer with a round trip of data", () => {
  expect([...choiceOf([]).tiers, ...choiceOf(["rest"]).tiers].sort()).toEqual(tiers.toSorted());
  expect(choiceOf(["rest"]).suites).toMatchObject([
    ...choiceOf(["e2e", "core"]).suites,
    { stack: "local-production", files: ["production/provision", "round-trip"] },
  ]);
  expect(selected("e2e", "core", "production-gate")).toEqual(selected("rest"));
});

test("the gate's production suite runs only by its name", () => {
  for (const words of [
    ["full"],
    ["e2e"],
    ["e2e", "production"],
    ["e2e", "production", "provision"],
    ["e2e", "round-trip"],
  ])
    expect(selected(...words)).not.toHaveProperty("production-gate");
});

test("full runs everything, tiers can be combined, and e2e alone has all suites", () => {
  expect(choiceOf(["full"])).toEqual({ tiers, suites: runnableSuites() });
  expect(choiceOf(["lint", "unit"])).toEqual({ tiers: ["lint", "unit-quick", "unit-slow"], suites: [] });
  expect(choiceOf(["e2e"])).toEqual({ tiers: ["e2e"], suites: runnableSuites() });
});

test.each(suites)("$name selects that suite, and nothing else", (suite) => {
  expect(choiceOf(["e2e", suite.name]).suites).toEqual([suite]);
});

test.each([
  [["full", "lint"], "runs everything"],
  [["rest", "lint"], "goes with no other word"],
  [["redis"], '"redis" is not a part of the tests: full, rest, unit, lint, '],
  [["e2e", ""], 'tests/e2e has no "": '],
  [["e2e", "redis", "promotoin"], 'tests/e2e has no "promotoin": '],
  [["e2e", "failover"], "Suites: core, "],
  [["e2e", "production", "promotion"], 'tests/e2e/production has no "promotion": '],
])("%j is refused", (words, message) => {
  expect(() => choiceOf(words)).toThrow(message);
});

test("a text in the names of tests needs the names of end-to-end tests' files", () => {
  expect(choiceOf(["e2e", "pooler"], "idle")).toEqual(choiceOf(["e2e", "pooler"]));
  for (const words of [[], ["full"], ["unit"], ["e2e"], ["unit", "e2e"]])
    expect(() => choiceOf(words, "idle")).toThrow("npm test -- e2e NAME... -t TEXT");
  expect(() => choiceOf(["e2e", "pooler"], "")).toThrow("npm test -- e2e NAME... -t TEXT");
});

test("parts of file names select files, each in its suite", () => {
  expect(selected("e2e", "redis", "pooler")).toEqual({
    core: ["redis"],
    "local-postgresql": ["postgresql-pooler"],
    "local-volumes": ["redis-replicas"],
  });
  expect(selected("e2e", "/redis.test")).toEqual({ core: ["redis"] });
  expect(selected("e2e", "tests/e2e/redis.test.ts")).toEqual({ core: ["redis"] });
  expect(selected("e2e", "connect")).not.toHaveProperty("debezium-versions");
  expect(selected("e2e", "policies")).toEqual({ "policy-pack": ["policies"] });
  expect(selected("e2e", "ci")).toEqual({ "local-clients": ["ci", "recipes"] });
});

test("production selects among the files of its folder, all or the named ones", () => {
  const all = runnableSuites()
    .flatMap(({ files }) => files)
    .filter((file) => file.startsWith("production/"));
  expect(Object.values(selected("e2e", "production")).flat()).toEqual(all);
  expect(selected("e2e", "production", "failover")).toEqual({
    "production-failover": ["production/postgresql-failover"],
  });
});

test("release and stale choose from the record, but after e2e they are parts of file names", () => {
  expect(fromRecordOf(["release"], {})).toEqual({ command: "release" });
  expect(fromRecordOf(["stale"], { minutes: "90" })).toEqual({ command: "stale", minutes: 90 });
  expect(fromRecordOf(["e2e", "production", "release"], {})).toBeUndefined();
});

test.each<[string[], object, string]>([
  [["release", "core"], {}, '"release" does not go with "core"'],
  [["stale"], { keep: true }, '"stale" does not go with "--keep"'],
  [["release"], { minutes: "60" }, "npm test -- stale --minutes"],
  [["e2e"], { minutes: "60" }, "npm test -- stale --minutes"],
  [["stale"], { minutes: "4h" }, "a whole number above 0"],
  [["stale"], { minutes: "0" }, "a whole number above 0"],
])("%j with %j is refused", (words, options, message) => {
  expect(() => fromRecordOf(words, options)).toThrow(message);
});
