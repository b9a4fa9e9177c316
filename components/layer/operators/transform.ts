/** Changes to an operator's manifest that make it fit this program's namespaces and policies. */
import type { NodePool, ResourceSettings } from "../../settings/index.ts";
import { commonLabels } from "../../contract/names.ts";
import { dnsConfig, leavingLostNodes } from "../../kubernetes/objects/pod.ts";
import type { ManifestObject } from "./manifest.ts";

type Fields = Readonly<Record<string, unknown>>;

/** What the pods of an operator get. */
export interface OperatorPodArgs {
  readonly image: string;
  readonly replicas: number;
  readonly resources: ResourceSettings;
  readonly pool: NodePool;
  /** Values of environment variables that the manifest has: images of the pods that the operator makes. */
  readonly env: Readonly<Record<string, string>>;
  /** New values of arguments `--NAME=VALUE` that the manifest has, made of the old ones. */
  readonly args?: Readonly<Record<string, (value: string) => string>>;
  /** Arguments after those of the manifest, which they override. */
  readonly moreArgs?: readonly string[];
  /** @default that of the manifest */
  readonly strategy?: Fields;
  /** Fields of the container that the manifest lacks or has too small, such as probes. */
  readonly container?: Fields;
  /** Size limit of every emptyDir. */
  readonly scratch: string;
  readonly annotations?: Readonly<Record<string, string>>;
}

interface EnvironmentVariable {
  readonly name: string;
}

interface Container extends Fields {
  readonly image: string;
  readonly args?: readonly string[];
  readonly securityContext?: Fields;
  readonly env?: readonly EnvironmentVariable[];
}

interface PodTemplate {
  readonly metadata?: { readonly labels?: Readonly<Record<string, string>>; readonly annotations?: Fields };
  readonly spec: Fields & {
    readonly securityContext?: Fields;
    readonly containers: readonly Container[];
    readonly volumes?: readonly (Fields & { readonly emptyDir?: Fields })[];
  };
}

interface DeploymentSpec extends Fields {
  readonly selector: { readonly matchLabels: Readonly<Record<string, string>> };
  readonly template: PodTemplate;
}

/** The image of the first container of a Deployment. */
export const imageIn = (object: ManifestObject): string =>
  (object["spec"] as DeploymentSpec).template.spec.containers[0]?.image ?? "";

/** The object with our labels. */
export const labeled = (object: ManifestObject): ManifestObject => ({
  ...object,
  metadata: { ...object.metadata, labels: { ...object.metadata.labels, ...commonLabels } },
});

/**
 * A CustomResourceDefinition without the descriptions of its fields, which are three quarters of it: every preview compares it,
 * and the stack's state contains it twice.
 */
export const withoutDescriptions = (definition: ManifestObject): ManifestObject =>
  JSON.parse(
    JSON.stringify(definition, (key, value: unknown) =>
      // A field of that name has a schema, which is an object.
      key === "description" && typeof value === "string" ? undefined : value,
    ),
  ) as ManifestObject;

/**
 * The operator's Deployment with our image, replicas, resources and node pool, and all fields of the restricted Pod
 * Security Standard.
 * @throws Error if the manifest has another number of containers: the settings are for one
 */
export function deployment(object: ManifestObject, args: OperatorPodArgs): ManifestObject {
  const spec = object["spec"] as DeploymentSpec;
  const { template, selector } = spec;
  const [container, ...others] = template.spec.containers;
  if (container === undefined || others.length > 0) {
    throw new Error(`Deployment ${object.metadata.name} in the manifest must have one container`);
  }
  return {
    ...object,
    spec: {
      ...spec,
      replicas: args.replicas,
      ...(args.strategy && { strategy: args.strategy }),
      template: {
        metadata: {
          ...template.metadata,
          labels: { ...template.metadata?.labels, ...commonLabels },
          ...(args.annotations && { annotations: { ...template.metadata?.annotations, ...args.annotations } }),
        },
        spec: {
          ...podSpec(template.spec, args),
          topologySpreadConstraints: [
            {
              maxSkew: 1,
              topologyKey: "kubernetes.io/hostname",
              whenUnsatisfiable: "ScheduleAnyway",
              labelSelector: { matchLabels: selector.matchLabels },
            },
          ],
          containers: [operatorContainer(container, args)],
        },
      },
    },
  };
}

function podSpec(spec: PodTemplate["spec"], { pool, scratch }: OperatorPodArgs): Fields {
  return {
    ...spec,
    enableServiceLinks: false,
    dnsConfig,
    securityContext: { ...spec.securityContext, runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } },
    // Replaces the manifest's: the pool alone says where the pods run.
    nodeSelector: Object.keys(pool.nodeSelector).length > 0 ? pool.nodeSelector : undefined,
    tolerations: [...pool.tolerations, ...leavingLostNodes(pool.tolerations)],
    ...(spec.volumes && {
      volumes: spec.volumes.map((volume) =>
        volume.emptyDir ? { ...volume, emptyDir: { ...volume.emptyDir, sizeLimit: scratch } } : volume,
      ),
    }),
  };
}

function operatorContainer(container: Container, args: OperatorPodArgs): Container {
  const env = container.env ?? [];
  for (const name of Object.keys(args.env)) {
    if (!env.some((variable) => variable.name === name)) {
      throw new Error(`the manifest's container lacks the variable ${name}: the version does not fit this program`);
    }
  }
  return {
    ...container,
    ...args.container,
    ...((args.args ?? args.moreArgs) && {
      args: [...withValues(container.args ?? [], args.args ?? {}), ...(args.moreArgs ?? [])],
    }),
    image: args.image,
    imagePullPolicy: "IfNotPresent",
    env: assigned(env, args.env),
    resources: args.resources,
    // Why a container failed is then in the pod's status, which `npm run status` prints.
    terminationMessagePolicy: "FallbackToLogsOnError",
    securityContext: {
      ...container.securityContext,
      allowPrivilegeEscalation: false,
      capabilities: { drop: ["ALL"] },
      readOnlyRootFilesystem: true,
    },
  };
}

function withValues(given: readonly string[], values: NonNullable<OperatorPodArgs["args"]>): readonly string[] {
  for (const name of Object.keys(values)) {
    if (!given.some((argument) => argument.startsWith(`${name}=`))) {
      throw new Error(`the manifest's container lacks the argument ${name}: the version does not fit this program`);
    }
  }
  return given.map((argument) => {
    const [name = "", value = ""] = argument.split(/=(.*)/);
    const valueFrom = values[name];
    return valueFrom === undefined ? argument : `${name}=${valueFrom(value)}`;
  });
}

const assigned = (env: readonly EnvironmentVariable[], values: Readonly<Record<string, string>>) =>
  env.map((variable) => {
    const value = values[variable.name];
    return value === undefined ? variable : { name: variable.name, value };
  });

/** The Deployment with these environment variables, whether or not the manifest has them. */
export function withVariables(object: ManifestObject, values: Readonly<Record<string, string>>): ManifestObject {
  const spec = object["spec"] as DeploymentSpec;
  const containers = spec.template.spec.containers.map((container) => {
    const given = container.env ?? [];
    const missing = Object.keys(values).filter((name) => !given.some((variable) => variable.name === name));
    return { ...container, env: assigned([...given, ...missing.map((name) => ({ name }))], values) };
  });
  return { ...object, spec: { ...spec, template: { ...spec.template, spec: { ...spec.template.spec, containers } } } };
}

/** A disruption budget that lets one pod of the Deployment go at a time. */
export function disruptionBudget({ metadata, ...object }: ManifestObject): ManifestObject {
  const { selector } = object["spec"] as DeploymentSpec;
  return {
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata: { name: metadata.name, ...(metadata.namespace !== undefined && { namespace: metadata.namespace }) },
    spec: { maxUnavailable: 1, unhealthyPodEvictionPolicy: "AlwaysAllow", selector },
  };
}
