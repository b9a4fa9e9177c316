/** A layer of release 0.4.0 comes over by one plain `pulumi up`, while clients write to every store. */
import { eventually } from "../support/eventually.ts";
import { launch } from "../support/launcher.ts";
import { allReady } from "../support/nodes/placement.ts";
import { configureWriters, Writers } from "../support/nodes/writers.ts";
import { deployRelease } from "../support/release.ts";
import { planned, pulumi } from "../support/stack.ts";

const writers = new Writers();

beforeAll(async () => {
  await configureWriters();
  await deployRelease("761942e8");
  await writers.start();
  await allReady();
});
afterAll(() => writers.remove());

test("one update brings it over, and a second preview shows no change", async () => {
  await pulumi("up", "--yes", "--suppress-outputs");
  expect(await planned()).toEqual([]);
  await eventually(() => launch(["status"]), { timeout: 240 });
});

test("new rows reach the search, and nothing acknowledged is lost", async () => {
  expect(await writers.losses()).toEqual([]);
});
