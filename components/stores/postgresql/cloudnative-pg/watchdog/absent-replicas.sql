-- PostgreSQL sends Debezium only WAL that all slots in synchronized_standby_slots have passed, and CloudNativePG lists every
-- replica's slot there, also while the replica is away. This advances such a slot to the position that the synchronous replicas have
-- flushed. An event then has the guarantee of an acknowledged commit: the operator's quorum check promotes no server that lacks it.
-- Without synchronous replicas there is no such check, and events go on waiting.
--
-- A copy of the slot, _kept_* for _cnpg_*, retains what the replica needs to catch up, up to max_slot_wal_keep_size.
--
-- No exception may be caught here: PostgreSQL releases a slot that a function has acquired only if the error ends the statement.
do $$
declare
  listed constant text[] := regexp_split_to_array(current_setting('synchronized_standby_slots'), '\s*,\s*');
  quorum constant integer := substring(current_setting('synchronous_standby_names') from '^ANY (\d+) ');
  streaming text[];
  durable pg_lsn;
  slot record;
  kept text;
begin
  -- The watchdogs take turns. The key is "watchdog" in ASCII.
  perform pg_advisory_xact_lock(0x7761746368646f67);

  select coalesce(array_agg(s.slot_name), '{}'), (array_agg(r.flush_lsn order by r.flush_lsn desc))[quorum] into streaming, durable
    from pg_replication_slots s join pg_stat_replication r on r.pid = s.active_pid
   where s.slot_name = any (listed) and r.state = 'streaming' and r.flush_lsn is not null;

  for slot in select slot_name, '_cnpg_' || substr(slot_name, 7) as original from pg_replication_slots where slot_name ^@ '_kept_' loop
    continue when slot.original = any (listed) and slot.original <> all (streaming);
    perform pg_drop_replication_slot(slot.slot_name);
    raise notice 'the replica of slot % streams again, or was removed', slot.original;
  end loop;

  if durable is null then
    return;
  end if;
  -- CloudNativePG 1.31 drops the slot of a replica that it has fenced as diverged, but still lists it. PostgreSQL would wait for ever.
  perform pg_create_physical_replication_slot(missing, true)
     from unnest(listed) missing where missing ^@ '_cnpg_' and missing not in (select slot_name from pg_replication_slots);
  for slot in select * from pg_replication_slots where slot_name = any (listed) and not active loop
    kept := '_kept_' || substr(slot.slot_name, 7);
    if slot.restart_lsn is not null and not exists (select from pg_replication_slots where slot_name = kept) then
      perform pg_copy_physical_replication_slot(slot.slot_name, kept);
      raise notice 'the replica of slot % is away: change events go on without it', slot.slot_name;
    end if;
    -- A slot that was never used, like a former primary's, or that was invalidated cannot be advanced. And a slot that advances is
    -- never invalidated, so its xmin would hold back vacuum for ever. The new slot may begin after the durable position, but
    -- the slots of the streaming replicas still hold events back.
    if slot.restart_lsn is null or slot.xmin is not null or slot.catalog_xmin is not null then
      perform pg_drop_replication_slot(slot.slot_name);
      perform pg_create_physical_replication_slot(slot.slot_name, true);
    elsif slot.restart_lsn < durable then
      perform pg_replication_slot_advance(slot.slot_name, durable);
    end if;
  end loop;
end $$;

select exists (select from pg_replication_slots where slot_name ^@ '_kept_');
