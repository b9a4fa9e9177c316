import type { Resource } from "../kubernetes/objects.ts";
import { adopted, blocking, records } from "./adopting.ts";
import { inShop, just, podWith } from "./checking.ts";
import { secret, unknownText } from "./engine.ts";
import { restrictedContainer, type Json } from "./support.ts";

const config = just("requests-and-limits");
const limits = { cpu: "1", memory: "1Gi" };
const container = (resources: Json, name = "app") => ({ ...restrictedContainer, name, resources });
const pod = (resources: Json, spec: Json = {}) => podWith({ containers: [container(resources)], ...spec });
const range = (item: Json) => inShop("core/v1:LimitRange", { spec: { limits: [{ type: "Container", ...item }] } });
const valuesOf = (stack: Resource[]) =>
  records(stack, config).flatMap((each) =>
    each.type === "finding" && each.level === "mandatory" ? each.entries.map(({ value }) => value) : [],
  );

test.each([
  ["1100m", 1.1],
  ["1024Mi", "1Gi"],
  ["1.5Gi", "1610612736"],
  ["1e3", "1k"],
  ["1E", "1e18"],
  ["+.5", "500000u"],
  ["1m", "0.0001"],
])("%s and %s are the same quantity", (one, other) => {
  for (const [request, limit] of [
    [one, other],
    [other, one],
  ])
    expect(valuesOf([pod({ requests: { memory: request }, limits: { ...limits, memory: limit } })])).toEqual([]);
});

test.each<[string, Resource[], string[]]>([
  ["a request above its limit", [pod({ requests: { memory: "1074M" }, limits })], ["requests.memory above limits"]],
  ["a secret request", [pod({ requests: { cpu: secret("1001m") }, limits })], ["requests.cpu above limits"]],
  ["an unknown request", [pod({ requests: { cpu: unknownText }, limits })], []],
  [
    "another resource",
    [pod({ requests: { "ephemeral-storage": "2G" }, limits: { ...limits, "ephemeral-storage": "1G" } })],
    ["requests.ephemeral-storage above limits"],
  ],
  ["a unit that Kubernetes lacks", [pod({ limits: { ...limits, memory: "512MB" } })], ["limits.memory invalid"]],
  ["a negative limit", [pod({ limits: { ...limits, cpu: -1 } })], ["limits.cpu invalid"]],
  ["a limit of 0", [pod({ limits: { ...limits, cpu: 0 } })], ["requests.cpu", "limits.cpu"]],
  ["a request of 0", [pod({ requests: { memory: "0Mi" }, limits })], ["requests.memory"]],
  ["0 beside a default", [pod({ limits: { cpu: "0m" } }), range({ default: limits })], ["requests.cpu", "limits.cpu"]],
  ["0 within a pod's limit", [pod({ limits: { cpu: "0" } }, { resources: { limits } })], []],
  ["a default of 0", [pod({}), range({ default: { ...limits, cpu: "0" } })], ["requests.cpu", "limits.cpu"]],
  [
    "a pod's request above its limit",
    [pod({}, { resources: { requests: { cpu: 2 }, limits } })],
    ["requests.cpu above limits"],
  ],
  [
    "a limit above the pod's",
    [pod({ requests: { cpu: 1 }, limits: { cpu: 2 } }, { resources: { limits } })],
    ["limits.cpu above the pod's"],
  ],
  [
    "requests that add up to more than the pod's",
    [
      podWith({
        resources: { limits },
        containers: ["a", "b"].map((name) => container({ requests: { cpu: "600m" } }, name)),
      }),
    ],
    ["requests.cpu above the pod's"],
  ],
  [
    "a request above the default limit",
    [pod({ requests: { cpu: 2 } }), range({ default: limits })],
    ["requests.cpu above the default limit"],
  ],
  ["a limit above the default", [pod({ limits: { cpu: 2 } }), range({ default: limits })], []],
  ["a limit above the maximum", [pod({ limits: { cpu: 2 } }), range({ max: limits })], ["limits.cpu above max"]],
  ["a request below the minimum", [pod({ limits }), range({ min: { cpu: 2 } })], ["requests.cpu below min"]],
  ["the highest ratio", [pod({ requests: { cpu: "500m" }, limits }), range({ maxLimitRequestRatio: { cpu: 2 } })], []],
  [
    "a higher ratio",
    [pod({ requests: { cpu: "499m" }, limits }), range({ maxLimitRequestRatio: { cpu: 2 } })],
    ["limits.cpu above maxLimitRequestRatio"],
  ],
])("%s", (_, stack, values) => {
  expect(valuesOf(stack)).toEqual(values);
});

test("a baseline for missing quantities accepts 0, but no conflict", () => {
  const accepted = adopted([pod({})], config);
  expect(blocking([pod({ limits: { cpu: 0 } })], accepted)).toEqual([]);
  expect(blocking([pod({ requests: { cpu: 2 }, limits })], accepted)).toEqual(["requests-and-limits"]);
});
