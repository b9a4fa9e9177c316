/** The commands of docs/on-call.md, pasted into a shell that has only kubectl. */
import { delimiter, dirname } from "node:path";
import { attempt } from "../../support/command.ts";
import { eventually } from "../../support/eventually.ts";
import { kubectl } from "./kubernetes.ts";
import { blocksOf, splitAt } from "../../support/page.ts";
import { runbookBlocks, type Shape } from "../../support/runbook-blocks.ts";
import { session } from "./session.ts";

/** The lines of a block that are for this stack: those under its word, under `# Both`, or under neither. */
export function runbookBlock(title: string, shape: Shape, index = 0, until?: string): string {
  const all = (blocksOf("docs/on-call.md", title, "sh")[index] ?? "").split("\n");
  const lines = until === undefined ? all : splitAt(all, until)[0];
  const parts = lines.join("\n").split(/^(?=# (?:Staging|Production|Both))/m);
  return parts.filter((part) => (/^# (Staging|Production)/.exec(part)?.[1] ?? shape) === shape).join("");
}

const remarksOfKubectl = /^(Defaulted container|Found \d+ pods|No resources found).*\n/gm;

function shell(commands: string) {
  const { kubectl, kubeconfig } = session().cluster;
  const PATH = [dirname(kubectl), process.env["PATH"]].join(delimiter);
  return attempt("bash", ["-c", commands], { env: { PATH, KUBECONFIG: kubeconfig, HOME: session().stateDir } });
}

/** Returns what the commands print. As in a terminal, a failed one does not stop the next, but none may print an error. */
export async function paste(commands: string): Promise<string> {
  const { code, stdout, stderr } = await shell(commands);
  expect({ code, errors: stderr.replaceAll(remarksOfKubectl, "") }).toEqual({ code: 0, errors: "" });
  return stdout;
}

/** Its last test expands volumes, so no update may follow it. */
export function describeRunbook(shape: Shape): void {
  const block = (title: string, index = 0) => runbookBlock(title, shape, index);
  const inPersistent = (...args: string[]) => kubectl([...args, "--namespace=nx-persistent"]);

  const readings = Object.entries(runbookBlocks).flatMap(([title, blocks]) =>
    blocks.flatMap((entry, index) => {
      if (!("prints" in entry) || entry.prints[shape] === undefined) return [];
      return [{ title, commands: runbookBlock(title, shape, index, entry.except?.[0]), prints: entry.prints[shape] }];
    }),
  );
  test.each(readings)("$title", async ({ commands, prints }) => {
    const printed = await paste(commands);
    for (const pattern of prints) expect(printed).toMatch(pattern);
  });

  // Production's command needs Strimzi's certificates.
  test("Consumer lag: a group with unread messages", async () => {
    const commands = runbookBlock("Consumer lag", "Staging");
    const topic = "--topic __debezium-heartbeat.nx_seller_core";
    const rewind = `--group on-call ${topic} --reset-offsets --to-earliest --execute`;
    await shell(commands.replace("--describe --all-groups", rewind));
    const { stdout } = await shell(commands);
    expect(stdout).toMatch(/^on-call +\S+ +0 +\d+ +\d+ +[1-9]\d* +- /m);
    const deleted = await shell(commands.replace("--describe --all-groups", "--delete --group on-call"));
    expect(deleted.stdout).toContain("was successful");
  });

  test("Too many connections: a session is found and terminated", async () => {
    const sleeping = shell(block("Too many connections", 2).replace("pg_terminate_backend(PID)", "pg_sleep(600)"));
    let pid = "";
    await eventually(async () => {
      pid = /^ *(\d+) .*pg_sleep/m.exec(await paste(block("Too many connections", 1)))?.[1] ?? "";
      expect(pid).not.toBe("");
    });
    await paste(block("Too many connections", 2).replace("PID", pid));
    expect((await sleeping).stderr).toContain("terminating connection due to administrator command");
  });

  test("A failed Job: its log is there, and it runs again although an update has ended it", async () => {
    const job = "job/nx-postgresql-cdc-init";
    const rerunWith = (edit: string) => paste(block("A failed Job", 1).replace("sed '", `sed '${edit}; `));
    await rerunWith("s/=cdc.sql/=missing.sql/");
    await inPersistent("wait", "--for=condition=failed", job, "--timeout=600s");
    expect(await paste(block("A failed Job"))).toContain("missing.sql: No such file");
    await inPersistent("patch", job, '--patch={"spec":{"activeDeadlineSeconds":1}}');
    await rerunWith("s/=missing.sql/=cdc.sql/");
    await inPersistent("wait", "--for=condition=complete", job, "--timeout=300s");
  });

  test("A full volume: all of a store's volumes grow", async () => {
    await paste(block("A full volume", 1).replace("size=40Gi", "size=3Gi"));
    await eventually(async () => {
      const claims = await inPersistent("get", "persistentvolumeclaims", "--no-headers");
      const sizes = claims.match(/^\S*nx-postgresql.*/gm)?.map((line) => line.split(/ +/)[3]);
      expect(new Set(sizes)).toEqual(new Set(["3Gi"]));
    });
  });
}
