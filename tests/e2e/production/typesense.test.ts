import { ApplicationPod } from "../support/application-pod.ts";
import { eventually } from "../../support/eventually.ts";
import { replacePod } from "../support/kubernetes.ts";

/** Seconds that an application waits for a search: as long as the retries in docs/clients.md. */
const patience = 30;
const restarted = { timeout: 180 };
const client = new ApplicationPod("search-client", "typesense-nodes.mjs");

beforeAll(() => client.start());
afterAll(() => client.remove());

test("while the nodes restart one after the other, no search of a client that retries fails", async () => {
  await client.run(["create", "rolled"], { timeout: 60 });
  let searches = 0;
  const errors: string[] = [];
  const { ended } = client.stream(["search", "rolled", String(patience)], {
    onLine: () => (searches += 1),
    onErrorLine: (line) => errors.push(line),
  });
  const state = { ended: false };
  void ended.then(() => (state.ended = true));
  const moreSearches = async (): Promise<void> => {
    const before = searches;
    await eventually(() => state.ended || searches >= before + 20);
  };
  await moreSearches();
  for (const ordinal of [2, 1, 0]) {
    await replacePod({ namespace: "nx-search", name: `nx-typesense-${String(ordinal)}` }, restarted);
    await moreSearches();
  }
  expect({ ended: state.ended, errors: state.ended ? errors.slice(-5) : [] }).toEqual({ ended: false, errors: [] });
  await client.touch("/tmp/stop-rolled");
  await ended;
});
