-- Works out into which topics the values of a table go. exclusions.sql compares that with what the setting debezium.exclude has named.

create or replace function debezium.exclusions() returns text[]
  language sql stable security definer set search_path = pg_catalog, pg_temp as 'select exclusions from debezium.declaration';

-- Whether an entry names this column, or the whole table if the column is null. Debezium knows a partition by the name of its table.
create or replace function debezium.is_excluded(table_id oid, column_name text) returns boolean
  language plpgsql stable security definer set search_path = pg_catalog, pg_temp as $$
begin
  return exists (
    select from debezium.declaration, unnest(exclusions) entry
     where entry = lower(array_to_string((pg_identify_object_as_address(
             'pg_class'::regclass, coalesce(pg_partition_root(table_id), table_id), 0)).object_names || column_name, '.') collate "C")
  );
end $$;

-- Whether Debezium gets a table's rows under that table's own name. PostgreSQL publishes a partition under the name of the highest table
-- in a published schema, which can be the partition itself. Debezium's own snapshot also reads any partition that its role may read, for
-- example through a right of PUBLIC.
create or replace function debezium.arrives_by_own_name(table_id oid) returns boolean
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return exists (
    select from debezium.declaration d join pg_publication p on p.pubname = d.publication
     where (
       select bool_or(id = table_id) and (bool_and(id = table_id) or not p.pubviaroot
                                          or has_table_privilege(to_regrole(quote_ident(d.role)), table_id, 'select'))
         from unnest(table_id || array(select pg_partition_ancestors(table_id)::oid)) id, pg_identify_object('pg_class'::regclass, id, 0) object
        where object.type = 'table' and (p.puballtables or exists (
          select from pg_publication_namespace where (pnnspid, pnpubid) = (to_regnamespace(object.schema), p.oid) offset 0
        ))
     )
  );
end $$;

-- Whether the connector's list of tables matches this schema and table. Debezium compares both in any case.
create or replace function debezium.passes_filter(address text[]) returns boolean
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
declare
  folded constant text := lower(array_to_string(address, '.') collate "C");
begin
  return exists (
    select from debezium.declaration, unnest(captured) entry
     where (folded || '.') ^@ (lower(entry collate "C") || '.') and (folded <> all (exclusions) or strpos(address[2], '.') > 0)
  );
end $$;

-- The columns that Debezium may put into a table's message keys. Without a primary key, it takes a unique index, even an invalid one.
-- Its choice depends on its driver, and can change without a DDL statement, so every such index counts.
create or replace function debezium.possible_key_columns(table_id oid) returns smallint[]
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return array(
    select number from (
      select indkey::int2[] as numbers, indisprimary, bool_or(indisprimary) over () as has_primary_key,
             case when indisprimary and debezium.configured_version() >= '{3,7}' then indnkeyatts else indnatts end as size
        from pg_index where indrelid = table_id and indisunique and (xmax = 0 or debezium.is_current(xmax))
    ) candidate, unnest(numbers[:size - 1]) number
     -- An expression has the number 0.
     where indisprimary = has_primary_key and number > 0
  );
end $$;

-- Has a row for each column of a table, and one with the number 0 for the whole table. The rows of a partition or an inheriting table
-- also count as rows of the tables above it. Debezium's column filter does not apply to message keys.
create or replace function debezium.routes_of(table_id oid)
  returns table (number smallint, column_name name, entry text, carriers text[], is_key boolean)
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return query
    with recursive family (id) as (
      select table_id union select inhparent from pg_inherits, family where inhrelid = id and (xmax = 0 or debezium.is_current(xmax))
    ),
    member as materialized (
      select id, object_names as address, debezium.possible_key_columns(id) as key,
             case when debezium.passes_filter(object_names) and debezium.arrives_by_own_name(id) then array_to_string(object_names, '.') end as carrier
        from family, pg_identify_object_as_address('pg_class'::regclass, id, 0)
    ),
    part as (
      select id, 0::smallint as attnum, null::name as attname from member
      union all
      select id, attnum, attname from member, pg_attribute
       where attrelid = id and attnum > 0 and not attisdropped and (xmax = 0 or debezium.is_current(xmax))
    )
    select min(attnum) filter (where id = table_id), attname, min(matching),
           coalesce(array_agg(carrier) filter (where carrier is not null and (matching is null or attnum = any (key))), '{}'),
           bool_or(carrier is not null and attnum = any (key)) is true
      from part join member using (id) left join unnest(debezium.exclusions()) setting (matching)
        on matching = lower(array_to_string(address || attname::text, '.') collate "C") and strpos(address[2], '.') = 0
     group by attname having bool_or(id = table_id);
end $$;

-- As with the journal, the application's statements only append to this table, and only if the setting has entries.
create table if not exists debezium.route_change (
  id bigint generated always as identity primary key,
  table_id oid not null,
  number smallint, -- This is null if the table was dropped.
  column_name name,
  entry text, -- The entry that names this column or table, if any.
  carriers text[] not null, -- The tables whose topics get its values.
  is_key boolean not null,
  -- These columns show whether rows were written between two routes.
  xact_id xid8 default pg_current_xact_id(),
  has_pages boolean,
  writes bigint
);

-- Whether the current transaction may have created, truncated or rewritten the table. Each of these also renews its TOAST table, which a
-- rename does not. The row of the system column ctid is as old as the table. The file's time allows for the clock of a file server.
create or replace function debezium.has_new_file(table_id oid) returns boolean
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  return exists (
    select from pg_class c
     where oid = table_id and age(xmin) <= 0 and relkind = 'r'
       and (relfilenode <> oid or exists (select from pg_attribute where (attrelid, attnum) = (table_id, -1) and age(xmin) <= 0))
       and (reltoastrelid = 0 or exists (select from pg_class where oid = c.reltoastrelid and age(xmin) <= 0))
       and (pg_stat_file(pg_relation_filepath(oid), true)).modification > now() - interval '1 minute'
  );
end $$;

-- The result is good only for testing whether it has changed. DROP and TRUNCATE erase the counts of their transaction, and only a new
-- file shows a TRUNCATE, so the file's number is part of the result. PostgreSQL truncates a file that is already new without any trace,
-- so the result for such a file never repeats.
create or replace function debezium.count_own_writes(table_id oid) returns bigint
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  return pg_stat_get_xact_tuples_inserted($1) + pg_stat_get_xact_tuples_updated($1) + pg_stat_get_xact_tuples_deleted($1)
       + coalesce(pg_relation_filenode($1)::bigint, 0) * 1_000_000_000
       + case when debezium.has_new_file($1) then (extract(epoch from clock_timestamp()) * 1_000_000)::bigint else 0 end;
end $$;

-- This lacks what other sessions have written in the last few seconds.
create or replace function debezium.count_reported_writes(table_id oid) returns bigint
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  return pg_stat_get_tuples_inserted($1) + pg_stat_get_tuples_updated($1) + pg_stat_get_tuples_deleted($1);
end $$;

create or replace function debezium.count_writes(table_id oid) returns bigint
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  return debezium.count_reported_writes($1) + debezium.count_own_writes($1);
end $$;

-- Ends the routes of a column, or of a whole table if the number is null. If `own_writes` is unknown, rows are assumed to have been written.
create or replace function debezium.record_end_of_routes(table_id oid, number integer, own_writes bigint) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  insert into debezium.route_change (table_id, number, carriers, is_key, has_pages, writes)
  select $1, $2, '{}', false, debezium.has_pages($1), debezium.count_reported_writes($1) + $3 from debezium.declaration where exclusions <> '{}';
end $$;

create or replace function debezium.record_routes(table_id oid) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  pages constant boolean := debezium.has_pages(table_id);
  written constant bigint := debezium.count_writes(table_id);
begin
  insert into debezium.route_change (table_id, number, column_name, entry, carriers, is_key, has_pages, writes)
  select record_routes.table_id, *, pages, written from debezium.routes_of(record_routes.table_id);
end $$;

-- For a stable caller, which sees the routes from before its statement, but cannot write. Nobody has seen such a route begin, so any
-- row of the table may have taken it.
create or replace function debezium.record_route(table_id oid, number smallint, column_name name, entry text, carriers text[], is_key boolean)
  returns void language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  insert into debezium.route_change (table_id, number, column_name, entry, carriers, is_key, writes)
  values ($1, $2, $3, $4, $5, $6, case when not debezium.has_pages($1) then debezium.count_writes($1) end);
end $$;

-- Records that these topics have had the values of a column, or of all columns if the number is null, in case an entry names them now.
create or replace function debezium.record_former_carriers(table_id oid, number integer, carriers text[]) returns void
  language sql set search_path = pg_catalog, pg_temp as $$
  select debezium.record_route($1, r.number, r.column_name, r.entry, $3, false) from debezium.routes_of($1) r
   where r.entry is not null
     and coalesce(r.number = $2, lower(concat_ws('.', $3[1], r.column_name) collate "C") <> all (debezium.exclusions()))
$$;

-- The journal has the former names of captured tables, but not those of columns, or of partitions with topics of their own. This function
-- is stable, so that it sees these names: see dispatcher.sql.
create or replace function debezium.record_renames() returns void
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  perform debezium.record_former_carriers(objid, number, carriers)
     from pg_event_trigger_ddl_commands(), debezium.routes_of(objid)
    where object_type = 'table column' and number = objsubid and debezium.has_pages(objid);
  perform debezium.record_former_carriers(objid, null, array[array_to_string(former, '.')])
     from pg_event_trigger_ddl_commands() join pg_class c on c.oid = objid join pg_namespace n on n.oid = relnamespace,
          lateral (select array[nspname, relname]::text[] collate "default" as former) address
    where object_type = 'table' and relispartition
      and case when former <> (pg_identify_object_as_address(classid, objid, 0)).object_names
               then debezium.passes_filter(former) and debezium.arrives_by_own_name(objid) end;
end $$;
