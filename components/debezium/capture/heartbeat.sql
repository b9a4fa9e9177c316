-- The heartbeat: cdc_user calls it every five seconds while it reads the slot, and the change that it makes goes the way
-- of every other. It also replaces a slot that Debezium created itself because the former one was dropped.

-- Creates the slot, in place of another. It is created here because Debezium 3.0.0 cannot create a failover slot. If
-- Debezium has run before, the new slot has missed changes.
create or replace function debezium.create_slot() returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  slot constant name := (select d.slot from debezium.declaration d);
begin
  perform pg_terminate_backend(active_pid, 10000) from pg_replication_slots
    where slot_name = slot and active_pid is not null;
  perform pg_drop_replication_slot(slot_name) from pg_replication_slots where slot_name = slot;
  perform pg_create_logical_replication_slot(slot, 'pgoutput', false, false, true);
  if exists (select from debezium.heartbeat) then
    perform debezium.note_gap('the replication slot was lost and was created again');
  end if;
end $$;

-- An error in the heartbeat would stop capture. `status` reads the journal too, and fails with the same error if it lasts.
create or replace function debezium.try_to_read_journal() returns void
  language plpgsql set search_path = pg_catalog, pg_temp set lock_timeout = '200ms' as $$
begin
  perform debezium.read_journal();
exception when others then
  raise log 'change data capture could not evaluate the latest DDL statements, and tries again with its next heartbeat: %', sqlerrm;
end $$;

create or replace function debezium.beat() returns void
  language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
begin
  -- A new slot waits for all transactions that run: with a long one, the next heartbeat tries again.
  if exists (select from pg_replication_slots s join debezium.declaration d on s.slot_name = d.slot where not s.failover)
     and not exists (
       select from pg_stat_activity where backend_xid is not null and xact_start < now() - interval '5 seconds'
     )
  then
    perform debezium.create_slot();
  end if;
  perform debezium.try_to_read_journal();
  -- A database without a heartbeat is new to Debezium.
  update debezium.reader set session = null, prefix = '', former_prefixes = '{}' where not exists (select from debezium.heartbeat);
  perform debezium.note_position();
  insert into debezium.heartbeat (id) values (1) on conflict (id) do update set at = now();
end $$;
grant execute on function debezium.beat to :"cdc_user";
