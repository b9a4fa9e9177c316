import type * as z from "zod";
import { kafka as kafkaSchema, type KafkaSettings } from "./kafka.ts";
import type { OperatorsSettings } from "./operators.ts";
import { kafkaVersionsOf, strimziVersionsFor } from "./strimzi-versions.ts";

interface Given {
  readonly kafka: KafkaSettings;
  readonly operators: Pick<OperatorsSettings, "strimzi">;
}

/** Refuses settings of Strimzi for another implementation, and versions of Kafka that the operator does not run. */
export function kafkaFitsImplementation({ kafka, operators }: Given, context: z.core.$RefinementCtx): void {
  if (kafka.implementation === "strimzi") kafkaFitsOperator(kafka, operators.strimzi, context);
  else {
    refuseSettingsOfStrimzi(kafka, context);
    refuseLongUserNames(kafka, context);
  }
}

/** On StatefulSets, a user's name is part of the annotation `checksum/user-NAME`, whose last part may have 63 characters. */
export const longestUserName = 58;

function refuseLongUserNames({ users }: KafkaSettings, context: z.core.$RefinementCtx): void {
  for (const name of Object.keys(users).filter(({ length }) => length > longestUserName)) {
    context.addIssue({
      code: "custom",
      path: ["kafka", "users", name],
      message: `has more than ${longestUserName} characters, which Kubernetes cannot take with kafka.implementation statefulset`,
      params: { remove: true },
    });
  }
}

/** They would mislead: the StatefulSet restricts only `clients`, and its image decides on the version. */
function refuseSettingsOfStrimzi({ strimzi, users }: KafkaSettings, context: z.core.$RefinementCtx): void {
  const { strimzi: defaults } = kafkaSchema.parse({});
  const changed = Object.entries(strimzi).filter(
    ([key, value]) => JSON.stringify(value) !== JSON.stringify((defaults as Readonly<Record<string, unknown>>)[key]),
  );
  const restricted = Object.entries(users).filter(([, { access }]) => access !== undefined);
  const paths = [
    ...changed.map(([key]) => ["kafka", "strimzi", key]),
    ...restricted.map(([name]) => ["kafka", "users", name, "access"]),
  ];
  for (const path of paths) {
    context.addIssue({
      code: "custom",
      path,
      message: "has no meaning with kafka.implementation statefulset: only Strimzi has it",
      params: { remove: true },
    });
  }
}

function kafkaFitsOperator(
  { strimzi: { version } }: KafkaSettings,
  { mode, version: operator }: OperatorsSettings["strimzi"],
  context: z.core.$RefinementCtx,
): void {
  const supported = kafkaVersionsOf[operator];
  // For an existing or unknown operator, preflight reads the versions from its Deployment.
  if (mode === "existing" || supported === undefined || version in supported) return;
  const fitting = strimziVersionsFor(version);
  const alternative =
    fitting.length > 0
      ? `Strimzi ${fitting.join(" and ")} would run it`
      : "A later Kafka needs a later operators.strimzi.version";
  context.addIssue({
    code: "custom",
    path: ["kafka", "strimzi", "version"],
    message: `is not run by Strimzi ${operator}, which runs ${Object.keys(supported).join(", ")}. ${alternative}`,
    params: { suggestion: "VERSION" },
  });
}
