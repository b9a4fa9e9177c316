import { succeed } from "../support/command.ts";
import { eventually } from "../support/eventually.ts";
import { list, type Named, type Pod, tryExec } from "./support/kubernetes.ts";
import { recipe } from "./support/recipe.ts";
import { configure, pulumi, tryPulumi, unset } from "./support/stack.ts";
import { host, namespace, node, ready } from "./support/typesense-nodes.ts";

test("preview refuses to scale one node to three, and the documented procedure does it", async () => {
  await configure("typesense.replicas", "3");
  const { code, stdout, stderr } = await tryPulumi(["preview"]);
  expect(code).not.toBe(0);
  expect(stdout + stderr).toContain("nx-typesense has 1 pod and cannot be scaled up to 3");
  await unset("typesense.replicas");
  const commands = recipe("typesense.md", "Run several Typesense nodes");
  expect(commands.slice(2)).toEqual([
    expect.stringMatching(/config set --path bana-data-layer:typesense\.replicas 3$/),
    expect.stringMatching(/up --refresh --run-program$/),
  ]);
  for (const command of commands.slice(0, 2)) await succeed("sh", ["-euc", command], { timeout: 120 });
  await configure("typesense.replicas", "3");
  await pulumi("up", "--yes", "--skip-preview", "--refresh", "--run-program");
  await ready(3);
  await pulumi("preview", "--expect-no-changes");
});

test("nodes accept peering connections from each other only, not from other pods of their namespace", async () => {
  const other = (await list<Pod>("pods", namespace)).find(({ metadata }) => metadata.name.startsWith("nx-debezium-"));
  const reaches = async (from: Named, port: number, container?: string): Promise<boolean> => {
    const connect = ["timeout", "3", "bash", "-c", `exec 3<>/dev/tcp/${host(1)}/${String(port)}`];
    return (await tryExec(from, connect, { container })).code === 0;
  };
  expect(await reaches(node(0), 8107, "peers")).toBe(true);
  const name = other?.metadata.name ?? "";
  const fromOther = async () => [await reaches({ namespace, name }, 8108), await reaches({ namespace, name }, 8107)];
  expect(await fromOther()).toEqual([false, false]);

  // The specification opens the API to the whole namespace, but not the peering port.
  await configure("cluster.clientPorts", "specified");
  await pulumi("up", "--yes", "--skip-preview");
  await eventually(async () => expect(await fromOther()).toEqual([true, false]));
  expect(await reaches(node(0), 8107, "peers")).toBe(true);
});
