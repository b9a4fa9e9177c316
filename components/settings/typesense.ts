import * as z from "zod";
import { backupJobs } from "./backup-jobs.ts";
import { count, quantity } from "./fields.ts";
import { apiKeyVersion } from "./passwords.ts";
import { resources } from "./resources.ts";

const replicas = count(1, 5).superRefine((given, context) => {
  // A number outside the limits already has its own message.
  if (given === 2 || given === 4) {
    context.addIssue({
      code: "custom",
      message: `is even: ${given} nodes tolerate no more failures than ${given - 1}`,
      params: { suggestion: String(given + 1) },
    });
  }
});

export const typesense = z.strictObject({
  replicas: replicas
    .describe(
      "Number of nodes, which must be odd. A Raft cluster can grow but not shrink. To scale up from a single node, first delete it and its volume, then rebuild the collections",
    )
    .default(1),
  storage: quantity().describe("Size of each volume; can only be increased").default("5Gi"),
  resources: resources("each node", { cpu: "200m", memory: "512Mi" }, { cpu: "1", memory: "2Gi" }),
  passwordVersion: apiKeyVersion(),
  backup: backupJobs("the collections", "30 3 * * *").prefault({}),
});

export type TypesenseSettings = z.output<typeof typesense>;
