/** Stops the real connector at a chosen step of a snapshot, so that a test can decide what happens before the next step. */
import { eventually } from "../../support/eventually.ts";
import type { Capture } from "./capture.ts";

/** A condition for Debezium's queries, which waits while the gate is closed. */
export const gate = "test.gate()";

const createGate = `create schema if not exists test; grant usage on schema test to cdc_user;
  create or replace function ${gate} returns boolean language sql set lock_timeout = 0
    as 'select pg_advisory_xact_lock_shared(1) is not null'`;

/** Runs `start`, waits until Debezium has reached the gate, and lets it continue after `action`. */
export async function atGate(
  capture: Capture,
  start: () => Promise<unknown>,
  action: () => Promise<unknown>,
): Promise<void> {
  await capture.superuser.query(`${createGate}; select pg_advisory_lock(1)`);
  try {
    await start();
    const waiting = "select pid from pg_stat_activity where usename = 'cdc_user' and wait_event = 'advisory'";
    await eventually(async () => (await capture.column(waiting)).length > 0, { timeout: 120, interval: 0.1 });
    await action();
  } finally {
    await capture.superuser.query("select pg_advisory_unlock(1)");
  }
}

/** Debezium writes a watermark before and after each chunk of an incremental snapshot. These are their ordinal numbers. */
export const watermarks = { beforeFirstChunk: 1, afterFirstChunk: 2, beforeSecondChunk: 3 };

/** Like {@link atGate}, with the gate at a watermark of the incremental snapshot that `start` causes. */
export async function atWatermark(
  capture: Capture,
  watermark: number,
  start: () => Promise<unknown>,
  action: () => Promise<unknown>,
): Promise<void> {
  await capture.superuser.query(`${createGate}; create sequence test.watermarks;
    create function test.count_watermark() returns trigger language plpgsql security definer
      as 'begin if nextval(''test.watermarks'') = ${watermark} then perform ${gate}; end if; return new; end';
    create trigger gate before insert on debezium.signal for each row when (new.type ^@ 'snapshot-window')
      execute function test.count_watermark()`);
  // The trigger stays until the test has ended, because dropping it would lock the table that the running snapshot writes to.
  await atGate(capture, start, action);
}
