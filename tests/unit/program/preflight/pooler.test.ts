import { describe, expect, test } from "@jest/globals";
import { mustIgnoreSearchPath } from "../../../../components/settings/pgbouncer-version.ts";
import type { TestObject } from "../../../support/mock-cluster.ts";
import { findings, matching, named } from "../../../support/preflight.ts";

const digest = `@sha256:${"1".repeat(64)}`;

test.each([
  ["pgbouncer:1.25.2", false],
  ["pgbouncer:1.9.0", false],
  ["pgbouncer:2026.10", false],
  [`10.1.26.1:5000/pgbouncer${digest}`, false],
  ["pgbouncer:1.26", true],
  ["pgbouncer:v1.26.1-p0", true],
  [`mirror:5000/pgbouncer:1.26.1-202610150800-trixie${digest}`, true],
  ["pgbouncer:2.0.0", true],
])("%s is told to ignore search_path: %s", (image, expected) => {
  expect(mustIgnoreSearchPath(image)).toBe(expected);
});

const configMap = (ignored?: string) =>
  named("v1", "ConfigMap", "nx-persistent/nx-pgbouncer", {
    data: { "pgbouncer.ini": `; search_path\nignore_startup_parameters = ${ignored ?? "extra_float_digits"}\n` },
  });
const pooler = (ignored?: string) =>
  named("postgresql.cnpg.io/v1", "Pooler", "nx-persistent/nx-pgbouncer", {
    spec: {
      instances: 1,
      template: { spec: { containers: [] } },
      pgbouncer: { parameters: { ignore_startup_parameters: ignored } },
    },
  });

describe.each([
  ["pgbouncer", {}, configMap],
  ["cloudNativePgPooler", { implementation: "cloudnative-pg", backup: { enabled: false } }, pooler],
])("images.%s", (key, postgresql, running) => {
  async function preview(image: string, ...has: readonly TestObject[]) {
    const found = await findings({ has, plans: [running()], settings: { postgresql, images: { [key]: image } } });
    return found.filter((text) => text.includes(`images.${key}:`));
  }

  test("only the update that begins to ignore search_path warns of it", async () => {
    expect(await preview("pooler:1.26.1", running())).toEqual(matching(/^warning: .*alter role NAME set search_path/));
    expect(await preview("pooler:1.26.1", running("search_path"))).toEqual([]);
    expect(await preview("pooler:1.26.1")).toEqual([]);
    expect(await preview("pooler:1.25.2", running())).toEqual([]);
  });

  test("1.26.0 and an unknown version always cause a warning", async () => {
    expect(await preview(`pooler:1.26.0${digest}`)).toEqual(matching(/^warning: .*config set .* pooler:1\.26\.1`$/));
    expect(await preview(`pooler${digest}`)).toEqual(matching(/^warning: .*Start the tag with the version/));
  });
});
