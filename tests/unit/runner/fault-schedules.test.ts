import { describe, expect, test } from "@jest/globals";
import { chosenRuns, format, generate, parse, type Step, targets } from "../../e2e/support/faults/schedule.ts";

const schedules = Array.from({ length: 200 }, (_, seed) => generate(seed));
const freezes = (steps: readonly Step[]) => steps.filter((step) => step.fault === "freeze");
const isDuring = ({ second }: Step, freeze: Step & { duration: number }) =>
  second > freeze.second && second < freeze.second + freeze.duration;
/** The schedules that lack a property, in their notation. */
const lacking = (property: (steps: readonly Step[]) => boolean) =>
  schedules.filter((steps) => !property(steps)).map(format);

describe("a generated schedule", () => {
  test("depends only on its seed, and differs from those of other seeds", () => {
    expect(generate(7)).toEqual(schedules[7]);
    expect(new Set(schedules.map(format)).size).toBe(schedules.length);
  });

  test.each(["freeze", "delete", "switchover", "snapshot", "rotate"])("always has a step %s", (fault) => {
    expect(lacking((steps) => steps.some((step) => step.fault === fault))).toEqual([]);
  });

  test.each([
    ["debezium", "broker"],
    ["search", "typesense"],
  ])("always freezes %s while its destination %s is frozen, and wakes the destination first", (writer, destination) => {
    const end = ({ second, duration }: Step & { duration: number }) => second + duration;
    const hasPair = (steps: readonly Step[]) =>
      freezes(steps).some(
        (first) =>
          first.target === destination &&
          freezes(steps).some((next) => next.target === writer && isDuring(next, first) && end(next) > end(first)),
      );
    expect(lacking(hasPair)).toEqual([]);
  });

  test("never gives a store a second fault while one of its pods is frozen", () => {
    const storeOf = (step: Step) =>
      ("target" in step ? step.target : step.fault).replace(/^(primary|replica|switchover)$/, "postgresql");
    const overlaps = (steps: readonly Step[]) =>
      freezes(steps).some((first) => steps.some((next) => storeOf(next) === storeOf(first) && isDuring(next, first)));
    expect(lacking((steps) => !overlaps(steps))).toEqual([]);
  });

  test("starts its last step within five minutes", () => {
    expect(lacking((steps) => steps.every(({ second }) => second < 300))).toEqual([]);
  });

  test("freezes and deletes every target with some seed", () => {
    const seen = new Set(schedules.flat().flatMap((step) => ("target" in step ? `${step.fault} ${step.target}` : [])));
    expect(seen).toEqual(new Set(targets.flatMap((target) => [`freeze ${target}`, `delete ${target}`])));
  });

  test("can be given again as it is printed", () => {
    expect(schedules.map((steps) => parse(format(steps)))).toEqual(schedules);
  });
});

describe("the environment", () => {
  test("chooses seed 1 by default, or several seeds", () => {
    expect(chosenRuns({})).toEqual([{ seed: 1, steps: generate(1) }]);
    expect(chosenRuns({ BANA_FAULT_SEEDS: "4 5,6" })).toEqual(
      [4, 5, 6].map((seed) => ({ seed, steps: generate(seed) })),
    );
  });

  test("can give a schedule, whose steps need not be in order", () => {
    const steps = [
      { second: 10, fault: "freeze", target: "broker", duration: 20 },
      { second: 15, fault: "delete", target: "debezium" },
      { second: 205, fault: "rotate" },
    ];
    const BANA_FAULT_SCHEDULE = "205:rotate 10:freeze:broker:20 15:delete:debezium";
    expect(chosenRuns({ BANA_FAULT_SCHEDULE })).toEqual([{ seed: 1, steps }]);
  });

  test.each(["", "10:freeze:broker", "10:freeze:kafka:20", "10:delete:broker:20", "10:rotate:redis", "soon:rotate"])(
    "is refused with the schedule '%s'",
    (BANA_FAULT_SCHEDULE) => {
      expect(() => chosenRuns({ BANA_FAULT_SCHEDULE })).toThrow(`"${BANA_FAULT_SCHEDULE}" is not a step`);
    },
  );

  test.each(["", "one", "1.5"])("is refused with the seeds '%s'", (BANA_FAULT_SEEDS) => {
    expect(() => chosenRuns({ BANA_FAULT_SEEDS })).toThrow("Set it to one or several whole numbers");
  });
});
