import { describe, expect, test } from "@jest/globals";
import { connectionBudget } from "../../../../components/settings/pooled-connections.ts";
import { allLogins, publishedName } from "../../../../components/settings/rotation.ts";
import { withLaterLogins } from "../../../../components/layer/rotation.ts";
import type { LiveObject } from "../../../../components/kubernetes/client/api.ts";
import type { LiveLayer } from "../../../../components/ownership/live-layer.ts";
import { settingsWith } from "../../../support/preflight.ts";

const at = (generations: unknown, more = {}) => settingsWith({ rotation: { generations }, ...more });

/** A password is as good as its login's name and version. */
function passwords(generations: string | undefined, passwordVersion = 1) {
  const logins = allLogins(at(generations), { name: "reports", passwordVersion });
  const all = logins.map((login) => `${login.name} ${login.passwordVersion}`);
  return { all, published: all.find((each) => each.startsWith(`${publishedName(at(generations), "reports")} `)) };
}

test("without the setting, an application has one login with the version of its settings", () => {
  expect(passwords(undefined, 7)).toEqual({ all: ["reports 7"], published: "reports 7" });
});

test("each rotation publishes a password that no store had, keeps the former one for a step, and never accepts it again", () => {
  const steps = [undefined, "1,2", "2", "2,3", "3", "3,4", "4", "4,5", "5"].map((step) => passwords(step));
  for (let overlap = 1; overlap < steps.length; overlap += 2) {
    const [former, next] = [steps[overlap - 1]?.published, steps[overlap]?.published];
    expect(steps.slice(0, overlap).flatMap(({ all }) => all)).not.toContain(next);
    expect(steps[overlap]?.all).toEqual(expect.arrayContaining([former, next]));
    expect(steps[overlap + 1]?.published).toBe(next);
    expect(steps.slice(overlap + 1).flatMap(({ all }) => all)).not.toContain(former);
  }
});

test.each(["1,2", "2", "2,3"])("a raised passwordVersion changes every password of the generations %s", (step) => {
  expect(passwords(step, 2).all.filter((each) => passwords(step).all.includes(each))).toEqual([]);
});

test("a layer whose setting was removed keeps its further logins, with other passwords", async () => {
  const marked = { read: () => Promise.resolve({} as LiveObject) };
  const { generations } = (await withLaterLogins(marked, settingsWith({}))).rotation;
  expect(passwords(generations)).toMatchObject({ all: { length: 3 }, published: "reports 1" });
  expect(passwords(generations).all).not.toContain(passwords("1,2").published);
  const unmarked = { read: () => Promise.resolve(undefined) };
  expect((await withLaterLogins(unmarked, settingsWith({}))).rotation).toEqual({});
});

test("a takeover, which keeps the passwords that it finds, must have the generations that are in force", async () => {
  const takeOver = (inForce: string | undefined, generations?: string) => {
    const read = () => Promise.resolve(inForce && { data: { generations: inForce } });
    return withLaterLogins({ read, former: {} } as unknown as LiveLayer, at(generations));
  };
  await expect(takeOver("2,3", "3")).rejects.toThrow("rotation.generations 2,3");
  await expect(takeOver("2")).rejects.toThrow("rotation.generations 2");
  await expect(takeOver(undefined, "2")).rejects.toThrow("config rm");
  await expect(takeOver("2,3", "2,3")).resolves.toMatchObject({ rotation: { generations: "2,3" } });
  await expect(takeOver(undefined)).resolves.toMatchObject({ rotation: {} });
});

describe("the setting", () => {
  test("takes the number that `pulumi config set --path` stores", () => {
    expect(at(2).rotation.generations).toBe("2");
  });

  test.each(["0", "1,3", "2,1", "1,2,3", "", "next", 1.5])("refuses %j", (value) => {
    expect(() => at(value)).toThrow(/is neither one generation|is empty/);
  });

  test("refuses a user of Kafka that has the name of a client's further login", () => {
    const given = { clients: { reports: { kafka: { read: ["sale."] } } }, kafka: { users: { "reports.a": {} } } };
    expect(() => settingsWith(given)).not.toThrow();
    expect(() => at("1,2", given)).toThrow("is also a login of clients.reports");
  });
});

test("further logins need more connections only in the own databases of clients on CloudNativePG, beside other clients", () => {
  const added = (implementation: string, clients: object) => {
    const given = {
      postgresql: {
        implementation,
        maxConnections: 500,
        ...(implementation !== "statefulset" && { backup: { enabled: false } }),
      },
      clients,
    };
    return connectionBudget(at("1,2", given)).needed - connectionBudget(settingsWith(given)).needed;
  };
  const owner = { keycloak: { postgresql: { database: "identity" } } };
  const both = { ...owner, reports: { postgresql: { read: ["sale"] } } };
  expect([added("statefulset", both), added("cloudnative-pg", owner), added("cloudnative-pg", both)]).toEqual([
    0, 0, 35,
  ]);
});
