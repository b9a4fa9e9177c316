import type { Resource } from "../kubernetes/objects.ts";
import type { KubernetesPoliciesArgs } from "../policies.ts";
import { RunningPack } from "./engine.ts";
import { resource, restrictedContainer, restrictedSpec, type Json } from "./support.ts";

/** Runs a pack for the tests of a file. */
export function usePack(options?: Parameters<typeof RunningPack.start>[0]) {
  let pack: RunningPack;
  beforeAll(async () => {
    pack = await RunningPack.start(options);
  });
  afterAll(() => pack.stop());
  const analyze = async (stack: readonly Resource[], config: KubernetesPoliciesArgs) => {
    await pack.configure(config);
    return pack.analyzeAll(stack);
  };
  return {
    analyze,
    /** Each finding as `level control`, with the level `exempted` for exempted ones; other reports by their first line. */
    verdicts: async (stack: readonly Resource[], config: KubernetesPoliciesArgs) =>
      (await analyze(stack, config)).map(({ level, message }) => {
        const control = /^ {2}Control: (.*)$/m.exec(message)?.[1];
        return control === undefined
          ? message.split("\n")[0]
          : `${message.includes("\nExempted (") ? "exempted" : level} ${control}`;
      }),
    remediate: async (of: Resource, config: KubernetesPoliciesArgs) => {
      await pack.configure(config);
      return pack.remediate(of);
    },
  };
}

/** A configuration with one mandatory policy, and the shared exemptions. */
export function just(
  policy: keyof KubernetesPoliciesArgs,
  settings: Json = {},
  exemptions: Json = {},
): KubernetesPoliciesArgs {
  return {
    all: "disabled",
    exemptions: { enforcementLevel: "mandatory", ...exemptions },
    [policy]: { enforcementLevel: "mandatory", ...settings },
  };
}

/** An object of the namespace `shop`. */
export function inShop(type: string, fields: Json, name = "web"): Resource {
  return resource(`kubernetes:${type}`, { metadata: { namespace: "shop", name }, ...fields }, name);
}

/** A restricted container with other fields in its security context. */
export function containerWith(context: Json, name = "app"): Json {
  return { ...restrictedContainer, name, securityContext: { ...restrictedContainer.securityContext, ...context } };
}

/** A restricted Pod with other fields in its spec. */
export function podWith(spec: Json, name?: string): Resource {
  return inShop("core/v1:Pod", { spec: { ...restrictedSpec, ...spec } }, name);
}
