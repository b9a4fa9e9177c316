-- Evaluates the journal of DDL statements (shape.sql). Each entry is compared with what was known of its table, and the difference
-- becomes a snapshot request, a gap or a notice. The heartbeat does this, and so does everything that reports problems.

-- Has a row for every table name that has ever had a topic.
create table if not exists debezium.known_table (
  name text primary key,
  is_captured boolean not null default true,
  left_rows boolean not null default true, -- For a name that is no longer captured: consumers may still hold rows of its last table.
  id regclass unique, -- This and the shape are null unless the name is captured.
  columns text[],
  key text[],
  -- The table was a partition, and has not been sent since. Nobody can have a complete copy of it, so it gets notices instead of gaps.
  is_detached boolean not null default false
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
create or replace function debezium.note_departure(known debezium.known_table, has_rows boolean) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  update debezium.known_table
     set is_captured = false, id = null, columns = null, key = null,
         left_rows = has_rows or exists (select from debezium.notice where name = known.name and has_removed_rows)
                              or exists (select from debezium.lost_slot where coalesce(known.name = any (tables), true))
   where name = known.name;
  delete from debezium.notice where name = known.name;
  delete from debezium.request where table_id = known.id and is_held;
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
  insert into debezium.known_table (name, id, columns, key, is_detached) values (change.name, change.table_id, change.columns, change.key, is_detached)
  on conflict (name) do update
    set (is_captured, id, columns, key, is_detached) = (true, excluded.id, excluded.columns, excluded.key, excluded.is_detached);
end $$;

create or replace function debezium.note_change(change debezium.table_change) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  new_keys constant text := 'the message keys of a table changed';
  former_root constant oid := (select root from debezium.known_partition where id = change.table_id);
  known debezium.known_table;
begin
  if change.cause is not null then
    for known in select * from debezium.known_table where id = coalesce(former_root, change.table_id) loop
      perform debezium.note_outdated(known.name, change.cause);
      perform debezium.note_table_gap(known.name, new_keys, change.began)
        where exists (select from unnest(known.key) entry, unnest(change.changed_columns) name where entry ^@ (quote_ident(name) || ' '));
    end loop;
    return;
  end if;

  if change.root is distinct from former_root then
    delete from debezium.known_partition where id = change.table_id;
    insert into debezium.known_partition select change.table_id, change.root where change.root is not null;
    perform debezium.note_outdated(name, 'a partition with rows was removed', true) from debezium.known_table
      where id = former_root and change.has_rows;
    perform debezium.note_outdated(name, 'a partition with rows was attached') from debezium.known_table
      where id = change.root and change.has_rows;
  end if;

  select * into known from debezium.known_table where id = change.table_id;
  if known.name is distinct from change.name then
    -- Deletes that Debezium has not read yet lose their keys when the table loses its name.
    perform debezium.note_departure(known, change.has_rows or change.has_pages is true and not known.is_detached) where known.name is not null;
    -- The partitions of a detached table that is itself partitioned come later in the journal, so they still have their former root.
    perform debezium.note_arrival(change, exists (
              select from debezium.known_partition
               where id = any (debezium.with_descendants(array[change.table_id])) and root <> change.table_id and not change.is_created
            ) or former_root is not null)
      where change.name is not null;
  elsif known.name is not null and (known.columns, known.key) is distinct from (change.columns, change.key) then
    update debezium.known_table set columns = change.columns, key = change.key where name = known.name;
    -- Deletes that Debezium has not read yet would get the new key, and would then remove nothing from a copy.
    if not change.has_rows and (change.has_pages and known.key <> change.key) is not true then
      return;
    elsif known.key <> change.key and known.is_detached then
      -- Retention jobs drop the indexes of a partition that they have detached, which must not raise an alert every month.
      perform debezium.note_outdated(known.name, 'its message keys changed', true) where change.has_rows;
    elsif known.key <> change.key then
      perform debezium.note_table_gap(known.name, new_keys, change.began);
    elsif not known.columns <@ change.columns then
      perform debezium.note_outdated(known.name, 'a column was renamed, dropped or given another type');
    elsif not change.filled <@ known.columns then
      perform debezium.note_outdated(known.name, 'a column with a default was added');
    end if;
  end if;
end $$;

-- After the journal's entries, their tables are compared with the catalog, because a statement with an old snapshot may not have seen
-- its table. The init Job compares all tables: the settings may have changed, or event triggers may have been switched off.
create or replace function debezium.read_journal(all_tables boolean default false) returns void
  language plpgsql set search_path = pg_catalog, pg_temp set jit = off as $$
declare
  change debezium.table_change;
begin
  -- In such a transaction, the caller gets the state as of the last heartbeat.
  if current_setting('transaction_read_only')::boolean or debezium.has_old_snapshot() then
    return;
  elsif not all_tables and not exists (select from debezium.table_change) then
    return;
  end if;
  -- Only one session may read the journal at a time. This lock does not block sessions that only read the row.
  perform from debezium.declaration for update;

  -- One query reads the journal and the catalog, so that the catalog has no change that the journal does not have yet.
  for change in
    with entry as (delete from debezium.table_change returning *),
    compared (table_id) as (
      select table_id::oid from entry
      union select id::oid from debezium.known_table where all_tables and id is not null
      union select id::oid from debezium.known_partition where all_tables
      union select unnest(debezium.all_tables()) where all_tables
    )
    select id, began, table_id, has_rows, has_pages,
           -- Another event trigger may have altered a new table before the dispatcher saw its creation.
           max(id) filter (where is_created) over same_transaction >= id is true,
           name, root, columns, filled,
           -- Debezium looks up the key after the commit, so it does not matter if a table gets its key late in a transaction.
           case when (key = '{}' or bool_or(is_created) over same_transaction) and last_value(key) over same_transaction <@ columns
                then last_value(key) over same_transaction else key end,
           cause, changed_columns, tries_left
      from entry where columns is not null
    window same_transaction as (partition by table_id, began order by id rows between unbounded preceding and unbounded following)
    union all
    select * from entry where cause is not null
    union all
    select null, now(), c.table_id, null, null, false, s.name, s.root, s.columns, s.filled, s.key, null, null, null
      from compared c left join lateral (select * from debezium.table_shape where table_id = c.table_id limit 1) s on true
     order by id, root nulls last
  loop
    if change.id is null then
      delete from debezium.widened_table where id = change.table_id and change.columns is null;
      continue when (change.name is null and not exists (select from debezium.known_table where id = change.table_id)
                     or exists (select from debezium.known_table
                                 where (id, name, columns, key) = (change.table_id, change.name, change.columns, change.key)))
                and change.root is not distinct from (select root::oid from debezium.known_partition where id = change.table_id);
      -- A table that the settings add or remove is assumed to have rows, because it can get some before Debezium has the new list.
      change.has_rows := all_tables or change.columns is null or debezium.may_have_rows(change.table_id);
      -- Before the first heartbeat, the first snapshot is still to come.
      change.has_rows := change.has_rows and (not all_tables or exists (select from debezium.heartbeat));
    end if;
    perform debezium.note_change(change);
  end loop;
end $$;
