/** What the settings give to all pods. Most are made by operators, each of which has other fields for it. */
import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import type { PodSettings } from "../../settings/index.ts";
import { commonLabels, type Namespace } from "../../contract/names.ts";

type Fields = Readonly<Record<string, unknown>>;
type Template = Fields & { readonly metadata?: Fields; readonly spec?: Fields };

/** Account of the pods that have none of their own, if accounts have annotations, and where there are such pods. */
const account = "nx-data-layer";
const namespaces = ["nx-persistent", "nx-broker", "nx-search"] as const satisfies readonly Namespace[];

const hasAccounts = ({ serviceAccount }: PodSettings) => Object.keys(serviceAccount.annotations).length > 0;

const fieldsAt = (fields: Fields | undefined, key: string) => fields?.[key] as Fields | undefined;

/** Fields with those at a path changed; the same ones if there are none. */
function at(fields: Fields, path: readonly string[], change: (inner: Fields) => Fields): Fields {
  const [key, ...rest] = path;
  if (key === undefined) return change(fields);
  const inner = fieldsAt(fields, key);
  return inner === undefined ? fields : { ...fields, [key]: at(inner, rest, change) };
}

/** Labels and annotations of the settings under those that are there. */
function metadataWith(settings: PodSettings, metadata: Fields = {}): Fields {
  const merged = (key: "labels" | "annotations") => {
    const all = { ...settings[key], ...fieldsAt(metadata, key) };
    return Object.keys(all).length > 0 && { [key]: all };
  };
  return { ...metadata, ...merged("labels"), ...merged("annotations") };
}

/** Fields that pods, a `Cluster` and Strimzi's templates have alike. */
const common = ({ imagePullSecrets, priorityClassName }: PodSettings): Fields => ({
  ...(imagePullSecrets.length > 0 && { imagePullSecrets: imagePullSecrets.map((name) => ({ name })) }),
  ...(priorityClassName !== undefined && { priorityClassName }),
});

const inTemplate =
  (settings: PodSettings) =>
  (template: Template): Fields => ({
    ...template,
    metadata: metadataWith(settings, template.metadata),
    spec: {
      ...(hasAccounts(settings) && { serviceAccountName: account }),
      ...template.spec,
      ...common(settings),
    },
  });

const inCluster =
  (settings: PodSettings) =>
  (spec: Fields): Fields => ({
    ...spec,
    ...common(settings),
    inheritedMetadata: metadataWith(settings, fieldsAt(spec, "inheritedMetadata")),
    ...(hasAccounts(settings) && {
      serviceAccountTemplate: { metadata: { annotations: settings.serviceAccount.annotations } },
    }),
  });

const inStrimzi =
  (settings: PodSettings) =>
  (pod: Fields): Fields => ({
    ...pod,
    ...common(settings),
    metadata: metadataWith(settings, fieldsAt(pod, "metadata")),
  });

type Change = (settings: PodSettings) => (fields: Fields) => Fields;

/** Where each kind has what its pods are made of. */
const places: Readonly<Record<string, readonly (readonly [path: readonly string[], change: Change])[]>> = {
  "apps/v1:Deployment": [[["spec", "template"], inTemplate]],
  "apps/v1:StatefulSet": [[["spec", "template"], inTemplate]],
  "batch/v1:Job": [[["spec", "template"], inTemplate]],
  "batch/v1:CronJob": [[["spec", "jobTemplate", "spec", "template"], inTemplate]],
  "postgresql.cnpg.io/v1:Cluster": [[["spec"], inCluster]],
  "postgresql.cnpg.io/v1:Pooler": [[["spec", "template"], inTemplateOfPooler]],
  "kafka.strimzi.io/v1:KafkaNodePool": [[["spec", "template", "pod"], inStrimzi]],
  "kafka.strimzi.io/v1:Kafka": [
    [["spec", "entityOperator", "template", "pod"], inStrimzi],
    [["spec", "cruiseControl", "template", "pod"], inStrimzi],
    [["spec", "kafkaExporter", "template", "pod"], inStrimzi],
  ],
  "core/v1:ServiceAccount": [[["metadata"], inAccount]],
};

/** The operator makes the account of a pooler's pods. */
function inTemplateOfPooler(settings: PodSettings) {
  return inTemplate({ ...settings, serviceAccount: { annotations: {} } });
}

function inAccount({ serviceAccount }: PodSettings) {
  return (metadata: Fields): Fields =>
    Object.keys(serviceAccount.annotations).length === 0
      ? metadata
      : { ...metadata, annotations: { ...serviceAccount.annotations, ...fieldsAt(metadata, "annotations") } };
}

/** Whether the settings say anything: without them, no object changes. */
const isSet = ({ imagePullSecrets, priorityClassName, labels, annotations, serviceAccount }: PodSettings) =>
  imagePullSecrets.length > 0 ||
  priorityClassName !== undefined ||
  [labels, annotations, serviceAccount.annotations].some((given) => Object.keys(given).length > 0);

/** Gives every pod what the settings say, whoever makes it. */
export function applyPodSettings(settings: PodSettings, type: string, object: Fields): Fields {
  const changes = places[type.replace("kubernetes:", "")];
  if (changes === undefined || !isSet(settings)) return object;
  return changes.reduce((all, [path, change]) => at(all, path, change(settings)), object);
}

class PodAccounts extends pulumi.ComponentResource {
  constructor(name: string, opts: pulumi.ComponentResourceOptions) {
    super("bana:data:PodAccounts", name, {}, opts);
    for (const namespace of namespaces) {
      new k8s.core.v1.ServiceAccount(
        `${namespace}-${account}`,
        { metadata: { name: account, namespace, labels: commonLabels }, automountServiceAccountToken: false },
        { parent: this },
      );
    }
    this.registerOutputs();
  }
}

/** The accounts of pods without one of their own; none if accounts have no annotations. */
export const podAccounts = (
  settings: PodSettings,
  opts: pulumi.ComponentResourceOptions,
): readonly pulumi.Resource[] => (hasAccounts(settings) ? [new PodAccounts("pod-accounts", opts)] : []);
