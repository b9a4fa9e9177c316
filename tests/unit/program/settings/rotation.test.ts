import { describe, expect, jest, test } from "@jest/globals";
import { connectionBudget } from "../../../../components/settings/pooled-connections.ts";
import { allLogins, publishedName } from "../../../../components/settings/rotation.ts";
import { checkGenerations } from "../../../../components/layer/rotation.ts";
import { log } from "../../../../components/contract/messages.ts";
import { rotationMark, rotationRecord } from "../../../../components/contract/rotation.ts";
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

test("a return to generation 1 keeps the further logins, with other passwords", () => {
  expect(passwords("1")).toMatchObject({ all: { length: 3 }, published: "reports 1" });
  expect(passwords("1").all).not.toContain(passwords("1,2").published);
});

/** Checks the setting against a running layer, whose last update has completed unless `completed` differs. */
function change(
  begun: string | undefined,
  generations: string | undefined,
  { completed = begun, ...more }: Layer = {},
) {
  const notes: Record<string, unknown> = { [rotationMark.name]: begun, [rotationRecord.name]: completed };
  const read = ({ metadata: { name } }: { metadata: { name: string } }) =>
    Promise.resolve(
      name === "shared-config" ? {} : (notes[name] ?? undefined) && { data: { generations: notes[name] } },
    );
  return checkGenerations({ read, owner: {}, ...more } as unknown as LiveLayer, at(generations));
}

interface Layer {
  readonly completed?: string | null | undefined;
  readonly owner?: undefined;
  readonly former?: object;
}

describe("a change of the generations", () => {
  test.each([
    [undefined, undefined],
    [undefined, "1"],
    [undefined, "1,2"],
    ["1", "1,2"],
    ["1,2", "2"],
    ["2", "2"],
    ["9", "9,10"],
  ])("from %s to %s is accepted", async (from, to) => {
    await expect(change(from, to)).resolves.toBeUndefined();
  });

  test.each([
    [undefined, "2", "1,2"],
    ["1", "2,3", "1,2"],
    ["2", "3", "2,3"],
    ["1,2", "2,3", "2"],
    ["2", "1,2", "2"],
    ["2,3", "2", "2,3"],
    ["2,3", "4,5", "3"],
    ["3", undefined, "3"],
  ])("from %s to %s is refused, and %s is suggested", async (from, to, fix) => {
    await expect(change(from, to)).rejects.toThrow(`rotation.generations ${fix}\``);
  });

  test("after an interrupted update is refused until that update has been repeated", async () => {
    await expect(change("1,2", "2", { completed: null })).rejects.toThrow("the update to 1,2 has not finished");
    await expect(change("2,3", "2", { completed: "2" })).rejects.toThrow("the update to 2,3 has not finished");
    await expect(change("2,3", "2,3", { completed: "2" })).resolves.toBeUndefined();
  });

  test("follows the last complete update if somebody has deleted the mark", async () => {
    await expect(change(undefined, "3", { completed: "3" })).resolves.toBeUndefined();
    await expect(change(undefined, "5", { completed: "3" })).rejects.toThrow("rotation.generations 3,4`");
  });

  test("back to 1 warns of the applications that will fail", async () => {
    const warn = jest.spyOn(log, "warn").mockResolvedValue();
    await change("1,2", "1");
    expect(warn).toHaveBeenCalledWith(expect.stringContaining("revokes generation 2 at once"));
  });

  test("is free in a new layer, which may be rebuilt from backups", async () => {
    await expect(change(undefined, "5", { owner: undefined })).resolves.toBeUndefined();
  });

  test("is refused in a takeover, which keeps the passwords that it finds", async () => {
    const former = {};
    await expect(change("2,3", "3", { former })).rejects.toThrow("rotation.generations 2,3");
    await expect(change("3", "3", { former, completed: "2,3" })).rejects.toThrow("rotation.generations 2,3");
    await expect(change("2", undefined, { former })).rejects.toThrow("rotation.generations 2");
    await expect(change(undefined, "2", { former })).rejects.toThrow("config rm");
    await expect(change("2,3", "2,3", { former })).resolves.toBeUndefined();
    await expect(change(undefined, undefined, { former })).resolves.toBeUndefined();
  });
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
