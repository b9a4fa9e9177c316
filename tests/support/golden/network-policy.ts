import { z } from "zod";
import { commonLabels } from "../../../components/contract/names.ts";

// All objects are strict: a field that the lines would not show fails the test.
const selector = z
  .strictObject({
    matchLabels: z.record(z.string(), z.string()).default({}),
    matchExpressions: z
      .array(z.strictObject({ key: z.string(), operator: z.string(), values: z.array(z.string()) }))
      .default([]),
  })
  .transform(({ matchLabels, matchExpressions }) => {
    const labels = Object.entries(matchLabels).map((label) => label.join("="));
    const expressions = matchExpressions.map(({ key, operator, values }) => `${key} ${operator} (${values.join()})`);
    return [...labels.sort(), ...expressions].join() || "all pods";
  });

const nameLabel = "kubernetes.io/metadata.name";
const pods = z
  .strictObject({
    namespaceSelector: z.strictObject({ matchLabels: z.strictObject({ [nameLabel]: z.string() }) }),
    podSelector: selector.default("all pods"),
  })
  .transform(({ namespaceSelector, podSelector }) => `${podSelector} in ${namespaceSelector.matchLabels[nameLabel]}`);
const addresses = z
  .strictObject({ ipBlock: z.strictObject({ cidr: z.string(), except: z.array(z.string()).optional() }) })
  .transform(({ ipBlock: { cidr, except } }) => (except ? `${cidr} except ${except.join()}` : cidr));
const peers = z.array(pods.or(addresses)).transform((all) => all.join(" or "));
const ports = z
  .array(z.strictObject({ protocol: z.string(), port: z.number() }))
  .transform((all) => all.map(({ protocol, port }) => `${protocol} ${port}`).join(", "));

const labels = z.strictObject(
  Object.fromEntries(Object.entries(commonLabels).map(([key, value]) => [key, z.literal(value)])),
);
const policy = z.strictObject({
  apiVersion: z.literal("networking.k8s.io/v1"),
  kind: z.literal("NetworkPolicy"),
  metadata: z.strictObject({ name: z.string(), namespace: z.string(), labels }),
  spec: z.strictObject({
    podSelector: selector,
    policyTypes: z.array(z.string()),
    ingress: z.array(z.strictObject({ from: peers, ports })).default([]),
    egress: z.array(z.strictObject({ to: peers, ports })).default([]),
  }),
});

/** A NetworkPolicy as a line for what it isolates, and one for each rule. */
export function policyLines(inputs: unknown): string[] {
  const { podSelector, policyTypes, ingress, egress } = policy.parse(inputs).spec;
  return [
    `${policyTypes.join(" and ")} of ${podSelector}`,
    ...ingress.map((rule) => `from ${rule.from} on ${rule.ports}`),
    ...egress.map((rule) => `to ${rule.to} on ${rule.ports}`),
  ];
}
