-- Catalog lookups for the dispatcher's rules. These functions run inside the application's statements, so they never wait for a lock.

-- Whether the transaction in the xmin or xmax of a catalog row has committed. The current transaction has not.
create or replace function debezium.is_committed(writer xid) returns boolean
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  recent constant xid8 := pg_snapshot_xmax(pg_current_snapshot());
begin
  return writer <> 0 and pg_xact_status((recent::text::bigint + age(recent::xid) - age(writer))::text::xid8) = 'committed';
end $$;

-- Under repeatable read and serializable, a query sees the catalog as it was when the transaction began, although DDL acts on the
-- current one. Newer rows are missing, and rows that another session has replaced are still there.
create or replace function debezium.has_old_snapshot() returns boolean
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return current_setting('transaction_isolation') in ('repeatable read', 'serializable');
end $$;

create or replace function debezium.is_current(xmax xid) returns boolean
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (debezium.has_old_snapshot() and debezium.is_committed(xmax)) is not true;
end $$;

-- Returns these tables with their partitions and inheriting tables, parents first. pg_partition_tree() would lock them all.
create or replace function debezium.with_descendants(tables oid[]) returns oid[]
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
declare
  level oid[] := tables;
begin
  while level <> '{}' loop
    level := array(select distinct inhrelid from pg_inherits where inhparent = any (level));
    tables := tables || level;
  end loop;
  return tables;
end $$;

-- The columns that have one of these types, also inside an array, domain or range. A table that is `of` such a type has number 0.
create or replace function debezium.columns_of_types(types oid[]) returns table (table_id oid, number integer)
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  while types <> '{}' loop
    return query select objid, objsubid from pg_depend
                  where refclassid = 'pg_type'::regclass and refobjid = any (types) and classid::regclass::text = 'pg_class';
    types := array(
      select objid from pg_depend where refclassid = 'pg_type'::regclass and refobjid = any (types) and classid::regclass::text = 'pg_type'
    );
  end loop;
end $$;

-- pg_relation_size() would lock the table.
create or replace function debezium.file_size(table_id oid) returns bigint
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  return coalesce((pg_stat_file(pg_relation_filepath(table_id), true)).size, 0);
end $$;

create or replace function debezium.has_pages(table_id oid) returns boolean
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  return exists (select from unnest(debezium.with_descendants(array[table_id])) part where debezium.file_size(part) > 0);
end $$;

-- Whether a table, or one of its partitions, has rows. Returns true if that cannot be determined immediately.
create or replace function debezium.may_have_rows(table_id oid) returns boolean
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  bytes_left bigint := pg_size_bytes('256MB');
  part oid;
  bytes bigint;
begin
  foreach part in array debezium.with_descendants(array[table_id]) loop
    bytes := debezium.file_size(part);
    continue when bytes = 0;
    bytes_left := bytes_left - bytes;
    if bytes_left < 0 or debezium.has_old_snapshot() then
      return true;
    end if;
    begin
      execute format('lock table only %s in access share mode nowait', part::regclass);
      -- A query is not safe here: the planner would run the application's immutable functions in the table's indexes as superuser.
      -- COPY needs no plan, and this device makes it stop with disk_full at the first rows.
      execute format('copy %s to ''/dev/full''', part::regclass);
      -- Only a rollback releases the lock.
      raise no_data_found;
    exception
      when no_data_found then
        if exists (select from pg_locks where relation = part and mode = 'RowExclusiveLock' and granted
                      and pid is distinct from pg_backend_pid()) then
          return true;
        end if;
      when disk_full or lock_not_available or syntax_error_or_access_rule_violation or data_exception or system_error then
        return true;
    end;
  end loop;
  return false;
end $$;

-- Whether a table that the statement has just dropped may have had pages. Its files remain until the commit. The caller must still see
-- the table in the catalog: see dispatcher.sql.
create or replace function debezium.had_pages(table_id oid) returns boolean
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return exists (
    select from unnest(debezium.with_descendants(array[table_id])) part where not exists (
      select from pg_class
       where oid = part and not debezium.is_committed(xmax) and (relkind <> 'r' or reltablespace = 0
         and (pg_stat_file(rtrim(pg_relation_filepath('pg_class'), '0123456789') || relfilenode, true)).size = 0)
      offset 0
    )
  );
end $$;
