-- The application's transactions only append to this journal, and never read it. So they cannot wait for each other here, or conflict
-- at any isolation level. read-journal.sql evaluates the entries later. These are the kinds of entries:
--   shape   A statement has created or changed the table.
--   drop    A statement has dropped the table.
--   values  A statement has changed values in a way that the shape does not show.
--   seed    The transaction has written rows to a table that it had created, or had altered while the table was empty.
--   retry   The table was in use, so prepare_at_commit() tries again.
create table if not exists debezium.table_change (
  id bigint generated always as identity primary key,
  began timestamptz not null default now(), -- This identifies the transaction.
  table_id regclass not null,
  -- For `shape` and `drop`:
  has_rows boolean,
  has_pages boolean, -- The table has rows, or had some until recently.
  -- For `shape`, as in the view table_shape. `columns` is null if the shape is unknown.
  is_created boolean not null default false,
  name text,
  root regclass,
  columns text[],
  filled text[],
  key text[],
  -- For `values`: what happened, and to which columns, if they are known. A `seed` can have a cause too.
  cause text,
  changed_columns name[],
  -- For `retry`:
  tries_left integer,
  kind text, -- This is null only in entries that 0.7.0 wrote: see upgrade-journal.sql.
  key_types regtype[] -- This belongs to the shape too.
);

create or replace function debezium.record_shape(table_id oid, is_created boolean) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  has_pages constant boolean := debezium.has_pages(table_id);
begin
  -- The application may have made all constraints immediate.
  set constraints debezium.record_seed deferred;
  insert into debezium.table_change (kind, table_id, has_rows, has_pages, is_created, name, root, columns, filled, key, key_types)
  select 'shape', record_shape.table_id, has_pages and debezium.may_have_rows(record_shape.table_id), has_pages, is_created,
         s.name, s.root, s.columns, s.filled, s.key, s.key_types
    from (select) one left join debezium.table_shape s on s.table_id = record_shape.table_id;
  perform debezium.record_routes(table_id) from debezium.declaration where exclusions <> '{}';
end $$;

create or replace function debezium.record_drop(table_id oid, had_pages boolean, was_emptied boolean) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  insert into debezium.table_change (kind, table_id, has_rows, has_pages) values ('drop', table_id, had_pages and not was_emptied, had_pages);
end $$;

create or replace function debezium.record_new_values(table_id oid, cause text, changed_columns name[]) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  if pg_relation_is_publishable(table_id) and debezium.may_have_rows(table_id) then
    insert into debezium.table_change (kind, table_id, cause, changed_columns) values ('values', table_id, cause, changed_columns);
  end if;
end $$;

-- Runs at the commit. SET CONSTRAINTS can make it run earlier, and the rows may then still follow.
create or replace function debezium.record_seed() returns trigger
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off as $$
begin
  if debezium.has_pages(new.table_id) or debezium.current_statements()::text ~* '\mset\s+constraints\s+all\s+immediate' then
    -- The fault is very rare unless this commit waits for a replica. Somebody may remove that replica to release the commit.
    insert into debezium.table_change (kind, table_id, cause)
    values ('seed', new.table_id,
            case when current_setting('synchronous_standby_names') <> '' then 'the events of its first rows can lack their keys' end);
  end if;
  return null;
end $$;
-- Scripts that load data often run under session_replication_role = replica.
select 'create constraint trigger record_seed after insert on debezium.table_change deferrable initially deferred for each row'
       ' when (new.name is not null and (new.is_created or not new.has_pages)) execute function debezium.record_seed()',
       'alter table debezium.table_change enable always trigger record_seed'
 where not exists (select from pg_trigger where tgrelid = 'debezium.table_change'::regclass and tgname = 'record_seed')
\gexec
