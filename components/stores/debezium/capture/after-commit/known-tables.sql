-- Compares an entry of the journal with what was known of its table. The difference becomes a snapshot request, a gap or a notice.

-- Has a row for every table name that has ever had a topic.
create table if not exists debezium.known_table (
  name text primary key,
  is_captured boolean not null default true,
  left_rows boolean not null default true, -- For a name that is no longer captured: consumers may still hold rows of its last table.
  id regclass unique, -- This and the shape are null unless the name is captured.
  columns text[],
  key text[],
  -- The table was a partition, and has not been sent since. Nobody can have a complete copy of it, so it gets notices instead of gaps.
  is_detached boolean not null default false,
  key_types regtype[] -- This belongs to the shape too. Releases before 0.8.0 did not record it.
);
create table if not exists debezium.known_partition (id regclass primary key, root regclass not null);

-- The tables of one transaction share a gap, if they have the same cause.
create or replace function debezium.note_table_gap(name text, cause text, began timestamptz) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  update debezium.lost_slot gap set tables = array_remove(tables, name) || name where (gap.noticed, gap.cause) = (began, note_table_gap.cause);
  if not found then
    insert into debezium.lost_slot (noticed, cause, tables) values (began, cause, array[name]);
  end if;
end $$;

-- Nobody can repair the copy of a table that is gone. So its gaps and its notice end, and a table that takes the name gets a new gap.
create or replace function debezium.note_departure(known debezium.known_table, change debezium.table_change) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  -- Deletes that Debezium has not read yet lose their keys when the table loses its name.
  had_rows constant boolean := change.has_rows or change.has_pages is true and not known.is_detached
                               or exists (select from debezium.notice where name = known.name and has_removed_rows)
                               or exists (select from debezium.lost_slot where known.name = any (tables));
begin
  -- A table that has kept its name and its place was removed from the settings, and that update restarts the task anyway.
  perform debezium.note_former_name(known.id, known.name, case when had_rows is not false then known.columns end)
    where known.name <> array_to_string(debezium.address_of(known.id), '.') or pg_partition_root(known.id) <> known.id;
  update debezium.known_table
     set is_captured = false, id = null, columns = null, key = null, key_types = null,
         left_rows = had_rows or exists (select from debezium.lost_slot where tables is null)
   where name = known.name;
  delete from debezium.notice where name = known.name;
  delete from debezium.request where table_id = known.id and (is_held or is_repair);
  delete from debezium.lost_slot where tables = array[known.name];
  update debezium.lost_slot set tables = array_remove(tables, known.name) where known.name = any (tables);
end $$;

-- Debezium takes a snapshot by itself only at its first start. A table can join later, when it is added to the settings, renamed, moved,
-- detached or made logged. Its existing rows have then not been sent to Kafka. If its topic had events before, consumers may also hold rows
-- that no longer exist.
create or replace function debezium.note_arrival(change debezium.table_change, is_detached boolean) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  lacks_events constant boolean := change.has_rows and not change.is_created;
  former debezium.known_table;
begin
  select * into former from debezium.known_table where name = change.name;
  if is_detached then
    -- A detached partition is usually archived and dropped, and nobody keeps a copy of it. So it gets only a notice.
    perform debezium.note_outdated(change.name, 'its changes were in another topic while it was a partition', true) where former.left_rows;
  elsif former.is_captured or former.left_rows or former.name is not null and lacks_events then
    perform debezium.note_table_gap(change.name, case when change.is_created then 'a table that had rows was created again under its name'
                                                      else 'a table was captured again, or took the name of a captured one' end, change.began);
  end if;
  if lacks_events then
    insert into debezium.request (table_id) values (change.table_id);
  end if;
  insert into debezium.known_table (name, id, columns, key, key_types, is_detached)
  values (change.name, change.table_id, change.columns, change.key, change.key_types, is_detached)
  on conflict (name) do update
    set (is_captured, id, columns, key, key_types, is_detached)
      = (true, excluded.id, excluded.columns, excluded.key, excluded.key_types, excluded.is_detached);
end $$;

-- A partition takes its rows along when it is attached, detached or dropped, and no event says so.
create or replace function debezium.note_root(change debezium.table_change) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  former_root constant oid := (select root from debezium.known_partition where id = change.table_id);
begin
  if change.root is distinct from former_root then
    delete from debezium.known_partition where id = change.table_id;
    insert into debezium.known_partition select change.table_id, change.root where change.root is not null;
    perform debezium.note_outdated(name, 'a partition with rows was removed', true) from debezium.known_table
      where id = former_root and change.has_rows;
    perform debezium.note_outdated(name, 'a partition with rows was attached') from debezium.known_table
      where id = change.root and change.has_rows;
  end if;
end $$;

-- The table has kept its name, but has other columns or another key.
create or replace function debezium.note_columns(known debezium.known_table, change debezium.table_change) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  -- If a type is dropped before Debezium has looked it up, its column is missing from the message keys of the earlier changes.
  has_new_keys constant boolean := known.key <> change.key or known.key_types <@ change.key_types is false;
  -- No copy has these columns.
  excluded constant text[] := array(
    select entry from unnest(known.columns || change.columns) entry, substring(entry from '^(?:"[^"]*")+|^[^ ]+') quoted
     where debezium.is_excluded(known.id, (parse_ident(quoted))[1])
  );
begin
  update debezium.known_table set columns = change.columns, key = change.key, key_types = change.key_types where name = known.name;
  update debezium.request set was_interrupted = true where table_id = known.id;
  -- Deletes that Debezium has not read yet would get the new key, and would then remove nothing from a copy.
  if not change.has_rows and (change.has_pages and has_new_keys) is not true then
    return;
  elsif has_new_keys and known.is_detached then
    -- Retention jobs drop the indexes of a partition that they have detached, which must not raise an alert every month.
    perform debezium.note_outdated(known.name, 'its message keys changed', true) where change.has_rows;
  elsif has_new_keys then
    perform debezium.note_table_gap(known.name, 'the message keys of a table changed', change.began);
  elsif not known.columns <@ (change.columns || excluded) then
    perform debezium.note_outdated(known.name, 'a column was renamed, dropped or given another type');
  elsif not change.filled <@ (known.columns || excluded) then
    perform debezium.note_outdated(known.name, 'a column with a default was added');
  end if;
end $$;

create or replace function debezium.note_shape(change debezium.table_change) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  was_partition constant boolean := exists (select from debezium.known_partition where id = change.table_id);
  known debezium.known_table;
begin
  perform debezium.note_root(change);
  select * into known from debezium.known_table where id = change.table_id;
  if known.name is distinct from change.name then
    perform debezium.note_departure(known, change) where known.name is not null;
    -- The partitions of a detached table that is itself partitioned come later in the journal, so they still have their former root.
    perform debezium.note_arrival(change, was_partition or exists (
              select from debezium.known_partition
               where id = any (debezium.with_descendants(array[change.table_id])) and root <> change.table_id and not change.is_created
            ))
      where change.name is not null;
  elsif known.name is not null
    and (known.columns, known.key, known.key_types) is distinct from (change.columns, change.key, change.key_types) then
    perform debezium.note_columns(known, change);
  end if;
end $$;

create or replace function debezium.note_drop(change debezium.table_change) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  perform debezium.note_root(change);
  perform debezium.note_departure(known, change) from debezium.known_table known where id = change.table_id;
end $$;

create or replace function debezium.note_new_values(change debezium.table_change) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  root constant oid := (select p.root from debezium.known_partition p where id = change.table_id);
  known debezium.known_table;
begin
  for known in select * from debezium.known_table where id = coalesce(root, change.table_id) loop
    perform debezium.note_outdated(known.name, change.cause);
    perform debezium.note_table_gap(known.name, 'the message keys of a table changed', change.began)
      where exists (select from unnest(known.key) entry, unnest(change.changed_columns) name where entry ^@ (quote_ident(name) || ' '));
  end loop;
end $$;
