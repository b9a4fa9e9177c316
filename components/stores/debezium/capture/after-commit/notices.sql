-- A notice says that a migration has made consumers' copies of a table out of date. That happens in most releases, so a notice fails no
-- check, and no rows are sent until a person asks for them.
create table if not exists debezium.notice (
  name text primary key,
  -- A new cause gives the notice a new id. A snapshot with a higher ticket began after that, and ends the notice: see follow.sql.
  id bigint not null default nextval('debezium.tickets'),
  causes text[] not null,
  has_removed_rows boolean not null -- No snapshot removes rows from a copy, so only a person can end such a notice.
);

create or replace function debezium.note_outdated(table_name text, cause text, removes_rows boolean default false) returns void
  language sql set search_path = pg_catalog, pg_temp as $$
  insert into debezium.notice as n (name, causes, has_removed_rows) values (table_name, array[cause], removes_rows)
  on conflict (name) do update
    set id = excluded.id, causes = array_remove(n.causes, cause) || cause, has_removed_rows = n.has_removed_rows or removes_rows
$$;
