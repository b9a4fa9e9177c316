import { afterEach, beforeEach, expect, test } from "@jest/globals";
import { createServer } from "node:http";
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

test("a node that writes another snapshot is asked again", async () => {
  await nodes.start(0);
  // Typesense 27.1 answers so; 0.24.1 does not.
  let asked = 0;
  const busy = createServer((request, response) => {
    if (request.url === "/health") {
      response.end('{"ok":true}');
      return;
    }
    const isBusy = ++asked === 1;
    response.statusCode = isBusy ? 409 : 201;
    response.end(isBusy ? '{"message": "Another snapshot is in progress."}' : '{"success":true}');
  });
  await once(busy.listen(8108, nodes.address(1)), "listening");
  const { code, output } = await nodes.script("bash", "snapshot.sh", 1);
  busy.close();
  expect(output).toContain("127.0.11.2 wrote no snapshot: ");
  expect(output).toContain("127.0.11.2 has written a snapshot");
  expect(code).toBe(0);
});

test("without a healthy node, a backup fails with the reason of each", async () => {
  const { code, output } = await nodes.script("bash", "snapshot.sh", 0, 1);
  expect(output).toMatch(
    /127\.0\.11\.1 is not healthy.*127\.0\.11\.2 is not healthy.*ERROR: no node wrote a snapshot/s,
  );
  expect(code).toBe(1);
});
