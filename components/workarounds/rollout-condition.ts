/**
 * Pulumi's Kubernetes provider (4.25) cannot end its own wait for a rollout before the timeout, and may accept the status from before
 * a change. So it gets a JSONPath (RFC 9535) to wait for, which a label can satisfy too.
 * Upstream: https://github.com/pulumi/pulumi-kubernetes/issues/2824
 */

/** The label that ends the provider's wait. */
export const givenUp = "bana.data/given-up";

const isObserved = "$.status.observedGeneration==$.metadata.generation";
const allPods = ["replicas", "updatedReplicas", "readyReplicas"].map((count) => `$.status.${count}==$.spec.replicas`);
const ends = [[isObserved, ...allPods].join("&&"), "$.spec.replicas==0", `$.metadata.labels['${givenUp}']=='true'`];

/**
 * The value of `pulumi.com/waitFor`. It selects the object's kind when the wait is over, and its apiVersion before. The provider
 * parses only the braces and Pulumi shows only the first line: "Waiting for the end of the rollout".
 *
 * The state records the first version of the object that ends the wait. A StatefulSet keeps its generation when only annotations
 * change, so the path asks for those that change alone: itself, and `changed`. Otherwise the next preview might show a change.
 */
export function endOfRollout(kind: string, changed: Readonly<Record<string, string | undefined>> = {}): string {
  // The values come from the cluster, and could be any text.
  const values = Object.entries(changed).flatMap(([name, value = ""]) =>
    /^[\w:.-]+$/.test(value) ? `$.metadata.annotations['${name}']=='${value}'` : [],
  );
  const isCurrent = ["search($.metadata.annotations['pulumi.com/waitFor'],'rollout')", ...values].join("&&");
  return `jsonpath=the end of the rollout\n{[?@=='${kind}'&&${isCurrent}&&(${ends.join("||")}),'apiVersion']}=${kind}`;
}
