/** The steps that delete data or let applications in. */
import { registration } from "../../../components/stores/debezium/endpoint.ts";
import { print } from "../terminal/print.ts";
import { resetDebezium } from "./debezium.ts";
import { dumpFolder, dumpOf, load, readDump, type Dump } from "./dump.ts";
import type { Layer } from "./layer.ts";
import { isClosed, letIn, lockOut, requireLockout, requireSlots, setMark } from "./lockout.ts";
import {
  claims,
  hasOldVolumes,
  isOnOperator,
  phaseOf,
  remember,
  requirePhase,
  servingCluster,
  settled,
  uidsOf,
} from "./phase.ts";
import { differences, requireOpen, Server } from "./server.ts";
import { requireCheck, requireProof } from "./trial.ts";

export async function lock(layer: Layer): Promise<void> {
  const { name } = await requirePhase(layer, settled);
  if (name === "canceled") await remember(layer, { move: undefined });
  await lockOut(new Server(layer));
}

export async function unlock(layer: Layer): Promise<void> {
  const serving = await servingCluster(layer);
  const active = serving && ((await layer.setting("postgresql.active")) ?? serving);
  if (serving !== undefined && active !== serving) {
    throw new Error(
      `Nothing was changed, because the next update would move the applications from ${serving} to ${String(active)}, without the ` +
        `writes until then. To stay on ${serving}, run ${layer.hint("switch", serving)}.`,
    );
  }
  const server = new Server(layer);
  const { name, move } = await requirePhase(layer, [...settled, "restored"]);
  if (name === "canceled") await remember(layer, { move: undefined });
  if (name === "restored") {
    requireSlots(move.slots, await server.state());
    const finished = (await hasOldVolumes(layer, move)) ? { ...move, isFinished: true } : undefined;
    await remember(layer, { move: finished, check: undefined });
  }
  await letIn(server);
}

/** @throws Error unless the dump has exactly the data that the servers have now */
async function requireCurrent(layer: Layer, dump: Dump): Promise<void> {
  const server = new Server(layer);
  const stale = (reason: string) =>
    new Error(
      `Nothing was changed, because the dump of ${dump.origin} is not current: ${reason}. Rename ${dumpFolder()}, and start again with ${layer.hint("lock")}.`,
    );
  const state = await server.state();
  if (requireLockout(layer, state) !== dump.mark) throw stale("it was not made during this lockout");
  print("Comparing the dump with the database.");
  const changed = differences(dump.content, await server.content(requireOpen(state, state.movedDatabases)));
  if (changed !== "") throw stale(`the data differs in ${changed}`);
}

async function destroyServers(layer: Layer, ...options: readonly string[]): Promise<void> {
  // Pulumi 3.280 can corrupt its state if it must find the other targets as dependents of the first one.
  const targets = [
    "**::nx-postgresql-implementation",
    "**:Postgresql::*",
    "**:OwnershipMark::*",
    "**:TlsInForce::*",
    "**Job::nx-postgresql-logins",
  ];
  const protect = await layer.setting("cluster.protect");
  await layer.configure("cluster.protect", "false");
  try {
    await layer.pulumi(
      "destroy",
      "--run-program",
      "--target-dependents",
      ...targets.flatMap((target) => ["--target", target]),
      ...options,
    );
  } finally {
    await layer.configure("cluster.protect", protect);
  }
}

/** The way back from CloudNativePG. The old volumes still have the data, so a lost or damaged dump must not block it. */
async function removeUnused(layer: Layer, discardsData: boolean): Promise<void> {
  const { name, move } = await phaseOf(layer, { asksServer: false });
  if (!discardsData || name !== "deployed" || !(await hasOldVolumes(layer, move))) {
    throw new Error(
      "Nothing was changed, because PostgreSQL runs on CloudNativePG, which would delete its volumes with its servers.",
    );
  }
  await destroyServers(layer, "--preview-only");
  await layer.confirm("This deletes the servers of CloudNativePG WITH THEIR DATA. The old volumes are kept.");
  await resetDebezium(layer);
  await destroyServers(layer, "--yes", "--skip-preview");
  print(`The new servers are removed. Restore your stack file, update, and run ${layer.hint("unlock")}.`);
}

/** The databases that the dump lacks. @throws Error unless the servers are locked, and have passed the check */
async function requireRemovable(layer: Layer, dump: Dump): Promise<string[]> {
  const server = new Server(layer);
  const state = await server.state();
  requireLockout(layer, state);
  await requireCheck(layer);
  return server.otherDatabases(state, dump.databases);
}

const warningOf = (leftOut: readonly string[] = []) =>
  leftOut.length === 0
    ? ""
    : `\nTHE DUMP LACKS THESE DATABASES, so continue only if you have dumped them or do not need them: ${JSON.stringify(leftOut)}.`;

/** @param discardsData whether the dump is to replace other data, as on the way back */
export async function remove(layer: Layer, discardsData: boolean): Promise<void> {
  if (await isOnOperator(layer)) return removeUnused(layer, discardsData);
  const { name, move } = discardsData
    ? await phaseOf(layer, { asksServer: false })
    : await requirePhase(layer, [...settled, "removed"]);
  // An interrupted removal has made the comparison, and has left no server to repeat it with.
  const isResumed = name === "removed" && !discardsData;
  const isCompared = !isResumed && !discardsData;
  const dump = isResumed ? await dumpOf(move) : await readDump();
  const earlier = name === "removed" ? move.leftOut : undefined;
  const leftOut = isCompared ? await requireRemovable(layer, dump) : (earlier ?? []);

  await destroyServers(layer, "--preview-only");
  await layer.confirm(
    `This removes the resources above. Continue only if Pulumi retains every volume claim among them.${warningOf(leftOut)}` +
      (discardsData
        ? `\nThe dump of ${dump.origin} will replace the data of these servers, so ALL OTHER WRITES WILL BE LOST.`
        : ""),
  );
  if (isCompared) await requireCurrent(layer, dump);
  await resetDebezium(layer);
  const { id, origin, slots } = dump;
  await remember(layer, { move: { dump: id, origin, slots, leftOut, claims: await uidsOf(layer, claims) } });
  await destroyServers(layer, "--yes", "--skip-preview");
  print("The servers are removed. Their volumes are kept.");
}

export async function deleteVolumes(layer: Layer): Promise<void> {
  const existing = await uidsOf(layer, claims);
  if (existing.length === 0) return print("The old volumes have been deleted already.");
  const { name, move } = await requirePhase(layer, ["removed", "finished"]);
  if (!existing.every((uid) => move.claims.includes(uid)))
    throw new Error(`Nothing was changed, because ${layer.hint("remove")} has not compared these volumes with a dump.`);
  if (name === "removed") {
    if ((await layer.setting("postgresql.implementation")) === "cloudnative-pg")
      throw new Error(
        "Nothing was changed. A move to CloudNativePG keeps the old volumes until the applications use the new servers.",
      );
    await requireProof(layer, await dumpOf(move));
  }
  const kept = name === "removed" ? ` Then ${dumpFolder()} is the only copy, so first copy it to a safe place.` : "";
  await layer.confirm(`This deletes the data of the old servers.${kept}${warningOf(move.leftOut)}`);
  // The trial and the answer can take hours, in which an update may have brought the old servers back.
  await requirePhase(layer, [name]);
  await layer.kubectl(["delete", ...claims, "--ignore-not-found"]);
  if (name === "finished") await remember(layer, { move: undefined });
  print("The old volumes are deleted.");
}

export async function restore(layer: Layer): Promise<void> {
  const { name, move } = await requirePhase(layer, ["deployed", "restoring", "restored"]);
  if (name === "restored") return print("The restore is complete.");
  const [dump, server] = [await dumpOf(move), new Server(layer)];
  const [state, { databases }] = [await server.state(), dump];
  // What a failed restore has left can be replaced, unless an application could write to it since.
  if (name === "deployed" || !isClosed(state)) {
    const found = differences([], await server.content(databases.filter((each) => state.databases.includes(each))));
    if (found !== "") {
      throw new Error(
        `Nothing was changed, because the restore would delete data: ${found}. If nobody needs that data, ` +
          "drop its database and repeat this command.",
      );
    }
  }
  // An update without --exclude has prepared the empty database. The next update runs the Jobs that it misses.
  if (await resetDebezium(layer)) {
    const jobs = ["init", "cdc-init", "search-init", "logins", "generations", "reconcile"].map(
      (job) => `job/nx-postgresql-${job}`,
    );
    await layer.kubectl(["delete", ...jobs, "--ignore-not-found"]);
    await layer.kubectl(["delete", "job/nx-debezium-init", "--ignore-not-found"], {}, registration.namespace);
  }
  await load(server, dumpFolder(), databases, setMark, { mark: `restoring ${dump.id}` });
  print("Comparing the restored data with the checksums of the old servers.");
  const changed = differences(dump.content, await server.content(databases));
  // The old volumes may be gone, and some differences return with every restore, so a person must be able to accept them.
  if (changed !== "") {
    throw new Error(
      `The restored data differs in ${changed}. The applications stay locked out, and you can cancel the move. If you find the difference ` +
        "harmless, as when a materialized view has advanced a sequence, accept it as postgres with " +
        `\`comment on role nx_locked_out is 'restored ${dump.id}'\`, and continue.`,
    );
  }
  await server.sql(setMark, { mark: `restored ${dump.id}` });
  print("The restore is complete.");
}
