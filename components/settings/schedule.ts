import * as z from "zod";
import type { Problem } from "./fields.ts";
import { bare } from "./spellings.ts";

const fieldNames = ["second", "minute", "hour", "day of month", "month", "day of week"] as const;

/** Lowest and highest number of each field. */
const ranges = [
  [0, 59],
  [0, 59],
  [0, 23],
  [1, 31],
  [1, 12],
  [0, 6],
] as const;

const field = /^(\*|\?|\d+(-\d+)?)(\/[1-9]\d*)?(,(\d+(-\d+)?)(\/[1-9]\d*)?)*$/;

/** `six` fields are those of CloudNativePG, `five` those of Kubernetes, which have no second. */
type Form = "five" | "six";

function fits(fields: readonly string[], form: Form): boolean {
  const own = form === "six" ? ranges : ranges.slice(1);
  return (
    fields.length === own.length &&
    own.every(([min, max], index) => {
      const text = fields[index] ?? "";
      const numbers = text.replaceAll(/\/\d+/g, "").match(/\d+/g) ?? [];
      return field.test(text) && numbers.every((each) => Number(each) >= min && Number(each) <= max);
    })
  );
}

const macros: Readonly<Record<string, string>> = {
  "@hourly": "0 * * * *",
  "@daily": "0 0 * * *",
  "@midnight": "0 0 * * *",
  "@weekly": "0 0 * * 0",
  "@monthly": "0 0 1 * *",
  "@yearly": "0 0 1 1 *",
};
const days = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"];

/** Reads the other form, a macro such as `@daily`, names of days, and 7 for Sunday. */
function likelySchedule(value: string, form: Form): string | undefined {
  const text = bare(value).toLowerCase();
  const given = (macros[text] ?? text).split(/\s+/);
  const fields = given.length === 6 && given[0] === "0" ? given.slice(1) : given;
  const day = fields[4]?.replace(/[a-z]+/g, (name) => String(days.indexOf(name))).replace(/^7$/, "0") ?? "";
  const all = [...(form === "six" ? ["0"] : []), ...fields.slice(0, 4), day];
  return fields.length === 5 && fits(all, form) ? all.join(" ") : undefined;
}

/** Why a text is no schedule; undefined if it is one. */
function problemOf(value: string, form: Form): Problem | undefined {
  const fields = value.trim().split(/\s+/);
  if (fits(fields, form)) return undefined;
  const names = fieldNames.slice(form === "six" ? 0 : 1);
  return {
    message:
      form === "six" && fits(fields, "five")
        ? "has five fields; a schedule has six, the first is the second"
        : `is not a schedule of ${form} fields: ${names.join(", ")} (0 is Sunday)`,
    suggestion: likelySchedule(value, form),
  };
}

/** A cron schedule. */
export const schedule = (form: Form) =>
  z.string().superRefine((value, context) => {
    const problem = problemOf(value, form);
    if (problem !== undefined) {
      context.addIssue({ code: "custom", message: problem.message, params: { suggestion: problem.suggestion } });
    }
  });
