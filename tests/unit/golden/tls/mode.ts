import { expect, test } from "@jest/globals";
import type { V1Service } from "@kubernetes/client-node";
import { X509Certificate } from "node:crypto";
import type { Connection } from "../../../../components/contract/connection.ts";
import { someClients, someSearch } from "../../../../tools/pages/given-settings.ts";
import { componentsOf, type Component, type Components } from "../../../support/golden/documents.ts";
import { comparedWithGolden } from "../../../support/golden/files.ts";
import { planOf, type Plan } from "../../../support/golden/plan.ts";

type Stack = "staging" | "production";
type Mode = "offered" | "required";

/** A stack with every part that has a connection. */
export const planAt = (stack: Stack, mode: Mode): Promise<Plan> =>
  planOf(stack, {
    tls: { mode },
    clients: someClients,
    search: someSearch,
    postgresql: { maxConnections: 160 },
    ...(stack === "staging" && { monitoring: { namespace: "monitoring", discovery: "annotations" } }),
    ...(mode === "required" && { cluster: { clientPorts: "authenticated" } }),
  });

/** Each run has other keys, and certificates with another end. */
const withoutCertificates = (components: Components): Components =>
  JSON.parse(
    JSON.stringify(components)
      .replaceAll(/-----BEGIN ([A-Z ]+)-----[^-]+-----END \1-----\\n/g, "<$1>")
      .replaceAll(/("(?:checksum\/tls|expires)":)"[^"]+"/g, '$1"<of the certificates>"')
      .replaceAll(/vector\(\d{10}\)/g, "vector(<end>)"),
  ) as Components;

export function testGolden(stack: Stack, mode: Mode): void {
  test(`stack ${stack} at ${mode} plans what tests/golden has (npm run golden accepts a change)`, async () => {
    const { resources, outputs } = await planAt(stack, mode);
    const stores = (outputs["stores"] as readonly Connection[]).map(({ name, port, ca }) => [name, { port, ca }]);
    const components = { ...componentsOf(resources), outputs: Object.fromEntries(stores) as Component };
    const { expected, planned } = comparedWithGolden(`${stack}-${mode}`, withoutCertificates(components));
    expect(planned).toEqual(expected);
  });

  test("each Service of a store, and each pod behind a headless one, is in a certificate", async () => {
    const { resources } = await planAt(stack, mode);
    const inputsOf = <T>(kind: string) =>
      resources.filter(({ type }) => type.endsWith(`:${kind}`)).map(({ inputs }) => inputs as T);
    const certificates = inputsOf<{ stringData: { value: Record<string, string> } }>("Secret")
      .flatMap(({ stringData }) => (stringData.value["ca.crt"] && stringData.value["tls.crt"]) ?? [])
      .map((text) => new X509Certificate(text));
    const hosts = inputsOf<V1Service>("Service")
      .filter(({ metadata }) =>
        /^nx-(postgresql|pgbouncer|redis|kafka|typesense)(?!.*-(metrics|watchdog)$)/.test(metadata?.name ?? ""),
      )
      .flatMap(({ metadata, spec }) =>
        ["", ...(spec?.clusterIP === "None" ? ["pod-0."] : [])].map(
          (pod) => `${pod}${metadata?.name}.${metadata?.namespace}`,
        ),
      )
      .flatMap((host) => [host, `${host}.svc`, `${host}.svc.cluster.local`]);
    expect(hosts.length).toBeGreaterThan(30);
    expect(hosts.filter((host) => !certificates.some((each) => each.checkHost(host)))).toEqual([]);
  });
}
