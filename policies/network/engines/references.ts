import { hidingPlacesOf, reaches } from "../../kubernetes/hiding-places.ts";
import { objectsOf, type KubernetesObject, type Resource } from "../../kubernetes/objects.ts";
import { asSecret, UNKNOWN } from "../../kubernetes/properties.ts";
import { Value, type Notes } from "../../kubernetes/value.ts";
import { Labels, unknownLabel, type LabelValue } from "../labels.ts";
import { applyPatches } from "../patches.ts";
import type { Pods } from "./matcher.ts";

const kinds = {
  ClusterGroup: { groups: ["crd.antrea.io"], isNamespaced: false },
  Group: { groups: ["crd.antrea.io"], isNamespaced: true },
  Service: { groups: ["core"], isNamespaced: true },
  ServiceAccount: { groups: ["core"], isNamespaced: true },
  Tier: { groups: ["projectcalico.org", "crd.projectcalico.org"], isNamespaced: false },
};

type Kind = keyof typeof kinds;

interface Index {
  readonly byName: ReadonlyMap<string, KubernetesObject>;
  /** Objects whose name or namespace is unknown. */
  readonly unnamed: readonly KubernetesObject[];
  readonly hidingPlaces: readonly Resource[];
}

/** The objects of a stack that other engines' policies depend on. A kind is read only when a policy needs it. */
export class References {
  private readonly resources: readonly Resource[];
  private readonly indexes = new Map<Kind, Index>();

  constructor(resources: readonly Resource[]) {
    this.resources = resources;
  }

  /**
   * The spec of the object that a policy names, with a path such as `Group.web.spec`. It is unknown if the update may
   * still show the object, and undefined if the stack does not create it.
   * @param namespace undefined if unknown, or if the kind is cluster-wide
   */
  specOf(kind: Kind, namespace: string | undefined, reference: Value, notes: Notes): Value | undefined {
    if (reference.isUnknown) return reference;
    const name = reference.text() ?? "";
    const object = this.indexOf(kind).byName.get(keyOf(kind, namespace, name));
    const isCreated = object !== undefined && !object.partial;
    if (!isCreated && !this.mayAppear(kind, namespace, name)) return undefined;
    const content = !isCreated ? UNKNOWN : object.value.isSecret ? asSecret(object.value.marked) : object.value.marked;
    return Value.root({ [kind]: { [name]: content } }, notes).get(kind, name, "spec");
  }

  /** A label of the ServiceAccount of some pods. */
  accountLabel({ namespace, account }: Pods, key: string): LabelValue | undefined {
    if (account === "") return undefined;
    if (typeof account !== "string") return unknownLabel;
    const object = this.indexOf("ServiceAccount").byName.get(keyOf("ServiceAccount", namespace.name, account));
    // Kubernetes creates the account `default` without labels.
    const isComplete = object?.partial === false || (account === "default" && namespace.object !== undefined);
    const label = object && Labels.read(object.value.get("metadata", "labels")).valueOf(key);
    return label ?? (isComplete ? undefined : unknownLabel);
  }

  private mayAppear(kind: Kind, namespace: string | undefined, name: string): boolean {
    const { byName, unnamed, hidingPlaces } = this.indexOf(kind);
    const { isNamespaced } = kinds[kind];
    const candidates = isNamespaced && namespace === undefined ? [...byName.values(), ...unnamed] : unnamed;
    const mayBeThere = (at: string | undefined) => namespace === undefined || at === undefined || at === namespace;
    return (
      candidates.some((each) => (each.knownName ?? name) === name && mayBeThere(each.namespace)) ||
      hidingPlaces.some((place) => reaches(place, namespace, { isReferenced: true }))
    );
  }

  private indexOf(kind: Kind): Index {
    let index = this.indexes.get(kind);
    if (index === undefined) {
      const { groups, isNamespaced } = kinds[kind];
      const isOfKind = (group: string, other: string) => other === kind && groups.includes(group);
      const byName = new Map<string, KubernetesObject>();
      const unnamed: KubernetesObject[] = [];
      for (const object of applyPatches(this.resources.flatMap((resource) => objectsOf(resource, isOfKind)))) {
        const { namespace, knownName } = object;
        if (knownName === undefined || (isNamespaced && namespace === undefined)) unnamed.push(object);
        else byName.set(keyOf(kind, namespace, knownName), object);
      }
      index = { byName, unnamed, hidingPlaces: hidingPlacesOf(this.resources, isOfKind) };
      this.indexes.set(kind, index);
    }
    return index;
  }
}

function keyOf(kind: Kind, namespace: string | undefined, name: string): string {
  return kinds[kind].isNamespaced ? `${namespace ?? "?"}/${name}` : name;
}
