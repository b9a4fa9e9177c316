-- Gives the routes of 0.8.0 and the journal of 0.7.0 their current columns. In a new or current database, this takes no lock.
do $$
begin
  if pg_temp.lacks_column('debezium.route_change', 'writes') then
    alter table debezium.route_change add xact_id xid8 default pg_current_xact_id(), add has_pages boolean, add writes bigint,
      alter number drop not null;
  end if;
  if pg_temp.lacks_column('debezium.table_change', 'key_types') then
    alter table debezium.table_change add if not exists kind text, add key_types regtype[];
  end if;
end $$;

-- The kind of an entry that 0.7.0 wrote. Updating those entries here would not be enough, because a DDL statement that waits for the lock
-- above still runs the former code afterwards.
create or replace function debezium.former_kind(cause text, tries_left integer, columns text[], key text[]) returns text
  language sql immutable set search_path = pg_catalog, pg_temp as $$
  select case when cause is not null then 'values' when tries_left is not null then 'retry'
              when columns is not null and key is null then 'drop' else 'shape' end
$$;
