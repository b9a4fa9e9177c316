import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { openClusterApi, type ClusterApi, type ObjectReference } from "../kubernetes/client/api.ts";
import { Gate } from "../workarounds/gate.ts";
import { applyAlways, whenRegistered } from "../workarounds/sdk.ts";
import { keepValues } from "./adoption.ts";
import { refusalOfSelectors } from "./hand-made/labels.ts";
import { isPreparation } from "./takeover-plan.ts";
import { clusterId, type LiveLayer } from "./live-layer.ts";
import { clusterProvider, type ProviderRoute } from "./provider.ts";
import { ForeignDataLayer } from "./refusal.ts";
import { replaceFormerObjects, standbyFirst } from "./replacement.ts";
import { refusalOfSizes } from "./sizes.ts";
import { beginTakeover, continueCapture, endTakeover, serversOf } from "./takeover.ts";
import { refusalOfPasswords } from "./unusable-passwords.ts";
import { refusalOfFormerState, refusalOfNewState, refusalOfState } from "./state-refusals.ts";

const comparison = () => import("./hand-made/comparison/comparison.ts");

export interface OwnershipArgs {
  /** What the cluster has before the program changes anything. */
  readonly found: LiveLayer;
  /** ID of what this state may take over. */
  readonly takeOver: string | undefined;
  readonly api: ClusterApi;
}

/**
 * Keeps a data layer with one Pulumi state. The state has an ID, and knows its cluster; the cluster knows the ID. They are
 * compared before anything changes, because a state that does not know the layer would give it new passwords.
 */
export class Ownership {
  readonly #gate = new Gate();
  /** For `dependsOn` of what may be registered when state and cluster belong together. */
  readonly checked = this.#gate.passed;
  readonly #args: OwnershipArgs;
  readonly #planned: ObjectReference[] = [];
  readonly #random: pulumi.Resource[] = [];
  /** Names of the passwords. */
  readonly #passwords: string[] = [];
  readonly #objects: pulumi.Resource[] = [];
  #isNewState = false;

  constructor(args: OwnershipArgs) {
    this.#args = args;
  }

  /**
   * What comes before the cluster names the state as its owner: the passwords and IDs in the state. In a takeover, which an
   * interruption must not end, everything.
   */
  get beforeMark(): readonly pulumi.Resource[] {
    return [...this.#random, ...(this.#mayTakeOver ? this.#objects : [])];
  }

  /** Whether the providers may start while the checks read the cluster: the preview of a running layer saves nothing. */
  get mayStartEarly(): boolean {
    return pulumi.runtime.isDryRun() && this.#args.found.owner !== undefined && !this.#mayTakeOver;
  }

  /** What applies to every resource of the layer. */
  get rules(): readonly pulumi.ResourceTransformation[] {
    const { found, api } = this.#args;
    if (found.former === undefined) return [this.#note];
    const ofAll = [this.#note, keepValues(found.former), replaceFormerObjects(api)];
    return found.former.handMade ? [...ofAll, standbyFirst(), continueCapture(api, found.former.handMade)] : ofAll;
  }

  /** What is left to do before the cluster names the state as its owner. */
  get lastSteps(): readonly pulumi.ResourceHook[] {
    const { found, api } = this.#args;
    return found.former?.handMade ? [endTakeover(api, found.former.handMade)] : [];
  }

  /** Notes what the layer is made of. */
  readonly #note: pulumi.ResourceTransformation = ({ type, name, resource, props }) => {
    if (type.startsWith("random:")) this.#random.push(resource);
    if (type.endsWith(":RandomPassword")) this.#passwords.push(name);
    if (type.startsWith("kubernetes:")) this.#objects.push(resource);
    const { apiVersion, kind, metadata } = props as Partial<ObjectReference>;
    if (apiVersion === undefined || kind === undefined || metadata === undefined) return undefined;
    // Others may have installed what belongs to the whole cluster.
    if (metadata.namespace !== undefined || kind === "Namespace") {
      this.#planned.push({ ...props, apiVersion, kind, metadata });
    }
    return undefined;
  };

  /**
   * Registers the Kubernetes provider and the ID of the state. A refused update must not save its route in the provider, where
   * a later `refresh` or `destroy` would follow it to the wrong cluster.
   */
  createProvider(parent: pulumi.Resource, route: ProviderRoute) {
    const beforeCreate = [this.#beforeFirstUpdate];
    if (this.#args.found.owner && !this.#mayTakeOver) {
      // Only the state with the mark's ID may go on, so the ID can be checked first.
      const state = this.#identify({ parent, hooks: { beforeCreate } });
      const held = this.mayStartEarly ? {} : { dependsOn: this.checked, hooks: { beforeCreate } };
      return { state, provider: clusterProvider(route, { parent, ...held }) };
    }
    const provider = clusterProvider(route, { parent, hooks: { beforeCreate, beforeUpdate: [this.#beforeNewRoute] } });
    const state = this.#identify({
      parent,
      dependsOn: whenRegistered(provider),
      hooks: { beforeCreate: [this.#beforeNewId] },
    });
    return { state, provider };
  }

  /** Runs before the state gets its Kubernetes provider: only a new state has none. */
  get #beforeFirstUpdate(): pulumi.ResourceHook {
    return hook("refuse-layer-of-another-state", async () => {
      this.#isNewState = true;
      const { found, api } = this.#args;
      // An ordinary preview passes over what its user may not read. That of a hand-made layer must not.
      const reader: Pick<LiveLayer, "read"> = found.former?.handMade ? api : found;
      const pairs = this.#planned.map(async (wanted) => ({ wanted, live: await reader.read(wanted) }));
      const existing = (await Promise.all(pairs)).flatMap(({ wanted, live }) => (live ? [{ wanted, live }] : []));
      const objects = existing.map(({ live }) => live).filter((live) => !isPreparation(live));
      const refusal =
        refusalOfNewState(found, objects, this.#mayTakeOver) ??
        (await refusalOfSelectors(api, serversOf(existing))) ??
        refusalOfSizes(existing) ??
        (found.former && refusalOfPasswords(found.former, this.#passwords)) ??
        (found.former?.handMade &&
          (await (await comparison()).refusalOfDifferences(api, this.#planned, found.former.handMade.capture)));
      if (refusal === undefined && found.former && objects.length > 0) {
        await beginTakeover(api, existing, found.former.handMade);
      }
      return refusal;
    });
  }

  /** For a cluster without a mark: compares it with the one at the provider's former route, if that still answers. */
  get #beforeNewRoute(): pulumi.ResourceHook {
    return new pulumi.ResourceHook("refuse-route-to-another-cluster", async ({ oldInputs }) => {
      const { found } = this.#args;
      if (this.#mayTakeOver || found.cluster === undefined) return;
      // The contents of a kubeconfig are a secret, which a hook gets as an output.
      const route = await new Promise((known) => pulumi.output(oldInputs).apply(known));
      const former = openClusterApi(route as { context: string; kubeconfig?: string });
      const cluster = await clusterId(former).catch(() => undefined);
      const refusal = refusalOfState(found, cluster === undefined ? undefined : { state: "", cluster });
      if (refusal) throw new ForeignDataLayer(refusal);
    });
  }

  get #beforeNewId(): pulumi.ResourceHook {
    return hook("refuse-another-cluster", () => {
      const refusal = this.#isNewState ? undefined : refusalOfFormerState(this.#args.found, this.#mayTakeOver);
      if (refusal === undefined) this.#gate.open();
      return Promise.resolve(refusal);
    });
  }

  /** The ID of the state. It is compared with the cluster's mark. */
  #identify(opts: pulumi.CustomResourceOptions): pulumi.Output<string> {
    const { found, takeOver = "" } = this.#args;
    const { result, keepers } = new random.RandomUuid(
      "data-layer",
      // With another ID to take over, the state becomes another one.
      { keepers: { cluster: found.cluster ?? "", ...(this.#mayTakeOver && { takeOver }) } },
      {
        ...opts,
        // The state remembers the cluster that it was made for, unless it is to have another one.
        ignoreChanges: this.#mayTakeOver ? [] : ["keepers"],
      },
    );
    const compare = ([state, known]: readonly [unknown, Readonly<Record<string, string>> | undefined]) => {
      // Unknown in a preview that creates the state, where only the hook runs; and in a `destroy` of a stack without a layer.
      const isKnown = typeof state === "string" && !this.#mayTakeOver;
      const refusal = isKnown ? refusalOfState(found, { state, cluster: known?.["cluster"] }) : undefined;
      if (refusal === undefined) this.#gate.open();
      else this.#gate.refuse(new ForeignDataLayer(refusal));
    };
    applyAlways(pulumi.all([result, keepers]), compare);
    return result;
  }

  get #mayTakeOver(): boolean {
    return this.#args.found.former !== undefined;
  }
}

/** A hook that ends previews and updates with the refusal, if there is one. */
const hook = (name: string, refusal: () => Promise<string | undefined>): pulumi.ResourceHook =>
  new pulumi.ResourceHook(
    name,
    async () => {
      const reason = await refusal();
      if (reason !== undefined) throw new ForeignDataLayer(reason);
    },
    { onDryRun: true },
  );
