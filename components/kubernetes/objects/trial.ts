/**
 * A Job in which a store's own program tries the declared parameters, before any server gets them. A rollout would stop a pod to
 * find out, and CloudNativePG gives a wrong value to all instances at once, which then fail at their next start.
 */
import * as pulumi from "@pulumi/pulumi";
import type { NodePool } from "../../settings/index.ts";
import type { ClusterApi } from "../client/api.ts";
import type { Namespace } from "../../contract/names.ts";
import { checksum, type Files } from "./config-files.ts";
import { initJob } from "./init-job.ts";
import { repeatWarnings } from "./job-warnings.ts";
import { configMap } from "./objects.ts";
import { configFiles, scratch, type InitContainerArgs } from "./pod.ts";

export interface TrialArgs extends Pick<InitContainerArgs, "image" | "args" | "env"> {
  readonly name: string;
  readonly namespace: Namespace;
  readonly uid: number;
  readonly memoryLimit: string;
  /** With `trial.sh`, which fails with the program's message as its last line. It may write to /tmp. */
  readonly files: Files;
}

/** Created when the program has accepted everything. */
export class ServerTrial extends pulumi.ComponentResource {
  constructor(args: TrialArgs, pool: NodePool, api: ClusterApi, opts: pulumi.ComponentResourceOptions) {
    const { name, namespace, uid, memoryLimit, files, ...container } = args;
    super("bana:data:ServerTrial", name, {}, opts);
    const scripts = configMap(name, { namespace }, files, { parent: this });
    const pod = {
      labels: { "app.kubernetes.io/name": name },
      checksums: { files: checksum(files) },
      pool,
      uid,
      gracePeriod: 1,
      volumes: { scripts: configFiles(name), tmp: scratch("1Gi") },
      tls: undefined,
      initContainers: [],
      container: {
        ...container,
        name: "trial",
        command: ["sh", "/scripts/trial.sh"],
        mounts: { scripts: "/scripts", tmp: "/tmp" },
        resources: { requests: { cpu: "50m", memory: "64Mi" }, limits: { cpu: "1", memory: memoryLimit } },
      },
    };
    initJob(
      name,
      { namespace, pod, retries: 0 },
      { parent: this, dependsOn: [scripts], hooks: repeatWarnings(name, api) },
    );
    this.registerOutputs();
  }
}
