-- Carries over what releases before 0.7.0 have stored. This runs once, while the declaration still has the former settings.

-- Convert the snapshots that 0.5.0 and earlier releases left pending.
do $$
begin
  if to_regclass('debezium.snapshot_request') is null then
    return;
  end if;
  -- The slot's catalog_xmin passes a transaction only after Debezium has confirmed it.
  if exists (select from debezium.snapshot_request) or exists (
    select from debezium.signal, pg_replication_slots s join debezium.declaration d on s.slot_name = d.slot
     where type = 'execute-snapshot' and data ~* '"blocking"' and age(signal.xmin) between 0 and age(s.catalog_xmin)
  ) then
    perform debezium.note_gap('an upgrade restarted Debezium while a blocking snapshot was pending');
  end if;
  drop table debezium.snapshot_request;
  drop function if exists debezium.follow_snapshot;
end $$;
do $$
begin
  if to_regclass('pg_temp.former_added_table') is not null then
    insert into debezium.request (table_id) select id from pg_temp.former_added_table;
  end if;
end $$;

-- 0.5.0 did not record which names have had a topic, and 0.6.0 recorded only the names.
insert into debezium.known_table (name) select name from debezium.declared_table where not exists (select from debezium.known_table);
update debezium.known_table k set (id, columns, key) = (s.table_id, s.columns, s.key)
  from debezium.table_shape s
 where k.is_captured and k.name = s.name and s.table_id not in (select table_id from debezium.table_change where is_created);
update debezium.known_table set is_captured = false where id is null;
insert into debezium.known_partition select table_id, root from debezium.table_shape where root is not null;

select debezium.note_outdated(k.name, cause)
  from debezium.known_table k, lateral (
    select 'before 0.7.0, events had a column''s default in place of NULL'
     where exists (select from pg_attribute where attrelid = k.id and atthasdef and not attnotnull and attgenerated = '')
    union all
    select 'before 0.7.0, events had null in place of an unchanged large array or vector'
     where exists (
       select from debezium.table_identity t join pg_class c on c.oid = t.id
        where t.id = any (debezium.with_descendants(array[k.id])) and t.kind <> 'f' and t.loses_large_values
          and debezium.file_size(c.reltoastrelid) > 0
     )
    union all
    select 'before 0.7.0, events could have shifted values after a generated column' where debezium.can_shift(k.id)
  ) wrong (cause)
 where k.is_captured and exists (select from debezium.heartbeat) and debezium.may_have_rows(k.id);

drop function if exists debezium.note_changed_tables, debezium.note_tables, debezium.hide_new_partitions, debezium.hide_partitions,
  debezium.identify_rows_of_new_tables, debezium.identify_rows, debezium.publish_returned_schemas, debezium.check_names,
  debezium.problems_of_names(), debezium.problems_of_names(oid[]);
drop view if exists debezium.row_identity, debezium.captured_table;
