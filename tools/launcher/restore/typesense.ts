import { readFileSync } from "node:fs";
import path from "node:path";
import { tlsFiles } from "../../../components/contract/tls.ts";
import { backupAnnotations } from "../../../components/stores/common/object-store/annotations.ts";
import { claimOf, typesense, typesenseRestore } from "../../../components/stores/typesense/endpoint.ts";
import type { Kubectl } from "../cluster/kubectl.ts";
import { outputOf, run } from "../programs.ts";
import { print } from "../terminal/print.ts";
import { kubectlIn, runJob } from "./job.ts";
import type { RestoreOptions } from "./options.ts";
import { storedBackups } from "./stored.ts";

const { namespace } = typesense;
const template = typesenseRestore.pods["app.kubernetes.io/name"];
const set = "statefulset/nx-typesense";
const selector = Object.entries(typesense.pods)
  .map(([key, value]) => `${key}=${value}`)
  .join(",");

/**
 * Gives every node the data of a backup. They are stopped meanwhile, since a node takes its data only when it starts, and
 * nodes with different data would overwrite each other. With equal data, they elect a leader by Raft's rules.
 */
export async function restoreTypesense(kubectl: Kubectl, { from, intoExisting }: RestoreOptions): Promise<boolean> {
  const nodes = await nodesOf(kubectl);
  if (!intoExisting) await refuseCollections(kubectl);
  // All nodes get the same one, also if a newer one is finished meanwhile.
  const backup = chosenBackup(await storedBackups(kubectl, { namespace, template }), from);
  const restore = async (ordinal: number): Promise<boolean> => {
    const claim = claimOf(ordinal);
    return (await runJob(kubectl, { namespace, template, variables: { FROM: backup }, claim })).isComplete;
  };
  print("Typesense stops until its nodes have the backup.");
  await scale(kubectl, 0);
  await outputOf(
    kubectlIn(kubectl, namespace, ["wait", "--for=delete", "pod", `--selector=${selector}`, "--timeout=5m"]),
  );
  let restored = 0;
  try {
    while (restored < nodes && (await restore(restored))) restored++;
  } catch (error) {
    print("A node may have the backup already, so Typesense stays stopped. Repeat the command, with --into-existing.");
    throw error;
  }
  // What is wrong with the backup or the object store ends the first node's Job before it changes anything.
  if (restored === 0 || restored === nodes) await start(kubectl, nodes);
  if (restored === 0) print("Typesense runs again, with the data that it had.");
  else if (restored < nodes) {
    print(
      `Only ${restored} of ${nodes} nodes have the backup, so Typesense stays stopped. ` +
        "Repeat the command, with --into-existing.",
    );
  }
  return restored === nodes;
}

/**
 * The backup that `--from` names.
 * @param names of the backups in the store, the newest first
 * @throws Error if there is none
 */
export function chosenBackup(names: readonly string[], from: string): string {
  const backup = from === "latest" ? names[0] : names.find((name) => name === from);
  if (backup !== undefined) return backup;
  const newest = names.length === 0 ? "The store has none" : `The newest are: ${names.slice(0, 10).join(" ")}`;
  throw new Error(`there is no backup ${from}. ${newest}. Nothing was changed.`);
}

async function nodesOf(kubectl: Kubectl): Promise<number> {
  const read = ["get", "cronjob", template, "--output=json", "--ignore-not-found"];
  const found = await outputOf(kubectlIn(kubectl, namespace, read));
  if (found === "") throw new Error("There are no backups: set objectStore (docs/backups.md)");
  const { metadata } = JSON.parse(found) as { metadata: { annotations?: Record<string, string> } };
  return Number(metadata.annotations?.[backupAnnotations.nodes] ?? 1);
}

/** @throws Error if there are collections, or if that is not known */
async function refuseCollections(kubectl: Kubectl): Promise<void> {
  const script = readFileSync(path.join(import.meta.dirname, "../../../components/stores/typesense/http.sh"), "utf8");
  const trust = `[ ! -e ${tlsFiles.ca} ] || TLS_CA=${tlsFiles.ca}`;
  // kubectl prefers a ready pod of the Service.
  const exec = [
    "exec",
    "--stdin",
    "service/nx-typesense",
    "--container=typesense",
    "--",
    "timeout",
    "30",
    "bash",
    "-s",
  ];
  const { code, stdout, stderr } = await run(
    kubectlIn(kubectl, namespace, [...exec, "--", "localhost", "/collections"], `${trust}\n${script}`),
  );
  const repeat = "To replace all that Typesense has by the backup, repeat the command with --into-existing.";
  if (code !== 0) {
    const cause = (stderr || stdout).trim();
    throw new Error(`Typesense does not say whether it has collections: ${cause}. Nothing was changed. ${repeat}`);
  }
  const names = (JSON.parse(stdout) as { name: string }[]).map(({ name }) => name);
  if (names.length === 0) return;
  throw new Error(`Typesense has collections (${names.join(", ")}), and nothing was changed. ${repeat}`);
}

// After `kubectl scale`, plain Pulumi could not change the number any more: its provider takes back only what was patched.
const scale = (kubectl: Kubectl, nodes: number): Promise<string> =>
  outputOf(kubectlIn(kubectl, namespace, ["patch", set, `--patch={"spec":{"replicas":${nodes}}}`]));

async function start(kubectl: Kubectl, nodes: number): Promise<void> {
  print("The nodes start and elect a leader.");
  await scale(kubectl, nodes);
  await outputOf(kubectlIn(kubectl, namespace, ["rollout", "status", set, "--timeout=10m"]));
}
