/**
 * Lets the layer's connector go on where a hand-made one stops. It cannot read the former slot, because PostgreSQL looks a publication up as
 * of the time of each change. So the new publication and slot come first, and the former connector must get past them before anything changes.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { ClusterApi } from "../../kubernetes/client/api.ts";
import type { Place } from "../../kubernetes/client/exec.ts";
import { until } from "../../kubernetes/client/until.ts";
import { log, Refusal } from "../../contract/messages.ts";
import { captureNames } from "../../contract/names.ts";
import { fill } from "../../kubernetes/objects/config-files.ts";
import { askWorker, positionIn, type ConnectorConfig } from "./connectors.ts";
import type { FormerCapture } from "./facts.ts";
import { inDatabase, sqlText } from "./former-capture.ts";

/** By default, Kafka Connect stores a position once a minute. */
const patience = { timeoutMs: 5 * 60_000, pollMs: 2000 };

const { publication, slot } = captureNames;
const ofSlot = (name: string) => `from pg_replication_slots where slot_name = ${sqlText(name)}`;
const dropSlot = `select from (select pg_drop_replication_slot(slot_name) ${ofSlot(slot)}) dropped`;
const slotsOf = (former: FormerCapture) => ({ slot: sqlText(slot), formerSlot: sqlText(former.slot) });

/** An SQL file of handover/, filled with these literals and with the tables that the former connector captured. */
function program(file: string, { kept }: FormerCapture, literals: Readonly<Record<string, string>>): string {
  const tables = `'{${kept.map(({ id }) => id).join()}}'::oid[]`;
  return fill(readFileSync(join(import.meta.dirname, "handover", file), "utf8"), { ...literals, tables });
}

/**
 * Creates the new publication and slot, and waits until Kafka has every earlier change from the former connector.
 * @param accept the command by which the user accepts a new snapshot
 * @throws Refusal if it does not get that far
 */
export async function beginHandover(
  api: ClusterApi,
  former: FormerCapture,
  accept: string,
  waiting = patience,
): Promise<void> {
  const { connector, worker, primary } = former;
  if (primary === undefined) return;
  const sql = async (purpose: string, ...statements: readonly string[]) =>
    (
      await api.execute(primary, {
        purpose,
        argv: inDatabase("set statement_timeout = '4min'", ...statements),
        timeoutMs: patience.timeoutMs,
      })
    ).trim();
  const offsets = askWorker(`/${encodeURIComponent(connector)}/offsets`, "--fail");
  await log.info(`waiting until the connector ${connector} has reached the new replication slot`);
  try {
    const create = `select lsn - '0/0' from pg_create_logical_replication_slot('${slot}', 'pgoutput', false, false, true)`;
    const publish = program("create-publication.sql", former, { publication: sqlText(publication) });
    const start = Number(await sql("create the new replication slot", dropSlot, publish, create));
    // In an idle database the connector never gets a later change.
    const last = await sql("find its last captured change", program("last-change.sql", former, slotsOf(former)));
    const behind = async () => {
      const position = positionIn(await api.execute(worker, { purpose: "name its position", argv: offsets })) ?? 0;
      return last === "" || position === Number(last) || position >= start ? undefined : "it is stopped, or far behind";
    };
    const reason = await until(behind, waiting);
    if (reason !== undefined) throw new Error(reason);
  } catch (error) {
    await sql("drop the new replication slot", dropSlot);
    throw new Refusal(
      `The new connector cannot go on from the position of ${connector}: ${(error as Error).message}. No server was changed. Let it ` +
        `catch up, and update again. Or accept that all rows are sent again, and that deletes meanwhile are lost: ${accept}`,
    );
  }
}

export interface NewConnector {
  readonly name: string;
  readonly config: ConnectorConfig;
  readonly worker: Place;
  readonly primary: Place;
}

/** Registers the new connector as stopped, with the former one's position in place of a snapshot. Its init Job then starts it. */
export async function endHandover(
  api: ClusterApi,
  former: FormerCapture,
  { name, config, worker, primary }: NewConnector,
): Promise<void> {
  const takePosition = program("take-position.sql", former, { ...slotsOf(former), prefix: sqlText(former.prefix) });
  // Debezium takes the change at its position for one that it has sent, and no record begins one byte earlier.
  const argv = inDatabase(takePosition, `select confirmed_flush_lsn - '0/1' ${ofSlot(slot)}`);
  const lsn = Number(await api.execute(primary, { purpose: "take the former connector's position", argv }));
  const ask = (path: string, method = "GET", body?: object) => {
    const data = body ? ["--header", "Content-Type: application/json", "--data", JSON.stringify(body)] : [];
    return api.execute(worker, {
      purpose: "give the connector its position",
      argv: askWorker(path, "--request", method, ...data),
    });
  };
  // A worker that has just started refuses requests for a moment.
  const refusal = await until(async () => {
    const answer = await ask(`/${name}/offsets`);
    if (positionIn(answer) !== undefined) return undefined;
    return answer.includes('"offsets"')
      ? ask(`/${name}/offsets`, "PATCH", { offsets: [{ partition: { server: former.prefix }, offset: { lsn } }] })
      : ask("", "POST", { name, config, initial_state: "STOPPED" });
  }, patience);
  if (refusal !== undefined)
    throw new Refusal(`The new connector did not get its position: ${refusal}\nCorrect that, and update again`);
}
