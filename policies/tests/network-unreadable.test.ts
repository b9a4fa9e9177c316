/** A policy whose selector the pack cannot read excuses nothing, and the findings say what to do about it. */
import type { Exemption } from "../crossguard/exemption.ts";
import type { Resource } from "../kubernetes/objects.ts";
import { adopted, blocking } from "./adopting.ts";
import { just, usePack } from "./checking.ts";
import { secret, unknownText } from "./engine.ts";
import { antrea, antreaGroup, calico, cilium, custom, networkFindings, openShop } from "./engine-policies.ts";
import { stackWithout } from "./network-support.ts";
import { containing } from "./support.ts";

const { analyze } = usePack();

const types = ["Ingress", "Egress"];
const drop = [{ action: "Drop" }];
const forGroup = antrea({ appliedTo: [{ group: "all" }], ingress: drop, egress: drop });
const remarksOn = (stack: readonly Resource[]) => networkFindings(stack).flatMap(({ remarks }) => remarks);

/** The configuration with the exemptions that the findings advise. */
function advised(stack: readonly Resource[]) {
  const list = remarksOn(stack).flatMap((remark) => /"exemptions": (\{.*\})$/.exec(remark)?.[1] ?? []);
  return {
    ...just("network"),
    exemptions: { enforcementLevel: "advisory", list: list.map((each) => JSON.parse(each) as Exemption) },
  } as const;
}

test.each<[string, Resource[]]>([
  ["spec.selector: not a valid Calico selector", [calico({ selector: "app = 'web'", types })]],
  ["ClusterGroup all is not in this stack", [forGroup]],
  [
    "Service shop/gone is not in this stack",
    [forGroup, antreaGroup("all", { serviceReference: { namespace: "shop", name: "gone" } })],
  ],
  [
    "ClusterGroup.all.spec.podSelector.app: not a field of a label selector",
    [forGroup, antreaGroup("all", { podSelector: { app: "web" } })],
  ],
  ["spec.endpointSelector: missing", [cilium({ ingress: [{}], egress: [{}] }, "shop")]],
  ["only a patch of it", [custom("cilium.io/v2:CiliumClusterwideNetworkPolicyPatch", { description: "a" })]],
])("%s: the findings block until the advised exemptions are added", (cause, added) => {
  const stack = [...openShop, ...added];
  expect(blocking(stack, just("network"))).toEqual(["default-deny", "isolation", "isolation"]);
  expect(remarksOn(stack)).toContainEqual(containing(cause));
  expect(blocking(stack, advised(stack))).toEqual([]);
});

test("Pulumi shows the cause and the exemption", async () => {
  const messages = (await analyze([...openShop, forGroup], just("network"))).map(({ message }) => message);
  expect(messages).toContainEqual(
    containing(
      "ClusterNetworkPolicy other does not count, because the pack cannot tell which pods it selects " +
        "(ClusterGroup all is not in this stack).\n" +
        '  If such a policy covers these pods, add this to "list" of the policy "exemptions": ' +
        '{"kind":"Namespace","name":"shop","control":"default-deny","reason":"covered by ClusterNetworkPolicy other"}',
    ),
  );
});

test("the exemption leaves out a direction that the policy cannot isolate", () => {
  const stack = [...openShop, calico({ selector: "(", types: ["Egress"] })];
  expect(advised(stack).exemptions.list.map(({ value }) => value)).toEqual(["egress", "egress", "egress"]);
  expect(blocking(stack, advised(stack))).toEqual(["default-deny", "isolation", "isolation"]);
});

test.each([
  ["counterpart", "back-from-web", calico({ selector: "(", ingress: [{ action: "Allow" }] }, "back")],
  ["dns", "front-allow-dns", calico({ selector: "(", egress: [{ action: "Allow" }] }, "front")],
])("%s advises an exemption too", (control, missing, policy) => {
  const stack = [...stackWithout(missing), policy];
  expect(blocking(stack, just("network"))).toEqual([control]);
  expect(blocking(stack, advised(stack))).toEqual([]);
});

test("no exemption is advised for a policy that could not have helped", () => {
  expect(remarksOn([...openShop, calico({ selector: "(", types }, "bank")])).toEqual([]);
  expect(remarksOn([...openShop, antrea({ appliedTo: [{ group: "all" }], ingress: [{ action: "Allow" }] })])).toEqual(
    [],
  );
  expect(remarksOn([...stackWithout("back-from-web"), forGroup])).toEqual([]);
});

test("a finding says why a readable policy does not count", () => {
  const forOthers = remarksOn([...openShop, calico({ selector: "app == 'other'", types })]);
  expect(forOthers).toContainEqual(containing("because it does not select every new pod of the namespace."));
  expect(forOthers).toContainEqual(containing("because it does not select these pods."));
  const oneWay = remarksOn([...openShop, calico({ selector: "all()", types: ["Ingress"] })]);
  expect(oneWay).toContainEqual(containing("because it does not isolate pods for egress."));
});

test("the advice shows no secret", async () => {
  const added = [
    calico({ selector: secret("hunter2 ="), types }),
    antrea({ appliedTo: [{ group: secret("hunter3") }], ingress: drop }),
  ];
  const text = JSON.stringify(await analyze([...openShop, ...added], just("network")));
  expect(text).toContain("ClusterGroup [secret] is not in this stack");
  expect(text).not.toContain("hunter");
});

test("a baseline that was recorded without the policy still accepts the findings", () => {
  expect(blocking([...openShop, forGroup], adopted(openShop))).toEqual([]);
});

test("a selector that only the update will show is reported as unknown, and does not block", () => {
  const found = networkFindings([...openShop, calico({ selector: unknownText, types })]);
  expect(found.filter(({ level }) => level === "mandatory")).toEqual([]);
  expect(found.filter(({ control }) => control === "unknown").flatMap(({ details }) => details)).toEqual(
    expect.arrayContaining(["spec.selector", "whether namespace shop denies ingress by default"]),
  );
});
