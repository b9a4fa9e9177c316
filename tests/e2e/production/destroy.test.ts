import { readFileSync, writeFileSync } from "node:fs";
import { destroyCompletely } from "../support/destroyed.ts";
import { session } from "../support/session.ts";
import { configure, tryPulumi } from "../support/stack.ts";

let configuration: string;

beforeAll(() => {
  configuration = readFileSync(session().configFile, "utf8");
});
afterAll(() => writeFileSync(session().configFile, configuration));

test("an image of PostgreSQL that does not exist ends the update with the pod and the setting", async () => {
  await configure("images.cloudNativePgPostgresql", "local.bana/none:17.99");
  const { code, stdout } = await tryPulumi(["up", "--yes", "--skip-preview"]);
  expect(code).not.toBe(0);
  expect(stdout).toMatch(
    /is not ready: pod \S+ cannot start: image local.bana\/none:17.99.*images.cloudNativePgPostgresql/s,
  );
});

test("destroy removes all objects, including operators and volumes, although PostgreSQL is not ready", () =>
  destroyCompletely());
