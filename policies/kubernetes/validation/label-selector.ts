import type { Value } from "../value.ts";
import { labelValue, qualifiedName } from "./formats.ts";
import { labels } from "./metadata.ts";
import { list, object, oneOf, reject, required, text, type Rule } from "./schema.ts";

function labelValueOf(value: Value): void {
  const known = value.text();
  if (known !== undefined) reject(value, labelValue(known));
}

function valuesFitOperator(expression: Value): void {
  const [operator, values] = [expression.get("operator").text(), expression.get("values")];
  if (operator === undefined || values.isUnknown) return;
  const count = values.items().length;
  if ((operator === "In" || operator === "NotIn") && count === 0) values.reject(`missing, ${operator} requires values`);
  if ((operator === "Exists" || operator === "DoesNotExist") && count > 0)
    values.reject(`must be empty for ${operator}`);
}

const operator = required(oneOf("In", "NotIn", "Exists", "DoesNotExist"));

function hasOnlySelectorFields(selector: Value): void {
  for (const [key, field] of selector.fields())
    if (key !== "matchLabels" && key !== "matchExpressions") field.reject("not a field of a label selector");
}

/** For the selectors of custom resources, whose keys may have a syntax of their own, such as Cilium's `k8s:app`. */
export const selectorStructure: Rule = object(
  { matchExpressions: list(object({ key: required(text()), operator }, valuesFitOperator)) },
  hasOnlySelectorFields,
);

export const labelSelector: Rule = object({
  matchLabels: labels,
  matchExpressions: list(
    object(
      {
        key: required(text(qualifiedName)),
        operator,
        values: list(labelValueOf),
      },
      valuesFitOperator,
    ),
  ),
});
