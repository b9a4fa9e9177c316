/**
 * `stack.sh drift`: compares the cluster with the stack's state, as `npm run status` does. It does not run the program,
 * because the checkout may have commits that nobody has approved for this stack yet.
 */
import { openClusterApi } from "../../components/kubernetes/client/api.ts";
import { shellWord } from "../../components/settings/shell-word.ts";
import { driftLines, findDrift } from "../launcher/drift/drift.ts";
import type { ExportedState } from "../launcher/drift/exported-state.ts";
import { print, printError } from "../launcher/terminal/print.ts";
import { read, readHistory, type Operation } from "./pulumi-stack.ts";

/** On GitHub, this job cannot wait for updates: in their concurrency group, it would cancel an update that is queued. */
const overlapsThisJob = ({ result, endTime = "" }: Operation): boolean =>
  result === "in-progress" || Date.parse(endTime) > performance.timeOrigin;

function advice(stack: string, history: readonly Operation[]): string {
  const last = history.find(({ kind }) => kind === "update")?.environment;
  const commit = last?.["git.head"];
  return [
    "The cluster was changed outside Pulumi. Repair it from the commit of the last update, because later ones may await approval:",
    commit
      ? `  git checkout ${shellWord(commit)}`
      : "  Check out that commit first. The stack's history does not name it.",
    ...(last?.["git.dirty"] === "true"
      ? ["  That update had uncommitted changes, so read the preview with care."]
      : []),
    `  npm ci && PULUMI_K8S_ENABLE_PATCH_FORCE=true pulumi up --refresh --run-program --stack ${shellWord(stack)}`,
  ].join("\n");
}

async function main(stack: string): Promise<number> {
  const state = read(stack, "export", "--show-secrets") as ExportedState;
  const provider = state.deployment.resources?.find(({ type }) => type === "pulumi:providers:kubernetes");
  if (provider === undefined) {
    print(`Stack ${stack} has not been deployed, so there is nothing to compare.`);
    return 0;
  }
  // The state's path of the kubeconfig is that of another runner, so only its context is used.
  const api = openClusterApi({ context: String(provider.inputs?.["context"]) });
  await api.checkAccess();
  const lines = driftLines(await findDrift(api, { state, withSecrets: () => Promise.resolve(state) }));
  if (lines.length === 0) {
    print("The cluster is as the stack's last update left it.");
    return 0;
  }
  print(lines.join("\n"));
  const history = readHistory(stack);
  if (history[0]?.kind === "update" && overlapsThisJob(history[0])) {
    print(
      "An update ran during this check and may have caused these differences. The next check will report those that remain.",
    );
    return 0;
  }
  print(advice(stack, history));
  return 1;
}

process.exitCode = await main(process.argv[2] ?? "").catch((error: Error) => {
  printError(
    `The check for drift did not finish: ${error.message}\ndocs/ci.md lists the variables and rights that it needs.`,
  );
  return 1;
});
