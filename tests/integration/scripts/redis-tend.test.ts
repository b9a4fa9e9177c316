import { expect, test } from "@jest/globals";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";

const script = path.resolve(import.meta.dirname, "../../../components/stores/redis/node/tend.awk");

const node = (n: number, { name = `nx-redis-${String(n)}`, flags = "master", master = "-", link = "connected" } = {}) =>
  `id${String(n)} 10.0.0.${String(n)}:6379@16379${name === "" ? "" : `,${name}`} ${flags} ${master} 0 0 1 ${link} 0-5461`;
const peers = [node(0, { flags: "myself,master" }), node(1), node(2)];

/** What a node does that has saved and sees these lines of CLUSTER NODES. */
function steps(saved: readonly string[], seen: readonly string[], info: readonly string[] = []): string[] {
  const folder = mkdtempSync(path.join(tmpdir(), "redis-tend-"));
  const conf = path.join(folder, "nodes.conf");
  writeFileSync(conf, [...saved, "vars currentEpoch 3 lastVoteEpoch 0", ""].join("\n"));
  const { stdout, stderr } = spawnSync(
    "awk",
    ["-v", "patience=60", "-f", script, "from=saved", conf, "from=server", "-"],
    {
      input: ["PONG", ...info.map((line) => `${line}\r`), ...seen, ""].join("\n"),
      encoding: "utf8",
    },
  );
  rmSync(folder, { recursive: true });
  expect(stderr).toBe("");
  return stdout.split("\n").filter((line) => line !== "");
}

test("a node that reaches all peers and has saved their names has nothing to do", () => {
  expect(steps(peers, peers)).toEqual([]);
});

test("a name that was learned or changed since the last save is saved", () => {
  expect(steps([...peers.slice(0, 2), node(2, { name: "" })], peers)).toEqual(["save"]);
  expect(steps(peers, peers.slice(0, 2))).toEqual(["save"]);
});

test("a lost peer is met again, with its last address", () => {
  const lost = [...peers.slice(0, 1), node(1, { flags: "master,fail" }), node(2, { link: "disconnected" })];
  expect(steps(peers, lost)).toEqual(["meet nx-redis-1 10.0.0.1", "meet nx-redis-2 10.0.0.2"]);
});

test("a restarted replica is behind until its master answers, but not for ever", () => {
  const replica = (seconds: number, link: string, copying = 0) =>
    steps(peers, peers, [
      "# Server",
      `uptime_in_seconds:${String(seconds)}`,
      "role:slave",
      `master_link_status:${link}`,
      `master_sync_in_progress:${String(copying)}`,
    ]);
  expect(replica(5, "down")).toEqual(["behind"]);
  expect(replica(5, "up")).toEqual([]);
  expect(replica(61, "down")).toEqual([]);
  expect(replica(61, "down", 1)).toEqual(["behind"]);
  expect(replica(3601, "down", 1)).toEqual([]);
  expect(steps(peers, peers, ["uptime_in_seconds:5", "role:master"])).toEqual([]);
});

test("a restarted replica that has also lost a peer is behind", () => {
  const lost = [...peers.slice(0, 2), node(2, { flags: "slave,fail" })];
  const info = ["uptime_in_seconds:5", "role:slave", "master_link_status:down"];
  expect(steps(peers, lost, info)).toEqual(["behind", "meet nx-redis-2 10.0.0.2"]);
});

test("a replica follows its master to the address that another node told it", () => {
  const seen = (flags = "master") => [node(0, { flags: "myself,slave", master: "id1" }), node(1, { flags }), node(2)];
  const asks = (host: string, link = "down") => [
    "uptime_in_seconds:500",
    "role:slave",
    `master_host:${host}`,
    `master_link_status:${link}`,
  ];
  expect(steps(peers, seen(), asks("10.0.0.9"))).toEqual(["follow id1"]);
  expect(steps(peers, seen(), asks("10.0.0.1"))).toEqual([]);
  expect(steps(peers, seen(), asks("10.0.0.1", "up"))).toEqual([]);
  expect(steps(peers, seen(), asks("10.0.0.2", "up"))).toEqual(["follow id1"]);
  expect(steps(peers, seen("master,fail"), asks("10.0.0.9"))).toEqual(["meet nx-redis-1 10.0.0.1"]);
});
