import type { PackPolicy } from "../crossguard/policy.ts";
import { Reporter, type PolicyFacts } from "../crossguard/report.ts";
import { schemaOf } from "../crossguard/settings.ts";
import type { SharedExemptions } from "../crossguard/shared-exemptions.ts";
import { deploysManifests, isConfiguration, mayCreatePods } from "../kubernetes/custom-kinds.ts";
import { templatesIn } from "../kubernetes/custom-pods.ts";
import { isRelease, objectsOf, title, type KubernetesObject } from "../kubernetes/objects.ts";
import { contentOfCustomResource, contentOfRelease } from "./unchecked-content.ts";

const facts: PolicyFacts = {
  name: "helm-release",
  description: "Stacks deploy only objects that policies can inspect.",
  configSchema: schemaOf({}, { controls: ["unchecked-pods"] }),
};

const why = "Its pods may be privileged or open to the whole cluster.";

/** Names what Helm or a controller deploys: these objects are not resources of the stack, so no policy sees them. */
export function helmRelease(shared: SharedExemptions): PackPolicy {
  return {
    ...facts,
    severity: "medium",
    validateResource: (args, report) => {
      for (const object of objectsOf(args, mayCreatePods)) {
        const reporter = new Reporter(facts, args.getConfig(), shared, report);
        if (isRelease(object)) reportRelease(object, args.name, reporter);
        else if (!object.partial) reportCustomResource(object, reporter);
      }
    },
  };
}

function reportRelease(release: KubernetesObject, resourceName: string, reporter: Reporter): void {
  const chart = release.value.get("chart").textIfKnown();
  reporter.report(release, {
    message:
      `Helm release ${resourceName}${chart === undefined ? "" : ` of chart ${chart}`} was not checked: ` +
      "Helm creates its objects, so the policies cannot see them.",
    values: chart === undefined ? [] : [chart],
    parts: [contentOfRelease(release.value)],
    why,
    fix:
      "use kubernetes.helm.v4.Chart, whose objects are resources of the stack. It skips the chart's hooks: " +
      "if the chart needs them, for example for migrations or certificates, keep the release and exempt it",
  });
}

function reportCustomResource(object: KubernetesObject, reporter: Reporter): void {
  const unchecked = uncheckedPartOf(object);
  if (unchecked === undefined) return;
  reporter.report(object, {
    control: "unchecked-pods",
    level: "advisory",
    message: `${title(object)} ${unchecked}.`,
    parts: [contentOfCustomResource(object.value)],
    why,
    fix: "enforce Pod Security labels and default-deny in the namespace of its pods, then exempt it",
  });
}

function uncheckedPartOf(object: KubernetesObject): string | undefined {
  if (deploysManifests(object.group, object.kind))
    return "was not checked: its controller creates the objects of a chart or repository, which the policies cannot see";
  const templates = templatesIn(object);
  if (templates.some(({ spec }) => spec.isPartial))
    return "was checked only for the fields that it sets: its controller may add to its pod template";
  if (templates.length > 0 || isConfiguration(object.group, object.kind)) return undefined;
  return "was not checked: its controller may create pods that the policies cannot see";
}
