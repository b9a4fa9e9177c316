/** `npm test -- e2e --context NAME`, typed by a user who has only this cluster's kubeconfig and the names of its images. */
import { eventually } from "../support/eventually.ts";
import { kubectl } from "./support/kubernetes.ts";
import { localImages } from "./support/local-images.ts";
import { objectNames } from "./support/objects.ts";
import { session } from "./support/session.ts";
import { User } from "./support/user.ts";

const context = () => `--context ${session().cluster.context}`;
let user: User;

beforeAll(async () => {
  user = new User();
  await user.checkOutInstalled();
  const images = Object.entries(localImages()).map(([name, image]) => `--plaintext images.${name}=${image}`);
  await user.type(`npm run pulumi -- ${context()} config set-all --path ${images.join(" ")}`);
});
afterAll(() => user.remove());

test("a cluster with one of the layer's namespaces is refused, and keeps it", async () => {
  await kubectl(["create", "namespace", "nx-app"]);
  const { code, stderr } = await user.try(`npm test -- e2e ${context()}`);
  await kubectl(["delete", "namespace", "nx-app"]);
  expect(stderr).toContain("already has namespaces of the data layer: nx-app.");
  expect(code).toBe(2);
});

test("the round trip passes, and leaves the cluster and the user's settings as they were", async () => {
  const settings = () => user.type(`npm run --silent pulumi -- ${context()} config`);
  const [begun, before] = [Date.now(), await settings()];
  const output = await user.type(`npm test -- e2e ${context()}`);
  expect(output).toMatch(/^ok .* round-trip: search finds the row/m);
  expect(output).toMatch(/ passed, 0 failed\n$/);
  expect(await settings()).toBe(before);
  // A volume is deleted some time after its claim.
  await eventually(async () => expect(await objectNames(begun)).toEqual([]), { timeout: 180 });
});
