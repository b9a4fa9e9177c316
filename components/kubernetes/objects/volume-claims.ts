import * as k8s from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import type { ClusterApi } from "../client/api.ts";
import { isUnbound } from "../client/unbound-claim.ts";
import { commonLabels, type Namespace } from "../../contract/names.ts";
import { keepsSize, settingOfClaim } from "./volume-sizes.ts";

export interface VolumeClaimsArgs {
  readonly api: ClusterApi;
  readonly storageClass: string;
  /** Refuse to delete the volumes. */
  readonly protect: boolean;
}

/**
 * Creates PersistentVolumeClaims that outlive their pods. They are separate resources because the claim template of a
 * StatefulSet is immutable: a larger size is a patch of the claim, and the volume grows while the server runs.
 */
export class VolumeClaims {
  readonly #args: VolumeClaimsArgs;
  readonly #guard = keepsSize("refuse-shrinking", settingOfClaim);
  /** Also in the template: a lost claim that the StatefulSet's controller creates again is as the stack declares it. */
  readonly #metadata = {
    labels: commonLabels,
    // With WaitForFirstConsumer, Pulumi would wait on every update for the claim to become Pending, and fail.
    // The controller manages the size of a claim that it has made: without force, plain Pulumi could never raise it.
    annotations: { "pulumi.com/skipAwait": "true", "pulumi.com/patchForce": "true" },
  };

  constructor(args: VolumeClaimsArgs) {
    this.#args = args;
  }

  /** The claim template of a StatefulSet whose pods adopt the claims of {@link claim}. */
  template(size: string): k8s.types.input.core.v1.PersistentVolumeClaim {
    return { metadata: { name: "data", ...this.#metadata }, spec: this.#spec(size) };
  }

  /** The claim `data` of one pod of a StatefulSet. */
  claim(pod: string, namespace: Namespace, size: string, opts: pulumi.CustomResourceOptions): pulumi.Resource {
    const name = `data-${pod}`;
    return new k8s.core.v1.PersistentVolumeClaim(
      name,
      {
        metadata: { name, namespace, ...this.#metadata },
        spec: this.#spec(size),
      },
      {
        ...opts,
        protect: this.#args.protect,
        // A store that leaves the stack keeps its data. The claim goes with its namespace, or when somebody deletes it.
        retainOnDelete: true,
        // Immutable. A claim keeps its class; one that is made again gets the new one from the StatefulSet.
        ignoreChanges: ["spec.storageClassName"],
        hooks: { beforeUpdate: [this.#guard] },
      },
    );
  }

  /** Whether none of these pods has a volume yet. */
  async areUnbound(pods: readonly string[], namespace: Namespace): Promise<boolean> {
    return (await Promise.all(pods.map((pod) => isUnbound(this.#args.api, namespace, `data-${pod}`)))).every(Boolean);
  }

  #spec(size: string): k8s.types.input.core.v1.PersistentVolumeClaimSpec {
    return {
      accessModes: ["ReadWriteOnce"],
      storageClassName: this.#args.storageClass,
      resources: { requests: { storage: size } },
    };
  }
}
