import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { attempt } from "../../support/command.ts";
import { session } from "../support/session.ts";
import { pulumiCommand } from "../support/stack.ts";

interface Kubeconfig {
  readonly clusters: readonly { readonly cluster: object }[];
}

/** A copy of the kubeconfig whose clusters are at an address where nothing listens. */
function unreachable(): string {
  const { cluster, stateDir } = session();
  const config = parse(readFileSync(cluster.kubeconfig, "utf8")) as Kubeconfig;
  const server = "https://127.0.0.1:1";
  const clusters = config.clusters.map((each) => ({ ...each, cluster: { ...each.cluster, server } }));
  const file = join(stateDir, "kubeconfig-unreachable");
  writeFileSync(file, stringify({ ...config, clusters }));
  return file;
}

// Other causes are unit tests of the check. The first command ends in its preview.
test.each(["up --yes", "up --yes --skip-preview"])(
  "a cluster that does not answer ends pulumi %s with the cause and the fix, before anything is planned",
  async (command) => {
    const line = pulumiCommand(command.split(" "));
    const env = { ...line.options.env, KUBECONFIG: unreachable() };
    const { code, stdout, stderr } = await attempt(line.command, line.args, { ...line.options, env, timeout: 60 });
    const output = stdout + stderr;
    expect(code).not.toBe(0);
    expect(output).toMatch(/The cluster of context "[^"]+", https:\/\/127\.0\.0\.1:1, does not answer: .*ECONNREFUSED/);
    expect(output).toContain("cluster-info");
    expect(output).not.toMatch(/\d+ (to create|to update|created|updated)/);
  },
);
