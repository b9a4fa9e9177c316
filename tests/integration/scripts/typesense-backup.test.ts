import { afterEach, beforeEach, describe, expect, jest, test } from "@jest/globals";
import { createServer, type Server } from "node:http";
import { once } from "node:events";
import { TypesenseNodes } from "./typesense-nodes.ts";

let nodes: TypesenseNodes;
beforeEach(() => {
  nodes = new TypesenseNodes();
});
afterEach(() => nodes.remove());

test("a node that hangs is passed over, and what failed backups left on the next one is deleted", async () => {
  const first = await nodes.start(0);
  await nodes.start(1);
  nodes.leave(1, "former");
  first.kill("SIGSTOP");
  const { code, output } = await nodes.script("bash", "snapshot.sh", 0, 1);
  expect(output).toMatch(/^127\.0\.11\.1 is not healthy: it does not answer$/m);
  expect(output).toMatch(/^127\.0\.11\.2 has written a snapshot$/m);
  expect(code).toBe(0);
  expect(nodes.copies(1)).toEqual(["attempt"]);

  expect(await nodes.script("sh", "fetch.sh")).toMatchObject({ code: 0 });
  expect(nodes.fetched()).toEqual(expect.arrayContaining(["SHA256SUMS", "state"]));
  expect(nodes.copies(1)).toEqual([]);
});

test.each(["CURRENT", "__raft_snapshot_meta"])("a snapshot that has lost its file %s is no backup", async (file) => {
  await nodes.start(0);
  expect(await nodes.script("bash", "snapshot.sh", 0)).toMatchObject({ code: 0 });
  nodes.lose(0, file);
  expect(await nodes.script("sh", "fetch.sh")).toEqual({ code: 1, output: expect.stringContaining("snapshot lacks") });
});

describe("with the answers of Typesense 27.1", () => {
  type Answer = readonly [status: number, body: string];
  const written: Answer = [201, '{"success":true}'];
  const fakes: Server[] = [];
  afterEach(() => Promise.all(fakes.splice(0).map((fake) => once(fake.close(), "close"))));

  /** Starts a fake node in that Raft state. Returns its handler of snapshot requests, which succeeds by default. */
  async function fakeNode(n: number, state = "FOLLOWER") {
    const snapshot = jest.fn(() => written);
    const answers: Readonly<Record<string, Answer>> = {
      "/health": state === "ERROR" ? [503, '{"ok":false}'] : [200, '{"ok":true}'],
      "/status": [200, JSON.stringify({ committed_index: 5, queued_writes: 0, state })],
    };
    const fake = createServer((request, response) => {
      const [status, body] = answers[request.url ?? ""] ?? snapshot();
      response.writeHead(status).end(body);
    });
    fakes.push(fake);
    await once(fake.listen(8108, nodes.address(n)), "listening");
    return snapshot;
  }

  test("a node that writes another snapshot is asked again", async () => {
    (await fakeNode(1)).mockReturnValueOnce([409, '{"message": "Another snapshot is in progress."}']);
    const { code, output } = await nodes.script("bash", "snapshot.sh", 1);
    expect(output).toContain("127.0.11.2 wrote no snapshot: ");
    expect(output).toContain("127.0.11.2 has written a snapshot");
    expect(code).toBe(0);
  });

  test("a copy whose files the node's next snapshot has deleted is made again", async () => {
    (await fakeNode(0)).mockReturnValueOnce([500, '{"error":"OK","success":false}']);
    const { code, output } = await nodes.script("bash", "snapshot.sh", 0);
    expect(output).toContain("127.0.11.1 has written a snapshot");
    expect(code).toBe(0);
  });

  test("a copy that does not fit is deleted, and does not fill the next node's volume", async () => {
    const [first, second] = [await fakeNode(0), await fakeNode(1)];
    await nodes.serveSnapshots(0);
    first.mockImplementation(() => {
      nodes.leave(0, "attempt");
      return [500, '{"error":"OK","success":false}'];
    });
    const { code, output } = await nodes.script("bash", "snapshot.sh", 0, 1);
    expect(second).not.toHaveBeenCalled();
    expect(output).toMatch(/ERROR: 127\.0\.11\.1 could not copy its snapshot.*raise typesense\.storage/s);
    expect(nodes.copies(0)).toEqual([]);
    expect(code).toBe(1);
  });

  test("no node writes a copy while a storage error has stopped another", async () => {
    const healthy = await fakeNode(0);
    await fakeNode(1, "ERROR");
    const { code, output } = await nodes.script("bash", "snapshot.sh", 0, 1);
    expect(healthy).not.toHaveBeenCalled();
    expect(output).toContain("ERROR: 127.0.11.2 has stopped after a storage error, and must be restarted");
    expect(code).toBe(1);
  });
});

test("without a healthy node, a backup fails with the reason of each", async () => {
  const { code, output } = await nodes.script("bash", "snapshot.sh", 0, 1);
  expect(output).toMatch(
    /127\.0\.11\.1 is not healthy.*127\.0\.11\.2 is not healthy.*ERROR: no node wrote a snapshot/s,
  );
  expect(code).toBe(1);
});
