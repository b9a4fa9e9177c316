import { eventually } from "../../support/eventually.ts";
import { kubectl, readyPod, replacePod } from "../support/kubernetes.ts";
import { launch } from "../support/launcher.ts";
import { declareShop, isEqual, keepOn, patience, removeShop, runExample, target } from "../support/search.ts";
import { silence } from "../support/silence.ts";
import { backUp, restore } from "../support/production/backup-jobs.ts";
import { deleteByForce, isWhole, primaryPod, sql } from "../support/production/cluster.ts";

const namespace = "nx-search";
const nodes = [0, 1, 2].map((ordinal) => ({ namespace, name: `nx-typesense-${ordinal}` }));

beforeAll(async () => {
  await eventually(isWhole, patience);
  await declareShop();
  const { printed, expected } = await runExample();
  expect(printed).toEqual(expected);
});
afterAll(async () => {
  await eventually(isWhole, patience);
  await removeShop(sql);
  await kubectl(["delete", "job", "--namespace", namespace, "backup-of-search", "--ignore-not-found"]);
});

test("search follows while the first broker is cut off without a word", async () => {
  const changes = keepOn("change");
  await changes.goesOn();
  const answerAgain = await silence({ namespace: "nx-broker", name: "nx-kafka-0" });
  try {
    await changes.goesOn();
    await changes.stop();
    await isEqual();
  } finally {
    await answerAgain();
  }
  await readyPod({ namespace: "nx-broker", name: "nx-kafka-0" });
});

test("it follows a promoted replica and each new leader of Typesense, and a rebuild on three nodes fails no search", async () => {
  const [former, changes] = [await primaryPod(), keepOn("change")];
  await changes.goesOn();
  await deleteByForce(former);
  await eventually(async () => (await primaryPod()).name !== former.name, patience);
  for (const node of nodes) {
    await changes.goesOn();
    await replacePod(node);
  }
  await eventually(() => launch(["search"]), patience);
  const [before, searches] = [await target(), keepOn("search")];
  await launch(["search", "rebuild", "products"]);
  await searches.goesOn();
  await Promise.all([changes.stop(), searches.stop()]);
  await isEqual();
  expect(await target()).not.toBe(before);
  expect(searches.lines.filter(({ found }) => !found)).toEqual([]);
});

test("after a restore of Typesense, the events since the backup are followed again", async () => {
  const before = await target();
  await backUp({ namespace, name: "nx-typesense-backup" }, "backup-of-search", "Complete");
  await sql("delete from sale.products where id % 2 = 0; update public.categories set name = 'after the backup'");
  await isEqual();
  expect(await restore("typesense", "--into-existing")).toMatchObject({ code: 0 });
  await isEqual();
  expect(await target()).toBe(before);
});
