/** Every kind of problem that the layer can report. `Check` in ../connection.ts describes how a check states one. */
import type { AlertName } from "../../settings/alert-names.ts";
import { captureProblems } from "./capture.ts";
import { kafkaProblems } from "./kafka.ts";
import type { ProblemKind } from "./kind.ts";
import { layerProblems } from "./layer.ts";
import { postgresqlProblems } from "./postgresql.ts";
import { redisProblems } from "./redis.ts";
import { searchProblems } from "./search.ts";
import { typesenseProblems } from "./typesense.ts";

const declared = {
  ...postgresqlProblems,
  ...redisProblems,
  ...kafkaProblems,
  ...typesenseProblems,
  ...captureProblems,
  ...searchProblems,
  ...layerProblems,
};

export type ProblemCode = keyof typeof declared;

export const problemKinds: Readonly<Record<ProblemCode, ProblemKind>> = declared;

export const isProblemCode = (text: string): text is ProblemCode => Object.hasOwn(declared, text);

/**
 * From the most to the least urgent. A failure needs a person. Work in progress needs none, but a script can wait for it, so these two
 * levels make a check exit with 1. A warning is a risk, and a notice asks for attention although nothing is broken.
 */
export const levels = ["failure", "in progress", "warning", "notice"] as const;
export type Level = (typeof levels)[number];

export const failsCheck = (level: Level): boolean => level === "failure" || level === "in progress";

/** A line of a check's output. */
export const problemLine = (level: Level, code: ProblemCode, message: string): string =>
  `${level}: [${code}] ${message}`;

/** The code of the kind that an alert belongs to. */
export const codeOfAlert = (name: string): ProblemCode | undefined =>
  Object.keys(declared)
    .filter(isProblemCode)
    .find((code) => problemKinds[code].alert === name);

/** The anchor in docs/on-call.md of the section that an alert links to. */
export function sectionOfAlert(name: AlertName): string {
  const code = codeOfAlert(name);
  if (code === undefined) throw new Error(`the alert ${name} belongs to no kind of problem`);
  return problemKinds[code].link.replace("docs/on-call.md#", "");
}
