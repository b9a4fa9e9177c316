-- Debezium caches each table's columns and each type. In the cases below, the cache no longer fits the changes that it reads, and events
-- would have wrong values without any error.

-- Debezium assigns a change's values to columns by position, and changes lack generated columns. When it has read such a table's
-- columns from the catalog, each value after a generated column lands in the wrong column, until PostgreSQL describes the table again.
create or replace function debezium.can_shift(table_id oid) returns boolean
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
    select min(attnum) filter (where attgenerated <> '') < max(attnum) filter (where attgenerated = '')
      from pg_attribute where attrelid = table_id and not attisdropped
  ) is true;
end $$;

-- A blocking snapshot reads the columns of all tables from the catalog. This function runs after the snapshot's signal, in the same
-- transaction. It alters the publication, which makes PostgreSQL describe each table again before the table's next change.
create or replace function debezium.describe_tables_again() returns void
  language plpgsql set search_path = pg_catalog, pg_temp set event_triggers = off as $$
begin
  if not exists (select from debezium.declared_table where id in (select attrelid from pg_attribute where attgenerated <> '')) then
    return;
  end if;
  -- Another thread pauses the stream shortly after the signal, and any description that Debezium reads before the pause is lost. To delay
  -- Debezium, this loop first sends ten descriptions of the layer's own tables, each of which costs Debezium several queries.
  for round in 1..5 loop
    execute format('alter publication %I set (publish_via_partition_root)', (select publication from debezium.declaration));
    update debezium.heartbeat set at = at;
    update debezium.reader set active_at = active_at;
  end loop;
end $$;

-- The enums that the running Debezium may have cached, as the heartbeat first saw them.
create table if not exists debezium.cached_enum (schema oid, name text, id oid not null, labels text[] not null, primary key (schema, name));

-- Restarts Debezium's task if it would misread a captured table, and raises a notice for the rows that it may have misread so far.
--   * If an enum is recreated, as drizzle-kit does to remove a label, Debezium keeps the former OID. Arrays of the enum arrive as null.
--   * When version 3.8 meets a label that it does not know, it reads the table's columns from the catalog.
create or replace function debezium.check_cached_enums(is_new_session boolean) returns void
  language plpgsql set search_path = pg_catalog, pg_temp set jit = off as $$
declare
  misread regclass[];
begin
  delete from debezium.cached_enum where is_new_session;
  with present as (
    select typnamespace as schema, typname::text collate "default" as name, t.oid as id, typarray, labels
      from (select enumtypid, array_agg(enumlabel::text collate "default") as labels from pg_enum group by enumtypid) e
      join pg_type t on t.oid = enumtypid
  ),
  noted as (insert into debezium.cached_enum select schema, name, id, labels from present on conflict do nothing),
  changed as materialized (
    select p.id, p.typarray, p.id <> c.id as is_remade, not p.labels <@ c.labels as has_new_label
      from present p join debezium.cached_enum c using (schema, name)
  )
  select array_agg(table_id) into misread from (
    select table_id from debezium.columns_of_types(array(select typarray from changed where is_remade))
    union
    select table_id from debezium.columns_of_types(array(select id from changed where has_new_label))
     where debezium.known_version() >= '{3,7}' and debezium.can_shift(table_id)
  ) used where exists (select from debezium.declared_table t where t.id = table_id);

  -- A restart during a blocking snapshot can skip changes, so the restart is left to a later heartbeat.
  if misread is null or (select is_blocking from debezium.reader) then
    return;
  end if;
  perform debezium.restart_task();
  perform debezium.note_outdated(name, 'Debezium may have misread rows after an enum changed')
     from debezium.declared_table where case when id = any (misread) then debezium.may_have_rows(id) end;
  -- A shifted value can land in a column that is not excluded.
  perform debezium.note_exposure(name, debezium.has_pages(k.id))
     from debezium.known_table k join debezium.excluded_value on table_id = k.id where k.id = any (misread) and debezium.can_shift(k.id);
  delete from debezium.cached_enum;
  update debezium.reader set active_at = now();
end $$;
