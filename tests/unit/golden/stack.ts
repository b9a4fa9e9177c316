import { beforeAll, describe, expect, test } from "@jest/globals";
import { isSecret, type Output, type ResourceTransformationArgs } from "@pulumi/pulumi";
import { hostAndPort } from "../../../components/contract/address.ts";
import type { Connection } from "../../../components/contract/connection.ts";
import { namespaces } from "../../../components/contract/names.ts";
import { keepValues, readFormer } from "../../../components/ownership/adoption.ts";
import { clusterOf } from "./adoption.ts";
import { componentsOf } from "../../support/golden/documents.ts";
import { comparedWithGolden } from "../../support/golden/files.ts";
import { occurrences, podsIn, shortcomings } from "./invariants.ts";
import { describeOrder } from "./order.ts";
import { planOf } from "../../support/golden/plan.ts";
import type { Planned } from "../../support/golden/plan.ts";

interface NamedObject {
  readonly metadata: { readonly name: string; readonly namespace: string };
}

interface Service extends NamedObject {
  readonly spec: { readonly ports: readonly { readonly port: number }[] };
}

/** The tests that hold for the program under a stack's configuration. */
export function describeStack(stack: string): void {
  describe(`stack ${stack}`, () => {
    let resources: readonly Planned[];
    let outputs: Readonly<Record<string, unknown>>;

    beforeAll(async () => {
      ({ resources, outputs } = await planOf(stack));
    });

    test("plans what tests/golden has (npm run golden accepts a change)", () => {
      const { expected, planned } = comparedWithGolden(stack, componentsOf(resources));
      expect(planned).toEqual(expected);
    });

    test("creates only pods that satisfy restricted Pod Security and this project's rules", () => {
      const pods = podsIn(resources);
      expect(pods.length).toBeGreaterThan(0);
      expect(Object.fromEntries(pods.map(({ owner, pod }) => [owner, shortcomings(pod)]))).toEqual(
        Object.fromEntries(pods.map(({ owner }) => [owner, []])),
      );
    });

    describeOrder(stack);

    test("denies all traffic and enforces restricted Pod Security in all six namespaces", () => {
      for (const namespace of namespaces) {
        const own = resources.find(({ type, name }) => type === "kubernetes:core/v1:Namespace" && name === namespace);
        expect(own?.inputs["metadata"]).toMatchObject({
          labels: {
            "pod-security.kubernetes.io/enforce": "restricted",
            "pod-security.kubernetes.io/warn": "restricted",
            "pod-security.kubernetes.io/audit": "restricted",
            "pod-security.kubernetes.io/enforce-version": expect.stringMatching(/^v1\.\d+$/) as unknown,
          },
        });
        const deny = resources.find(({ name }) => name === `${namespace}-default-deny-all`);
        expect(deny?.inputs["spec"]).toEqual({ podSelector: {}, policyTypes: ["Ingress", "Egress"] });
      }
    });

    test("stores passwords in Secrets only", () => {
      const secrets = /^(Secret|RandomPassword) /;
      expect(occurrences(resources, "generated-nx-").filter((place) => !secrets.test(place))).toEqual([]);
    });

    test("has each password and ID where a state that takes the layer over looks for it", async () => {
      const former = await readFormer(clusterOf(resources));
      const passwords = resources.filter(({ type }) => type.endsWith(":RandomPassword")).map(({ name }) => name);
      expect(passwords.length).toBeGreaterThan(6);
      expect(passwords.map(former.password)).toEqual(passwords.map((name) => `generated-${name}`));
      // The state's own ID, and that of the backups, which `backupOwner` reads in every update.
      const others = ["data-layer", "nx-postgresql-backups-owner"];
      const ids = resources.filter(({ type, name }) => /:Random(Id|Uuid)$/.test(type) && !others.includes(name));
      expect(ids.map(({ name }) => name)).toEqual(
        former.kafka["cluster-id"] === undefined ? [] : ["nx-kafka-cluster-id"],
      );
    });

    test("keeps the key of the watchdog's webhook in a state that takes the layer over", async () => {
      const keep = keepValues(await readFormer(clusterOf(resources)));
      const kept = resources
        .filter(({ type }) => type.endsWith(":Stash"))
        .flatMap(({ type, name }) => keep({ type, name, props: {} } as ResourceTransformationArgs) ?? [])
        .map(({ props }) => props["input"] as Output<string>);
      const texts = await Promise.all(kept.map((input) => new Promise<string>((resolve) => input.apply(resolve))));
      expect(await Promise.all(kept.map(isSecret))).not.toContain(false);
      const webhooks = resources.filter(({ type, name }) => /Webhook/.test(type) && name === "nx-postgresql-watchdog");
      expect(texts.map((text) => JSON.parse(text) as unknown)).toEqual(
        webhooks.map(() => ({ key: "<key>", certificate: "<certificate>" })),
      );
    });

    test("refuses a second layer", async () => {
      const { DataLayer } = await import("../../../components/data-layer.ts");
      expect(() => new DataLayer("second", {} as never)).toThrow("A stack can have one DataLayer");
    });

    test("gives every Kubernetes object a fixed name", () => {
      const nameless = resources.filter(
        ({ type, inputs }) =>
          type.startsWith("kubernetes:") && (inputs["metadata"] as { name?: string } | undefined)?.name === undefined,
      );
      expect(nameless.map(({ name }) => name)).toEqual([]);
    });

    test("exports how to connect to each store", () => {
      expect(outputs).toMatchObject({
        postgresqlHost: "nx-pgbouncer.nx-persistent.svc.cluster.local",
        postgresqlPort: 5432,
        postgresqlAppSecret: "nx-postgresql-app-secret",
      });
      const objects = (kind: string) =>
        resources.flatMap(({ type, inputs }) => (type === `kubernetes:core/v1:${kind}` ? [inputs] : []));
      const places = (objects("Service") as unknown as Service[]).flatMap(({ metadata, spec }) =>
        spec.ports.map(({ port }) => `${metadata.name}.${metadata.namespace}.svc.cluster.local:${String(port)}`),
      );
      const secrets = (objects("Secret") as unknown as NamedObject[]).map(
        ({ metadata }) => `${metadata.namespace}/${metadata.name}`,
      );
      const stores = outputs["stores"] as readonly Connection[];
      expect(stores.map(({ name }) => name)).toEqual(
        expect.arrayContaining(["pgbouncer", "postgres", "redis", "kafka", "typesense", "debezium"]),
      );
      expect(places).toEqual(expect.arrayContaining(stores.map(hostAndPort)));
      const logins = stores.flatMap(({ credential }) => (credential === undefined ? [] : [credential]));
      expect(secrets).toEqual(expect.arrayContaining(logins.map(({ namespace, secret }) => `${namespace}/${secret}`)));
    });

    test("names existing keys of the stores' Secrets", () => {
      const secrets = new Map(
        resources.flatMap(({ type, inputs }) => {
          const { metadata, stringData } = inputs as { metadata?: NamedObject["metadata"]; stringData?: object };
          if (!type.endsWith(":Secret") || metadata === undefined) return [];
          const { value = stringData } = (stringData ?? {}) as { value?: object };
          return [[metadata.name, Object.keys(value ?? {})]];
        }),
      );
      for (const { credential } of outputs["stores"] as readonly Connection[]) {
        if (credential === undefined) continue;
        expect(secrets.get(credential.secret)).toEqual(expect.arrayContaining(Object.values(credential.keys)));
      }
    });
  });
}
