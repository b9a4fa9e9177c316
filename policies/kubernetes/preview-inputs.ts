/**
 * Stack policies get the outputs of resources. While a setting of a provider is unknown, such as the kubeconfig of a
 * cluster that the same stack creates, Pulumi does not call the provider, and its resources have no outputs.
 */
import { isUnnamed, objectsOf, type Resource } from "./objects.ts";
import { containsUnknown, isPlainObject, isSecret, withoutProxy } from "./properties.ts";
import { Notes, Value } from "./value.ts";

/** Components whose objects the provider renders. It renders none while its settings or their inputs are unknown. */
export const renderedTypes = /^kubernetes:(yaml|kustomize|helm\.sh)(\/v\d)?:(ConfigFile|ConfigGroup|Directory|Chart)$/;

/** The inputs of the resources that will have no outputs. */
export class PreviewInputs {
  private readonly inputs = new Map<string, unknown>();
  private readonly completed = new WeakMap<readonly Resource[], readonly Resource[]>();

  remember({ urn, props, provider, type }: Resource): void {
    if (provider !== undefined && type.startsWith("kubernetes:") && containsUnknown(withoutProxy(provider.props)))
      this.inputs.set(urn, withoutProxy(props));
  }

  /** The stack with inputs in place of missing outputs. Where both are missing, a resource is marked as unread. */
  complete(resources: readonly Resource[]): readonly Resource[] {
    let stack = this.completed.get(resources);
    if (stack === undefined) {
      const parents = new Set(resources.map(({ parent }) => parent?.urn));
      stack = withNamespaces(resources.map((resource) => this.withInputs(resource, parents)));
      this.completed.set(resources, stack);
    }
    return stack;
  }

  private withInputs(resource: Resource, parents: ReadonlySet<string | undefined>): Resource {
    const { type, urn, props } = resource;
    if (renderedTypes.test(type)) return parents.has(urn) ? resource : { ...resource, isUnread: true };
    if (!type.startsWith("kubernetes:") || Object.keys(withoutProxy(props) as object).length > 0) return resource;
    const inputs = this.inputs.get(urn);
    return inputs === undefined ? { ...resource, isUnread: true } : withName({ ...resource, props: inputs });
  }
}

/** Names an object as the provider will. A baseline ignores the suffix, so any digits can stand for the random ones. */
function withName(resource: Resource): Resource {
  const metadata = metadataOf(resource);
  if (/(List|Patch|:Release)$/.test(resource.type) || !isUnnamed(metadata)) return resource;
  const marker = Value.root({ "pulumi.com/autonamed": "true" }, new Notes());
  const annotations = metadata.get("annotations").patchedWith(marker, true).marked;
  return withMetadata(resource, { name: `${resource.name}-00000000`, annotations });
}

/**
 * Without outputs, the usual `namespace: namespace.metadata.name` is unknown too. If all that an object's metadata
 * depends on is one namespace, or is in it, the object is in that namespace.
 */
function withNamespaces(resources: readonly Resource[]): readonly Resource[] {
  const isOpen = (resource: Resource) =>
    resource.propertyDependencies?.metadata !== undefined && metadataOf(resource).get("namespace").isUnknown;
  if (!resources.some(isOpen)) return resources;
  const byUrn = new Map(resources.map((resource) => [resource.urn, resource]));
  const placed = (resource: Resource): Resource => {
    if (!isOpen(resource)) return resource;
    const sources = resource.propertyDependencies?.metadata ?? [];
    const [namespace, ...others] = new Set(sources.map(({ urn }) => namespaceFrom(byUrn.get(urn))));
    const result = namespace === undefined || others.length > 0 ? resource : withMetadata(resource, { namespace });
    byUrn.set(resource.urn, { ...result, propertyDependencies: undefined });
    return result;
  };
  const namespaceFrom = (source: Resource | undefined): string | undefined => {
    const [object] = source === undefined ? [] : objectsOf(placed(source), () => true);
    if (object === undefined) return undefined;
    const field = object.value.get("metadata", object.kind === "Namespace" ? "name" : "namespace");
    return field.isSecret ? undefined : field.textIfKnown();
  };
  return resources.map(placed);
}

function metadataOf({ props }: Resource): Value {
  return Value.root(props, new Notes()).get("metadata");
}

function withMetadata(resource: Resource, fields: object): Resource {
  const props = withoutProxy(resource.props) as Record<string, unknown>;
  const { metadata = {} } = props;
  if (!isPlainObject(metadata) || isSecret(metadata)) return resource;
  return { ...resource, props: { ...props, metadata: { ...metadata, ...fields } } };
}
