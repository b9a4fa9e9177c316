-- Debezium remembers the name of each table whose changes it has sent. It ignores a new name that its filter does not match, and goes on
-- sending the table's changes to the former topic, even if the new name is excluded. Only a restart of the task ends that.

-- The names by which the running Debezium may still know a table.
create table if not exists debezium.former_name (
  table_id regclass,
  name text,
  columns text[], -- As in known_table, if the table was there and had rows.
  left_at timestamptz not null default clock_timestamp(),
  is_passed boolean not null default false, -- Kafka has all changes under this name, so a new session does not meet the name again.
  primary key (table_id, name)
);

create or replace function debezium.address_of(table_id oid) returns text[]
  language sql stable set search_path = pg_catalog, pg_temp as $$
  select (pg_identify_object_as_address('pg_class'::regclass, table_id, 0)).object_names
$$;

create or replace function debezium.note_former_name(table_id oid, name text, columns text[]) returns void
  language sql set search_path = pg_catalog, pg_temp as $$
  insert into debezium.former_name as f (table_id, name, columns) select $1, $2, $3 where debezium.address_of($1) is not null
  on conflict (table_id, name) do update set (columns, left_at, is_passed) = (coalesce($3, f.columns), default, default)
$$;

-- The tables whose changes can reach a former topic now. `entry` is null unless the changes can have excluded values there.
create or replace function debezium.misnamed_tables() returns table (table_id oid, name text, is_passed boolean, entry text)
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return query
    select f.table_id::oid, f.name, f.is_passed, (
             select min(v.entry) from debezium.excluded_value v
              where v.table_id = any (debezium.with_descendants(array[f.table_id::oid]))
                and (v.number = 0 or lower(f.name || '.' || v.column_name collate "C") <> all (debezium.exclusions()))
           )
      from debezium.former_name f, debezium.address_of(f.table_id) address
     where f.name <> array_to_string(address, '.') and not debezium.passes_filter(address) and debezium.arrives_by_own_name(f.table_id);
end $$;

create or replace function debezium.check_former_names(is_new_session boolean, confirmed timestamptz) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  -- A new entry is no failure, and the update that brings it restarts the task.
  perform debezium.note_exposure(name, debezium.has_pages(table_id) and not is_new_session and debezium.unfiltered_entries() = '{}')
     from debezium.misnamed_tables() where entry is not null;
  delete from debezium.former_name where is_new_session and is_passed or debezium.address_of(table_id) is null;
  update debezium.former_name set is_passed = true where not is_passed and left_at < confirmed;
  -- A restart during a blocking snapshot can skip changes, so the restart is left to a later heartbeat.
  if (select bool_and(is_passed) from debezium.misnamed_tables()) and not (select is_blocking from debezium.reader) then
    perform debezium.restart_task();
    update debezium.reader set active_at = now();
  end if;
end $$;

create or replace function debezium.problems_of_former_names() returns setof text
  language sql stable set search_path = pg_catalog, pg_temp as $$
  select format('the excluded %s can still reach Kafka in the topic of %s, because Debezium keeps a table''s former name. The layer restarts'
                ' the task when Kafka has the earlier changes. Then remove the values from the topic (docs/change-data-capture.md,'
                ' "Exclude tables and columns")', entry, debezium.listed(array_agg(name)))
    from debezium.misnamed_tables() where entry is not null group by entry order by entry
$$;
