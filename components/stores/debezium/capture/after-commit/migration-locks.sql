-- Debezium sends no other events while a snapshot waits for a lock, so a snapshot gives up on a table that a migration has locked. That
-- does not count as a failure: see follow.sql. The connector's property driver.autosave keeps its connection usable after the error.

-- The tables that a query could not read now, because of a lock on them, their indexes or their partitions. Locks that are awaited count too.
create or replace function debezium.locked_tables() returns setof oid
  language sql set search_path = pg_catalog, pg_temp set jit = off as $$
  with recursive locked (id) as (
    select coalesce((select indrelid from pg_index where indexrelid = relation), relation) from pg_locks
     -- A transaction that waits for a row has a lock of the same mode, which stops no reader.
     where locktype = 'relation' and mode = 'AccessExclusiveLock' and pid is distinct from pg_backend_pid()
       and database = (select oid from pg_database where datname = current_database())
    union select inhparent from pg_inherits join locked on inhrelid = id
  )
  table locked
$$;

-- Marks the locked tables of the running snapshot, and returns their number.
create or replace function debezium.note_locks() returns bigint
  language sql set search_path = pg_catalog, pg_temp as $$
  with noted as (update debezium.request set was_interrupted = true where ticket > 0 and table_id in (select debezium.locked_tables()) returning id)
  select count(*) from noted
$$;

-- A query takes its lock before it can call a function, so the watermark before each chunk sets the timeout. Debezium can hold one table
-- while it tries the next ones. All those waits together are shorter than deadlock_timeout, so that no migration fails with a deadlock.
create or replace function debezium.limit_lock_waits() returns trigger
  language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
declare
  locked bigint;
begin
  reset lock_timeout;
  perform setval('debezium.unsent_chunk', 0) where new.type = 'snapshot-window-open';
  -- The watermark after the chunk looks too, because a migration may have begun since the first one, and may end before the next heartbeat.
  locked := debezium.note_locks();
  perform set_config('lock_timeout', (500 / greatest(locked, 1) + 1)::text, false) where new.type = 'snapshot-window-open';
  return new;
end $$;

create or replace trigger limit_lock_waits before insert on debezium.signal for each row
  when (new.type::text ^@ 'snapshot-window-') execute function debezium.limit_lock_waits();
