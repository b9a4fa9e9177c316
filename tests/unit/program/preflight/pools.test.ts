import { describe, expect, test } from "@jest/globals";
import { findings, matching, named, node, statefulSet } from "../../../support/preflight.ts";

const inPool = (pool: string, name: string, zone = "a") =>
  node(name, { "node.kubernetes.io/pool": pool, "topology.kubernetes.io/zone": zone });
const others = inPool("default", "other");
const replicated = { typesense: { replicas: 3 } };

test.each([
  ["stateful", "in a first update", {}, [others], "error"],
  ["stateful", "that is elastic", { nodePools: { stateful: { elastic: true } } }, [others], "warning"],
  ["stateful", "of a running layer", {}, [others, statefulSet("any")], "warning"],
  ["default", "in a first update", {}, [inPool("stateful", "one")], "warning"],
])("an empty pool %s %s", async (pool, _, settings, has, level) => {
  expect(await findings({ has, settings })).toEqual(matching(new RegExp(`^${level}: nodePools.${pool}: no node`)));
});

test.each([
  [2, replicated, true],
  [2, { ...replicated, nodePools: { stateful: { elastic: true } } }, false],
  [2, {}, false],
  [3, replicated, false],
])("%d stateful nodes with %j are too few for a failover: %s", async (length, settings, isWarned) => {
  const has = [others, ...Array.from({ length }, (_, index) => inPool("stateful", `node-${index}`))];
  expect(await findings({ has, settings })).toEqual(isWarned ? matching(/^warning: .* has two nodes/) : []);
});

test.each([
  [["a", "a", "a"], true],
  [["a", "a", "b"], false],
  [["a"], false],
])("volumes in the zones %j share one: %s", async (zones, isWarned) => {
  const volumes = zones.map((zone, ordinal) =>
    named("v1", "PersistentVolume", `volume-${ordinal}`, {
      spec: {
        claimRef: { namespace: "nx-search", name: `data-nx-typesense-${ordinal}` },
        nodeAffinity: {
          required: {
            nodeSelectorTerms: [
              { matchExpressions: [{ key: "topology.kubernetes.io/zone", operator: "In", values: [zone] }] },
            ],
          },
        },
      },
      status: { phase: "Bound" },
    }),
  );
  const has = [others, ...["a", "b", "c"].map((zone) => inPool("stateful", zone, zone)), ...volumes];
  expect(await findings({ has, settings: replicated })).toEqual(
    isWarned ? matching(/^warning: All volumes of nx-typesense are in zone a/) : [],
  );
});

test.each([
  ["old", "new", /^refused: .*no node of the new pool can mount the volumes data-nx-redis-0,/],
  ["new", "old", undefined],
  ["old", "old", undefined],
])("with volumes on the old pool's disks, a change from the %s pool to the %s one", async (from, to, refusal) => {
  const onOld = {
    required: { nodeSelectorTerms: [{ matchExpressions: [{ key: "pool", operator: "In", values: ["old"] }] }] },
  };
  const has = [
    ...["old", "new"].map((pool) => node(pool, { pool })),
    named("apps/v1", "StatefulSet", "nx-broker/nx-redis", {
      spec: { template: { spec: { nodeSelector: { pool: from } } } },
    }),
    named("v1", "PersistentVolume", "any", {
      spec: { claimRef: { namespace: "nx-broker", name: "data-nx-redis-0" }, nodeAffinity: onOld },
      status: { phase: "Bound" },
    }),
  ];
  const found = await findings({ has, settings: { nodePools: { stateful: { nodeSelector: { pool: to } } } } });
  expect(found.filter((text) => text.includes("can mount"))).toEqual(refusal ? matching(refusal) : []);
});

describe("pods of others in one of the six namespaces", () => {
  const restricted = {
    runAsNonRoot: true,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ["ALL"] },
    seccompProfile: { type: "RuntimeDefault" },
  };
  const pod = (name: string, securityContext: object, phase = "Running") => ({
    ...named("v1", "Pod", "any", { spec: { containers: [{ name, securityContext }] }, status: { phase } }),
    metadata: {
      name: `${name}-5d9-abcde`,
      namespace: "nx-internal",
      labels: { app: name, "pod-template-hash": "5d9" },
      ownerReferences: [{ kind: "ReplicaSet", name: `${name}-5d9`, controller: true }],
    },
  });
  const policy = (podSelector: object) =>
    named("networking.k8s.io/v1", "NetworkPolicy", "nx-internal/own", {
      spec: { podSelector, policyTypes: ["Ingress", "Egress"] },
    });
  const pods = [
    pod("traefik", { ...restricted, runAsUser: 0 }),
    pod("cert-manager", restricted),
    pod("ended", {}, "Succeeded"),
  ];
  const namespace = named("v1", "Namespace", "nx-internal");
  const about = async (has: readonly ReturnType<typeof named>[]) =>
    (await findings({ has: [...has, ...pods] })).filter((text) => text.includes("Namespace nx-internal gets"));

  test("are named by their workloads, with the fields that Pod Security refuses", async () => {
    expect(await about([namespace])).toEqual(
      matching(
        /isolates Deployment traefik, Deployment cert-manager:/,
        /replaced: Deployment traefik \(runAsNonRoot\)\./,
      ),
    );
  });

  test("are not isolated anew if policies of their own select them", async () => {
    expect((await about([namespace, policy({ matchLabels: { app: "traefik" } })]))[0]).toContain(
      "isolates Deployment cert-manager:",
    );
  });

  test("are no news once the namespace is closed and restricted", async () => {
    const labels = { "pod-security.kubernetes.io/enforce": "restricted" };
    expect(await about([{ ...namespace, metadata: { ...namespace.metadata, labels } }, policy({})])).toEqual([]);
  });
});
