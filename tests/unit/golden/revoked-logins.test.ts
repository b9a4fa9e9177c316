import { expect, test } from "@jest/globals";
import { componentsOf } from "../../support/golden/documents.ts";
import { planOf } from "../../support/golden/plan.ts";

test("the Job of the generations sets the revoked first logins again, with the salts that they have", async () => {
  const { resources } = await planOf("local-production", {
    clients: { reports: { postgresql: { read: ["sale"] } } },
    rotation: { generations: "2" },
    postgresql: { maxConnections: 200 },
  });
  const objects = Object.assign({}, ...Object.values(componentsOf(resources))) as Record<
    string,
    { stringData: { secret: Record<string, string> } }
  >;
  const secret = (name: string, key: string) =>
    objects[`Secret nx-persistent/nx-postgresql-${name}`]?.stringData.secret[key] ?? "";
  const { reports } = JSON.parse(secret("reconcile", "verifiers")) as { reports: string };
  expect(JSON.parse(secret("generations", "logins"))).toMatchObject({
    nx_seller_operator: { role: "nx_seller_operator", verifier: secret("app-verifier", "password") },
    reports: { role: "reports", verifier: reports },
  });
});
