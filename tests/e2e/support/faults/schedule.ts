/** Schedules of overlapping faults: their notation, and a seeded generator. */
import { createHash } from "node:crypto";

/** `debezium` and `search` mean the active worker, `typesense` the leader, and `redis` a master. */
export const targets = ["primary", "replica", "broker", "redis", "typesense", "debezium", "search"] as const;
export type Target = (typeof targets)[number];

const operations = ["switchover", "snapshot", "rotate"] as const;

/** Times are in seconds. To freeze a pod means to stop its processes with SIGSTOP. */
export type Step = { readonly second: number } & (
  | { readonly fault: "freeze"; readonly target: Target; readonly duration: number }
  | { readonly fault: "delete"; readonly target: Target }
  | { readonly fault: (typeof operations)[number] }
);

/** The seed also chooses the application's statements. */
export interface Run {
  readonly seed: number;
  readonly steps: readonly Step[];
}

export function format(steps: readonly Step[]): string {
  const words = (step: Step) => [
    ...[step.second, step.fault],
    ...("target" in step ? [step.target] : []),
    ...("duration" in step ? [step.duration] : []),
  ];
  return steps.map((step) => words(step).join(":")).join(" ");
}

function parseStep(text: string): Step {
  const [, time, fault, name, duration] = /^(\d+):(\w+)(?::(\w+))?(?::(\d+))?$/.exec(text) ?? [];
  const second = Number(time);
  const target = targets.find((each) => each === name);
  const operation = operations.find((each) => each === fault);
  if (fault === "freeze" && target && duration) return { second, fault, target, duration: Number(duration) };
  if (fault === "delete" && target && !duration) return { second, fault, target };
  if (operation && !name) return { second, fault: operation };
  throw new Error(
    `"${text}" is not a step of a schedule. Write SECOND:freeze:TARGET:DURATION, SECOND:delete:TARGET or SECOND:OPERATION. ` +
      `The targets are ${targets.join(", ")}, and the operations are ${operations.join(", ")}`,
  );
}

const inOrder = (steps: readonly Step[]) => steps.toSorted((a, b) => a.second - b.second);

export const parse = (schedule: string): Step[] => inOrder(schedule.trim().split(/\s+/).map(parseStep));

/** Returns a function that draws whole numbers from `least` to `most`. Unlike a library's, its sequence never changes. */
export function drawing(seed: number): (least: number, most: number) => number {
  let drawn = 0;
  return (least, most) =>
    least + (createHash("sha256").update(`${seed} ${drawn++}`).digest().readUInt32BE() % (most - least + 1));
}

type Pair = readonly [destination: Target, writer: Target];

/** While a destination does not answer, data piles up in its writer. A frozen writer sends that data late, and a deleted one loses it. */
const frozenInEveryRun: readonly Pair[] = [
  ["broker", "debezium"],
  ["typesense", "search"],
];
const pairs: readonly Pair[] = [...frozenInEveryRun, ["debezium", "primary"]];

/** Long enough for most stores to recover from the previous round. */
const roundLength = 65;

/**
 * Five rounds. In four of them a destination fails, and its writer a few seconds later. The other round fails a master of Redis and
 * a replica of PostgreSQL. A switchover, a snapshot and a rotation each begin during one of the rounds.
 */
export function generate(seed: number): Step[] {
  const draw = drawing(seed);
  const oneOf = <T>(items: readonly T[]) => items[draw(0, items.length - 1)] as T;
  const either = () => oneOf(["freeze", "delete"] as const);
  const fail = (second: number, fault: "freeze" | "delete", target: Target, duration: number): Step =>
    fault === "freeze" ? { second, fault, target, duration } : { second, fault, target };

  const rounds = [
    ...frozenInEveryRun.map((pair) => ({ pair, faults: ["freeze", "freeze"] as const })),
    { pair: oneOf(pairs), faults: ["freeze", "delete"] as const },
    { pair: oneOf(pairs), faults: [either(), either()] as const },
    { pair: ["redis", "replica"] as Pair, faults: [either(), either()] as const },
  ]
    .map((round) => ({ ...round, rank: draw(0, 1_000_000) }))
    .sort((a, b) => a.rank - b.rank)
    .map((round, index) => ({ ...round, start: 10 + index * roundLength + draw(0, 9) }));
  const during = (candidates: typeof rounds) => oneOf(candidates).start + draw(7, 14);
  const withoutPostgresql = rounds.filter(({ pair }) => !pair.includes("primary") && !pair.includes("replica"));

  return inOrder([
    ...rounds.flatMap(({ pair: [destination, writer], faults, start }) => [
      fail(start, faults[0], destination, draw(15, 25)),
      // The other worker must have time to take over.
      fail(start + draw(3, 6), faults[1], writer, draw(30, 40)),
    ]),
    { second: during(withoutPostgresql), fault: "switchover" },
    { second: during(rounds), fault: "snapshot" },
    // An update takes minutes, and should end with the last round.
    { second: during(rounds.slice(1, 3)), fault: "rotate" },
  ]);
}

/** The runs that `BANA_FAULT_SEEDS` and `BANA_FAULT_SCHEDULE` choose. */
export function chosenRuns(environment: NodeJS.ProcessEnv): Run[] {
  const { BANA_FAULT_SEEDS: seeds = "1", BANA_FAULT_SCHEDULE: schedule } = environment;
  if (!/^\d{1,9}([ ,]+\d{1,9})*$/.test(seeds.trim()))
    throw new Error(`BANA_FAULT_SEEDS is "${seeds}". Set it to one or several whole numbers, as in "1 2 3"`);
  return seeds
    .trim()
    .split(/[ ,]+/)
    .map(Number)
    .map((seed) => ({ seed, steps: schedule === undefined ? generate(seed) : parse(schedule) }));
}
