import { afterAll, expect, test } from "@jest/globals";
import { once } from "node:events";
import { typesense } from "../../../components/settings/typesense.ts";
import { clientOf } from "../../../components/stores/search/worker/typesense.ts";
import { typesensePod } from "../../../components/stores/typesense/pods.ts";
import { typesenseTransport } from "../../../components/stores/typesense/transport.ts";
import { eventually } from "../../support/eventually.ts";
import { TypesenseNodes } from "./typesense-nodes.ts";

const nodes = new TypesenseNodes(13);
afterAll(() => nodes.remove());

const { args = [] } = typesensePod({
  settings: typesense.parse({}),
  image: "unused",
  pool: { nodeSelector: {}, tolerations: [] },
  checksums: {},
  transport: typesenseTransport(undefined),
}).container;
// The test chooses the folder and the port.
const ofThePod = args.filter((each) => !/^--(data-dir|api-port)=/.test(each));

/** How many entries the node's Raft log has after its last snapshot. A start replays these. */
async function entriesToReplay(): Promise<number> {
  const state = await (await fetch(`http://${nodes.address(0)}:8107/raft_stat/default_group`)).text();
  const index = (pattern: RegExp) => Number(pattern.exec(state)?.[1]);
  return index(/last_log_id: \(index=(\d+)/) - index(/last_snapshot_index: (\d+)/);
}

test("a node takes a snapshot by itself, starts from it after a crash, and can be backed up", async () => {
  const node = await nodes.start(0, ofThePod);
  const client = clientOf(`http://${nodes.address(0)}:8108`, "secret", 20);
  const write = (n: number) => client.collections("numbers").documents().create({ n });
  await client.collections().create({ name: "numbers", fields: [{ name: "n", type: "int32" }] });
  for (let n = 1; n <= 100; n++) await write(n);
  await eventually(async () => (await entriesToReplay()) < 20, { timeout: 200 });
  await write(101);

  node.kill("SIGKILL");
  await once(node, "exit");
  await nodes.start(0, ofThePod);
  expect(await entriesToReplay()).toBeLessThan(25);
  await eventually(async () =>
    expect(await client.collections("numbers").retrieve()).toMatchObject({ num_documents: 101 }),
  );
  expect(await nodes.script("bash", "snapshot.sh", 0)).toMatchObject({ code: 0 });
  expect(await nodes.script("sh", "fetch.sh")).toMatchObject({ code: 0 });
});
