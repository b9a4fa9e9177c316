/** What `postgresql.parameters`, `redis.config` and `kafka.config` have in common. */
import * as z from "zod";

/** Keys that are refused, each as a pattern for the whole key, with the reason. */
export type OwnedKeys = readonly (readonly [pattern: string, reason: string])[];

/** The reason for a key that would bypass the checks of a setting. */
export const hasSetting = (setting: string): string => `use the setting ${setting}`;

function keyProblem(key: string, form: RegExp, owned: OwnedKeys): string | undefined {
  const name = key.toLowerCase();
  const [, reason] = owned.find(([pattern]) => new RegExp(`^(${pattern})$`).test(name)) ?? [];
  if (reason !== undefined) return `cannot be set here: ${reason}`;
  if (!form.test(name)) return "is not the name of a parameter";
  return name === key ? undefined : `must be in lower case: ${name}`;
}

function valueProblem(value: unknown): string | undefined {
  if (typeof value === "number")
    return Math.abs(value) > Number.MAX_SAFE_INTEGER ? "loses digits as a number: put it in quotes" : undefined;
  if (typeof value === "boolean") return undefined;
  if (typeof value !== "string") return 'is not text. With --path, a name that has dots is written ["like.this"]';
  if (value.trim() === "") return "is empty";
  if (/[\p{Cc}\p{Zl}\p{Zp}]/u.test(value)) return "has a line break or another control character";
  return /\$[({]/.test(value) ? "has `$(` or `${`, which Kubernetes or the server would expand" : undefined;
}

/**
 * A map of a server's own parameters, with all values as text.
 * @param form of the keys
 * @param words how the server writes true and false
 */
export const serverParameters = (form: RegExp, owned: OwnedKeys, words = { true: "true", false: "false" }) =>
  z
    .record(
      z.string().superRefine((key, context) => {
        const message = keyProblem(key, form, owned);
        if (message !== undefined) context.addIssue({ code: "custom", message });
      }),
      z.custom<string | number | boolean>().transform((value, context) => {
        const message = valueProblem(value);
        if (message !== undefined) context.addIssue({ code: "custom", message, params: { remove: true } });
        return typeof value === "boolean" ? words[`${value}`] : String(value);
      }),
    )
    .default({});
