import { describe, expect, test } from "@jest/globals";
import { findings, matching, named, ours, statefulSet, storageClass } from "../../../support/preflight.ts";

describe("limits of a namespace", () => {
  const range = named("v1", "LimitRange", "nx-broker/small", {
    spec: { limits: [{ type: "Container", min: { memory: "256Mi" }, max: { memory: "2Gi" } }] },
  });
  const quota = (hard: object, used: object = {}) =>
    named("v1", "ResourceQuota", "nx-broker/team", { spec: { hard }, status: { used } });
  const has = [storageClass(ours)];
  const plans = [statefulSet(ours)];

  test("that refuse a pod are told with the pods' owner and the amounts; running pods go on", async () => {
    const text =
      /LimitRange nx-broker\/small refuses StatefulSet nx-redis: a request for memory of 64Mi is below its minimum of 256Mi/;
    expect(await findings({ has: [...has, range], plans })).toEqual(matching(new RegExp(`^error: ${text.source}`)));
    expect(await findings({ has: [...has, range, ...plans], plans })).toEqual(matching(/^warning: LimitRange/));
    const fitting = [statefulSet(ours, { requests: { cpu: "1", memory: "512Mi" } })];
    expect(await findings({ has: [...has, range], plans: fitting })).toEqual([]);
  });

  const resources = { requests: { cpu: "50m", memory: "1001Mi" }, limits: { cpu: "1", memory: "1001Mi" } };
  const job = (...names: readonly string[]) =>
    named("batch/v1", "Job", "nx-broker/init", {
      spec: { template: { spec: { containers: names.map((name) => ({ name, resources })) } } },
    });

  test("for pods count all their containers", async () => {
    const ofPods = { ...range, spec: { limits: [{ type: "Pod", max: { memory: "1Gi" } }] } };
    expect(await findings({ has: [ofPods], plans: [job("one")] })).toEqual([]);
    expect(await findings({ has: [ofPods], plans: [job("one", "two")] })).toEqual(
      matching(/^error: .*refuses Job init: 2002Mi of memory is above its maximum of 1Gi/),
    );
  });

  test("must leave room for Jobs, and the size that is named does", async () => {
    const within = (memory: string) => findings({ has: [...has, quota({ memory })], plans: [...plans, job("one")] });
    expect(await within("192Mi")).toEqual(matching(/^error: .*need 1193Mi\./));
    expect(await within("1192Mi")).toEqual(matching(/^warning: .*need 1193Mi\./));
    expect(await within("1193Mi")).toEqual([]);
  });

  test("that are lower than what all pods need are told, with what others use", async () => {
    expect(await findings({ has: [...has, quota({ "requests.cpu": "100m", pods: "10" })], plans })).toEqual(
      matching(/^error: ResourceQuota nx-broker\/team allows 100m of requests\.cpu, and .* need 150m\. Raise it/),
    );
    expect(await findings({ has: [...has, quota({ pods: "10" }, { pods: "8" })], plans })).toEqual(
      matching(/^error: .*need 3 beside the 8 in use/),
    );
    expect(await findings({ has: [...has, quota({ pods: "10" }, { pods: "7" })], plans })).toEqual([]);
  });
});
