-- Moves the new slot to where the former connector stopped, and requests the tables that it did not capture. This happens once: from
-- then on the database has a heartbeat, and counts as one that Debezium has read.
do $$
declare
  others constant regclass[] := array(select id from debezium.declared_table where id::oid <> all ({{tables}}));
  reached constant pg_lsn := (select confirmed_flush_lsn from pg_replication_slots where slot_name = {{formerSlot}});
begin
  if exists (select from debezium.heartbeat) then
    return;
  end if;
  perform pg_replication_slot_advance(slot_name, reached) from pg_replication_slots where slot_name = {{slot}} and confirmed_flush_lsn < reached;
  update debezium.reader set prefix = {{prefix}};
  insert into debezium.heartbeat default values;
  if others <> '{}' then
    call debezium.send_tables(variadic others);
  end if;
end $$;
