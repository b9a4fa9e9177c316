/** What the defaults do about a cluster without enforced policies, a lost node of Debezium's only worker, and a lost database. */
import { readSpec } from "../../tools/local/node/spec.ts";
import { workersOf } from "../../tools/local/node/topology.ts";
import { pidOf } from "../../tools/local/workers.ts";
import { succeed } from "../support/command.ts";
import { eventually } from "../support/eventually.ts";
import { blocksOf } from "../support/page.ts";
import { debezium, isCapturing } from "./support/cdc.ts";
import { apply, get, kubectl, list, type Pod, readyPod } from "./support/kubernetes.ts";
import { launch, tryLaunch } from "./support/launcher.ts";
import { loseVolumesByForce } from "./support/lost-volumes.ts";
import { bringBack, kill, noticedAsLost, workers } from "./support/nodes/nodes.ts";
import { primary, replica, sql } from "./support/postgresql.ts";
import { paste } from "./support/runbook.ts";
import { session } from "./support/session.ts";
import { configure, pulumi, tryPulumi, unset } from "./support/stack.ts";

const up = ["up", "--yes", "--skip-preview", "--suppress-outputs"];
const patience = { timeout: 300 };

/** Adds or removes a rule by which every node skips the policies. */
async function bypass(action: "--insert" | "--delete"): Promise<void> {
  const control = readSpec(session().stateDir);
  const rule = ["/usr/sbin/iptables", "--wait", "--table=mangle", action, "BANA-POLICIES", "--jump=RETURN"];
  for (const node of [control, ...workersOf(control)])
    await succeed("nsenter", [`--target=${pidOf(node)}`, "--mount", "--net", ...rule]);
}

describe("a cluster that lets every packet pass", () => {
  beforeAll(() => bypass("--insert"));
  afterAll(() => bypass("--delete"));

  test("gets no store, also at the second attempt, and the test leaves no pod", async () => {
    for (const attempt of ["first", "second"]) {
      const { code, stdout } = await tryPulumi(up);
      expect([attempt, stdout]).toEqual([attempt, expect.stringContaining("does not enforce NetworkPolicies")]);
      expect(code).not.toBe(0);
    }
    expect(await list("statefulsets")).toEqual([]);
    await eventually(async () => expect(await list("pods", "nx-broker")).toEqual([]));
  });

  test("causes only a warning if a team's own policy may be the reason", async () => {
    const metadata = { name: "ours", namespace: "nx-broker" };
    const spec = { podSelector: {}, ingress: [{}], egress: [{}] };
    await apply({ apiVersion: "networking.k8s.io/v1", kind: "NetworkPolicy", metadata, spec });
    expect(await pulumi(...up)).toContain("NetworkPolicy nx-broker/ours may have allowed");
    await eventually(async () => expect((await tryLaunch(["status"])).stdout).toMatch(/^network +unknown/m), patience);
    await kubectl(["delete", "networkpolicy", "ours", "--namespace=nx-broker"]);
  });

  test("does not stop the updates of a running layer, whose status fails until the stack accepts it", async () => {
    await pulumi(...up);
    expect(await tryLaunch(["status"])).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/^network +open/m) as unknown,
    });
    await configure("cluster.acceptUnenforcedPolicies", "true");
    await pulumi(...up);
    expect((await tryLaunch(["status"])).stdout).toMatch(/^network +untested/m);
    await unset("cluster.acceptUnenforcedPolicies");
    await pulumi(...up);
  });
});

test("status says nothing of the network once the policies are enforced", async () => {
  expect((await tryLaunch(["status"])).stdout).not.toMatch(/^network/m);
});

test("Debezium's only worker stays on a lost node until the command that status prints releases it", async () => {
  const { metadata, spec } = await debezium();
  const node = workers.find((each) => each === spec.nodeName) ?? "";
  await kill(node);
  try {
    await noticedAsLost(node);
    // Such a pod leaves a lost node ten seconds after the taint, as the worker would with the setting.
    const taint = await kubectl([
      "get",
      "node",
      node,
      "--output=jsonpath={.spec.taints[?(@.effect=='NoExecute')].timeAdded}",
    ]);
    await eventually(() => Date.now() > Date.parse(taint) + 20_000);
    expect((await debezium()).metadata.name).toBe(metadata.name);
    const { code, stdout } = await tryLaunch(["status"], { timeout: 180 });
    expect(code).toBe(1);
    const [release = ""] = /delete pod --namespace nx-search nx-debezium.*/.exec(stdout) ?? [];
    await kubectl(release.split(" "));
    await eventually(async () => expect((await debezium()).metadata.name).not.toBe(metadata.name));
  } finally {
    await bringBack(node);
  }
  await eventually(isCapturing, patience);
});

test("a primary that has lost its volume with the replica's serves no empty database, until its owner says so", async () => {
  await sql(primary, "create table sale.lost (id int primary key)");
  await loseVolumesByForce(primary, replica);
  // The log has the refusal some seconds before the kubelet puts it into the pod's status, which is what the command reads.
  const reported = async () => JSON.stringify((await get<Pod>("pod", primary)).status);
  await eventually(async () => expect(await reported()).toContain("the data layer has had a database"), patience);
  await expect(launch(["status"], { timeout: 180 })).rejects.toThrow("the data layer has had a database");

  await paste(blocksOf("docs/lost-volumes.md", "When both PostgreSQL volumes are lost", "sh")[0] ?? "");
  await readyPod(primary);
  expect(await sql(primary, "select to_regclass('sale.lost') is null")).toBe("t");
});
