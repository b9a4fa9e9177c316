import { describe, expect, test } from "@jest/globals";
import { commonLabels } from "../../../../components/contract/names.ts";
import { refusalOfSizes } from "../../../../components/ownership/sizes.ts";
import {
  refusalOfFormerState,
  refusalOfNewState,
  refusalOfState,
} from "../../../../components/ownership/state-refusals.ts";

const owner = { state: "d1", stack: "bana-data-layer/staging" };
const known = { cluster: "c1", owner, hasLayer: true };
const secret = { apiVersion: "v1", kind: "Secret", metadata: { name: "nx-redis-secret", namespace: "nx-broker" } };
const servers = { apiVersion: "apps/v1", kind: "StatefulSet", metadata: { name: "nx-redis", namespace: "nx-broker" } };
const ours = { ...servers, metadata: { ...servers.metadata, labels: commonLabels } };

describe("a new state", () => {
  test("manages a cluster without objects of the layer", () => {
    expect(refusalOfNewState({ cluster: "c1", owner: undefined, hasLayer: false }, [], false)).toBeUndefined();
  });

  test("is refused where the layer's objects are, with their owner", () => {
    const refusal = refusalOfNewState(known, [secret, secret, secret, secret, ours], false);
    expect(refusal).toContain("Secret nx-broker/nx-redis-secret and 2 more objects");
    expect(refusal).toContain("It belongs to state d1 of stack bana-data-layer/staging");
    expect(refusal).toContain("its ID is d1.");
    const unowned = refusalOfNewState({ ...known, owner: undefined }, [secret], false);
    expect(unowned).toContain("No state is known to manage it");
    expect(unowned).toContain("its ID is c1.");
  });

  test("is told of servers that somebody made by hand", () => {
    const refusal = refusalOfNewState({ ...known, owner: undefined }, [secret, ours, servers], false);
    expect(refusal).toContain("that this program has not made: StatefulSet nx-broker/nx-redis.");
    expect(refusal).toContain("its ID is c1.");
  });

  test("takes over all of them, if it may", () => {
    expect(refusalOfNewState(known, [secret, ours, servers], true)).toBeUndefined();
  });

  test("is refused volumes that are larger than it declares, with the settings that declare them", () => {
    const claim = (storage: string) => ({
      apiVersion: "v1",
      kind: "PersistentVolumeClaim",
      metadata: { name: "data-nx-redis-0", namespace: "nx-broker" },
      spec: { resources: { requests: { storage } } },
    });
    expect(refusalOfSizes([{ live: claim("5Gi"), wanted: claim("1Gi") }])).toContain(
      "`pulumi config set --path bana-data-layer:redis.storage 5Gi`",
    );
    expect(refusalOfSizes([{ live: claim("1Gi"), wanted: claim("1024Mi") }])).toBeUndefined();
  });
});

describe("a state with a data layer", () => {
  const own = { state: "d1", cluster: "c1" };

  test.each([
    ["its cluster", known, own],
    ["its cluster, whose mark somebody has deleted", { ...known, owner: undefined }, own],
    ["a cluster whose ID it may not read", { ...known, cluster: undefined }, own],
    ["the cluster of a state that could not read its ID", known, { ...own, cluster: "" }],
    ["a layer of a version without marks", { ...known, owner: undefined }, undefined],
  ])("manages %s", (_, marks, state) => {
    expect(refusalOfState(marks, state)).toBeUndefined();
  });

  test("is refused on another cluster, with the ID that builds the layer anew there", () => {
    const empty = { cluster: "c2", owner: undefined, hasLayer: false };
    expect(refusalOfState(empty, own)).toMatch(
      /leads to another cluster .*cluster\.takeOver c2`.*--refresh --run-program/,
    );
    expect(refusalOfState(empty, undefined)).toMatch(/leads to another cluster .*cluster\.takeOver c2`/);
  });

  test("is refused when another state has taken the layer over", () => {
    const taken = { ...known, owner: { ...owner, state: "d2" } };
    expect(refusalOfState(taken, own)).toMatch(/^Another state manages this data layer now.*pulumi stack rm --force/);
    expect(refusalOfState(taken, undefined)).toMatch(/^Another state manages/);
    expect(refusalOfFormerState(taken, true)).toMatch(/^Another state manages/);
    expect(refusalOfFormerState({ cluster: "c2", owner: undefined, hasLayer: false }, true)).toBeUndefined();
  });
});
