import * as z from "zod";
import { labelKey, labelValue, objectName } from "./fields.ts";

/** Selectors of Services, policies and operators name labels with these prefixes. */
const selecting = /^(app\.kubernetes\.io|cnpg\.io|strimzi\.io|statefulset\.kubernetes\.io)\//;

const annotations = () => z.record(labelKey(), z.string()).default({});

/** What all pods get, those of operators included. The names are those of pods and of most Helm charts. */
export const pods = z.strictObject({
  imagePullSecrets: z
    .array(objectName())
    .describe("Names of image pull Secrets, which must exist in every namespace with pods")
    .default([]),
  priorityClassName: objectName().optional().describe("PriorityClass of all pods"),
  labels: z
    .record(
      labelKey().refine((key) => !selecting.test(key), "is a label that selects pods, which the program sets"),
      labelValue(),
    )
    .describe("Extra pod labels, for example for cost reports")
    .default({}),
  annotations: annotations().describe("Extra pod annotations, for example for a service mesh or log collector"),
  serviceAccount: z
    .strictObject({
      annotations: annotations().describe("Annotations of all service accounts, such as `eks.amazonaws.com/role-arn`"),
    })
    .prefault({}),
});

export type PodSettings = z.output<typeof pods>;
