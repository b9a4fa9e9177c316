/**
 * The first step of `stack.sh up`. A repeated run keeps its commit, so it would undo what was deployed since, and remove the clients
 * that were added. Only a strict ancestor of the deployed commit is refused: a retry, a revert and another branch still deploy.
 */
import { spawnSync } from "node:child_process";
import { printError } from "../launcher/terminal/print.ts";
import { readHistory } from "./pulumi-stack.ts";

function git(...args: string[]) {
  // In a container, the checkout often belongs to another user. This job runs the checkout's code in any case.
  const { error, status, stdout, stderr } = spawnSync("git", ["-c", "safe.directory=*", ...args], {
    encoding: "utf8",
    env: { ...process.env, GIT_TERMINAL_PROMPT: "0", LC_ALL: "C" },
  });
  if (error) throw new Error(`git cannot be run (${error.message}). Install it in this job's image.`);
  return { isOk: status === 0, status, output: stdout.trim(), complaint: stderr.trim() };
}

const has = (commit: string) => git("cat-file", "-e", `${commit}^{commit}`).isOk;

function isAncestor(older: string, newer: string): boolean {
  const { isOk, status, complaint } = git("merge-base", "--is-ancestor", older, newer);
  if (!isOk && status !== 1) throw new Error(complaint);
  return isOk;
}

/** A failed update counts too, because it may have changed the cluster. */
function deployedCommit(stack: string): string | undefined {
  const last = readHistory(stack).find(
    ({ kind, result }) => kind === "update" || (kind === "destroy" && result === "succeeded"),
  );
  if (last?.kind !== "update") return undefined;
  const commit = last.environment?.["git.head"] ?? "";
  if (/^[0-9a-f]{40,64}$/.test(commit)) return commit;
  warn("the stack's history does not name the commit of its last update");
  return undefined;
}

/** Fetches what the checkout lacks to compare its commit with the deployed one. Returns whether that commit was found. */
function fetchHistory(deployed: string): boolean {
  const isShallow = git("rev-parse", "--is-shallow-repository").output === "true";
  if (has(deployed) && (!isShallow || isAncestor(deployed, "HEAD") || isAncestor("HEAD", deployed))) return true;
  const fetch = (...args: string[]) => git("fetch", "--quiet", "--no-tags", "--no-recurse-submodules", ...args);
  const branches = fetch(...(isShallow ? ["--unshallow"] : []), "origin", "+refs/heads/*:refs/remotes/origin/*");
  if (isShallow && !branches.isOk) {
    throw new Error(
      `the checkout is shallow, and its history cannot be fetched: ${branches.complaint}\n` +
        "Check out the whole history of all branches in this job, or let it fetch from the remote `origin`.",
    );
  }
  if (has(deployed)) return true;
  // Its branch may have been deleted.
  const { isOk, complaint } = fetch("origin", deployed);
  if (!isOk) warn(`the last update's commit ${deployed} is not in the checkout, and cannot be fetched: ${complaint}`);
  return isOk;
}

const warn = (reason: string) => printError(`warning: This run is not checked for being outdated, because ${reason}`);

function main(stack: string): number {
  const deployed = deployedCommit(stack);
  if (deployed === undefined) return 0;
  const { isOk, output: head, complaint } = git("rev-parse", "--verify", "HEAD");
  if (complaint.includes("not a git repository")) {
    warn("its files are not a git checkout");
    return 0;
  }
  if (!isOk) throw new Error(complaint);
  if (head === deployed || !fetchHistory(deployed) || !isAncestor(head, deployed)) return 0;
  printError(
    `Nothing was deployed. This run is for commit ${head}, and the last update of stack ${stack} was for the later commit ${deployed}.\n` +
      "Deploying it would undo the changes in between. Repeat the newest run instead. To go back, use `git revert`, and push the result.",
  );
  return 1;
}

try {
  process.exitCode = main(process.argv[2] ?? "");
} catch (error) {
  printError(
    `Nothing was deployed, because this run could not be compared with the last update: ${(error as Error).message}`,
  );
  process.exitCode = 1;
}
