import { describe, expect, test } from "@jest/globals";
import type { ClusterApi, LiveObject } from "../../../../components/kubernetes/client/api.ts";
import { commonLabels } from "../../../../components/contract/names.ts";
import { stepFor, table } from "../../../../components/ownership/takeover-plan.ts";
import { findPasswords, usedPassword } from "../../../../components/ownership/passwords.ts";

const object = (kind: string, fields: object = {}, labels: Readonly<Record<string, string>> = {}): LiveObject => ({
  apiVersion: "v1",
  kind,
  metadata: { name: "any", namespace: "nx-broker", labels },
  ...fields,
});

describe("a takeover", () => {
  test.each([
    ["restarts servers that somebody made by hand", object("StatefulSet"), {}, "restarted", "Orphan"],
    ["keeps the pods of this program's own servers", object("StatefulSet", {}, commonLabels), {}, "kept", "Orphan"],
    ["runs Jobs again", object("Job", {}, commonLabels), {}, "recreated", "Background"],
    ["keeps volumes", object("PersistentVolumeClaim"), {}, "kept", undefined],
    ["changes a Secret", object("Secret", { type: "Opaque" }), { type: "Opaque" }, "changed", undefined],
    [
      "makes one of another type again",
      object("Secret", { type: "a/b" }),
      { type: "Opaque" },
      "recreated",
      "Background",
    ],
    ["makes an immutable ConfigMap again", object("ConfigMap", { immutable: true }), {}, "recreated", "Background"],
    [
      "makes a Service again whose cluster IP cannot change",
      object("Service", { spec: { clusterIP: "10.0.0.1" } }),
      { spec: { clusterIP: "None" } },
      "recreated",
      "Background",
    ],
  ])("%s", (_, live, wanted, verb, deletion) => {
    const step = stepFor(live, wanted);
    expect([step.verb, step.deletion]).toEqual([verb, deletion]);
    expect(table([{ object: live, step }])).toContain(`${verb.padEnd(9)}  ${live.kind} nx-broker/any: `);
  });

  test("finds passwords in the stores' Secrets, and else where the applications have them", async () => {
    const secrets: Readonly<Record<string, Readonly<Record<string, string>>>> = {
      "nx-redis-secret": { REDIS_PASSWORD: "a#/&:@ %\"'" },
      "nx-shared-secret": { APP_ENV_KAFKA_SASL_PASSWORD: "b", APP_ENV_CACHE_REDIS_PASSWORD: "old" },
    };
    const items = Object.entries(secrets).map(([name, texts]) => ({
      metadata: { name },
      data: Object.fromEntries(
        Object.entries(texts).map(([key, text]) => [key, Buffer.from(text).toString("base64")] as const),
      ),
    }));
    const list = (_: unknown, namespace: string) =>
      Promise.resolve(
        items.filter(
          ({ metadata }) => namespace === (metadata.name === "nx-redis-secret" ? "nx-broker" : "nx-backend"),
        ),
      );
    const found = await findPasswords({ list } as unknown as ClusterApi);
    const password = (resource: string) => usedPassword(found(resource));
    expect(password("nx-redis-password")).toBe("a#/&:@ %\"'");
    expect(password("nx-kafka-user-nx.staging-password")).toBe("b");
    expect(password("nx-kafka-user-nx.debezium-password")).toBeUndefined();
    expect(password("nx-postgresql-cdc-secret-password")).toBeUndefined();
  });
});
