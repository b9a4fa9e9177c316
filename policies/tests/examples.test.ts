import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import type { Resource } from "../kubernetes/objects.ts";
import { packPolicies, type KubernetesPoliciesArgs } from "../policies.ts";
import { inShop, just, usePack } from "./checking.ts";
import { namespace, workload } from "./network-support.ts";
import { restrictedContainer, type Json } from "./support.ts";

const { analyze } = usePack();
const [, block = ""] =
  /### Examples.*?```yaml\n(.*?)```/s.exec(readFileSync(join(__dirname, "../README.md"), "utf8")) ?? [];
const examples = parse(block) as Record<string, { in: string; settings?: Json; bad: Json; fixed: Json }>;

function stackOf(place: string, fields: Json): Resource[] {
  switch (place) {
    case "container":
      return stackOf("pod", { containers: [{ ...restrictedContainer, ...fields }] });
    case "pod":
      return [workload("shop", "web", { spec: fields, replicas: 2 })];
    case "namespace labels":
      return [namespace("shop", fields)];
    case "annotations":
      return [inShop("apps/v1:Deployment", { metadata: { annotations: fields } })];
    case "resource": {
      const chart = inShop(fields.type as string, fields);
      return [chart, { ...inShop("core/v1:Service", {}), parent: chart }];
    }
    default:
      return [namespace("shop"), ...stackOf("pod", {}), inShop(place, fields)];
  }
}

test("the README has an example for each policy", () => {
  expect(new Set(Object.keys(examples))).toEqual(new Set(packPolicies().map(({ name }) => name)));
});

test.each(Object.entries(examples))(
  "the README's example for %s blocks, and passes once fixed",
  async (policy, example) => {
    const check = (fields: Json) =>
      analyze(stackOf(example.in, fields), just(policy as keyof KubernetesPoliciesArgs, example.settings));
    expect(await check(example.bad)).toContainEqual(expect.objectContaining({ policy, level: "mandatory" }));
    expect(await check(example.fixed)).toEqual([]);
  },
);
