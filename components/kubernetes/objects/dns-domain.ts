import * as pulumi from "@pulumi/pulumi";

/** The domain of most clusters, which all components write into DNS names. */
const usual = "cluster.local";

/** Only at the end of a name: `cluster.local.eu` is another domain. */
const usualSuffix = /\.svc\.cluster\.local(?!\.?[a-z0-9-])/g;

/** A value with the DNS names of another domain in all of its texts. */
function renamed(value: unknown, domain: string): unknown {
  if (typeof value === "string") return value.replaceAll(usualSuffix, `.svc.${domain}`);
  if (pulumi.Output.isInstance(value)) return value.apply((inner) => renamed(inner, domain));
  if (Array.isArray(value)) return value.map((item) => renamed(item, domain));
  if (typeof value !== "object" || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, renamed(inner, domain)]));
}

const withDomain = <T>(value: T, domain: string): T => (domain === usual ? value : (renamed(value, domain) as T));

/** Gives the cluster's domain to all hosts that a store exposes. */
export function exposeWithDomain(store: pulumi.Resource, domain: string): void {
  const fields = Object.entries(store).filter(([key]) => key !== "urn" && !key.startsWith("__"));
  Object.assign(store, withDomain(Object.fromEntries(fields), domain));
}

/** Variables from which operators learn the domain, by the names of their Deployments. */
const variables: Readonly<Record<string, string>> = {
  "cnpg-controller-manager": "KUBERNETES_CLUSTER_DOMAIN",
  "strimzi-cluster-operator": "KUBERNETES_SERVICE_DNS_DOMAIN",
};

interface Deployment {
  readonly spec: {
    readonly template: { readonly spec: { readonly containers: readonly { readonly env?: readonly object[] }[] } };
  };
}

function withVariable({ spec, ...deployment }: Deployment, name: string, value: string): pulumi.Inputs {
  const { template } = spec;
  const containers = template.spec.containers.map((container) => ({
    ...container,
    env: [...(container.env ?? []), { name, value }],
  }));
  return { ...deployment, spec: { ...spec, template: { ...template, spec: { ...template.spec, containers } } } };
}

/** Gives an object's DNS names the cluster's domain, and tells it to an operator. */
export function applyDomain(domain: string, type: string, name: string, object: pulumi.Inputs): pulumi.Inputs {
  if (domain === usual) return object;
  const variable = type === "kubernetes:apps/v1:Deployment" ? variables[name] : undefined;
  return withDomain(variable === undefined ? object : withVariable(object as Deployment, variable, domain), domain);
}
