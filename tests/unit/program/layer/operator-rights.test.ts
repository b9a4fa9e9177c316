import { describe, expect, test } from "@jest/globals";
import { readFileSync } from "node:fs";
import path from "node:path";
import { parseManifest } from "../../../../components/layer/operators/manifest.ts";
import type { ManifestObject } from "../../../../components/layer/operators/manifest.ts";
import { withFewerRights } from "../../../../components/layer/operators/rights.ts";
import { clusterWith } from "../../../support/mock-cluster.ts";
import type { TestObject } from "../../../support/mock-cluster.ts";

const manifest = (name: string) =>
  parseManifest(readFileSync(path.resolve(import.meta.dirname, "../../../support/golden/operators", name), "utf8"));
const manifests = { cloudNativePg: manifest("cloudnative-pg.yaml"), barmanCloud: manifest("barman-cloud.yaml") };

const clusterIn = (namespace: string): TestObject => ({
  apiVersion: "postgresql.cnpg.io/v1",
  kind: "Cluster",
  metadata: { name: "nx-postgresql", namespace },
});

interface Binding extends ManifestObject {
  readonly roleRef: { readonly name: string };
  readonly subjects: unknown;
}

interface Role extends ManifestObject {
  readonly rules: readonly { readonly resources: readonly string[]; readonly verbs: readonly string[] }[];
}

/** "VERB,... RESOURCE" of all rights that bindings give, by namespace; "*" is the whole cluster. */
function rightsIn(objects: readonly ManifestObject[] = []): Readonly<Record<string, readonly string[]>> {
  const bindings = objects.filter(({ kind }) => kind.endsWith("RoleBinding")) as Binding[];
  return Object.fromEntries(
    bindings.map(({ metadata, roleRef }) => {
      const role = objects.find(({ kind, metadata: { name } }) => kind === "ClusterRole" && name === roleRef.name);
      const rights = (role as Role).rules.flatMap(({ resources, verbs }) =>
        resources.map((resource) => `${verbs.join()} ${resource}`),
      );
      return [metadata.namespace ?? "*", rights];
    }),
  );
}

describe("the operators of PostgreSQL", () => {
  const all = ({ cloudNativePg, barmanCloud } = manifests) => ({
    cloudNativePg: rightsIn(cloudNativePg)["*"],
    barmanCloud: rightsIn(barmanCloud)["*"],
  });

  test("have the rights of their manifests where they work, and in the whole cluster none on Secrets", async () => {
    const fewer = await withFewerRights(clusterWith([clusterIn("nx-persistent")]), manifests);
    expect(rightsIn(fewer?.cloudNativePg)).toEqual({
      "nx-persistent": all().cloudNativePg,
      "cnpg-system": all().cloudNativePg,
      "*": [
        "get,list,watch nodes",
        "get,list,watch clusterimagecatalogs",
        "get,patch mutatingwebhookconfigurations",
        "get,patch validatingwebhookconfigurations",
      ],
    });
    expect(rightsIn(fewer?.barmanCloud)).toEqual({
      "nx-persistent": all().barmanCloud,
      "*": ["get,list,watch objectstores", "get,list,watch roles", "get,list,watch rolebindings"],
    });
  });

  test("watch PostgreSQL's namespace, and their own for the plugin", async () => {
    const fewer = await withFewerRights(clusterWith([]), manifests);
    expect(fewer?.cloudNativePg?.find(({ kind }) => kind === "Deployment")).toMatchObject({
      spec: {
        template: {
          spec: {
            containers: [
              {
                env: expect.arrayContaining([
                  { name: "WATCH_NAMESPACE", value: "nx-persistent,cnpg-system" },
                ]) as unknown,
              },
            ],
          },
        },
      },
    });
  });

  test("get bindings with new names, so that an update can delete the former ones last", async () => {
    const namesIn = (objects: readonly ManifestObject[] = []) =>
      objects.filter(({ kind }) => kind === "ClusterRoleBinding").map(({ metadata }) => metadata.name);
    const fewer = await withFewerRights(clusterWith([]), manifests);
    for (const operator of ["cloudNativePg", "barmanCloud"] as const) {
      const names = namesIn(fewer?.[operator]);
      expect(names).toHaveLength(1);
      expect(namesIn(manifests[operator])).not.toEqual(expect.arrayContaining(names));
    }
  });

  test("keep serving the whole cluster while somebody has a Cluster elsewhere, or if nobody knows", async () => {
    expect(await withFewerRights(clusterWith([clusterIn("shop")]), manifests)).toBe(manifests);
    expect(await withFewerRights(clusterWith([], /clusters$/), manifests)).toBe(manifests);
  });
});
