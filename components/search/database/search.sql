-- What the search workers need in the application's database; idempotent. It is in the schema of change data capture, which
-- belongs to the superuser.
\getenv readable READABLE
\getenv connections CONNECTIONS
\set reader `cat "$CREDENTIALS/search/username"`
\set password `cat "$CREDENTIALS/search/password"`

begin;
select format('create role %I', :'reader') where not exists (select from pg_roles where rolname = :'reader')
\gexec
alter role :"reader" login connection limit :connections valid until 'infinity' password :'password';
grant connect on database :"DBNAME" to :"reader";
grant usage on schema debezium to :"reader";
grant execute on function debezium.captured_until to :"reader";

-- What the active worker says of each collection, and what a person asks of it. Unlogged: it is written every few seconds.
create unlogged table if not exists debezium.search_report (
  collection text primary key,
  report json,
  reported timestamptz,
  failure text, -- why the worker has stopped
  request json
);
grant select, insert, update on debezium.search_report to :"reader";

-- A value that changes with the replication slot: no event names the rows that were deleted while there was none. People delete
-- the rows of debezium.lost_slot, maybe before a worker has seen them.
create table if not exists debezium.search_slot (
  id integer primary key default 1 check (id = 1),
  mark uuid not null default gen_random_uuid()
);
insert into debezium.search_slot default values on conflict do nothing;
create or replace function debezium.search_mark_slot() returns trigger
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  update debezium.search_slot set mark = default;
  return null;
end $$;
create or replace trigger search_mark_slot after insert on debezium.lost_slot execute function debezium.search_mark_slot();
grant select on debezium.search_slot to :"reader";

-- Migrations create the declared views later, and drop and create them again: the rights follow in the same transaction.
-- READABLE has the names of tables and views with their readable columns, or with null for all. Keys are always readable.
create or replace function debezium.search_grant() returns void
  language plpgsql set search_path = pg_catalog, pg_temp
  set debezium.reader = :'reader' set debezium.readable = :'readable' as $$
declare
  reader constant oid := (select oid from pg_roles where rolname = current_setting('debezium.reader'));
  declared record;
  missing text;
begin
  for declared in
    select c.oid, c.relnamespace, r.value as columns
      from jsonb_each(current_setting('debezium.readable')::jsonb) r
      join pg_namespace n on n.nspname = split_part(r.key, '.', 1)::name
      join pg_class c on c.relnamespace = n.oid and c.relname = split_part(r.key, '.', 2)::name
     where c.relkind in ('r', 'p', 'v') and reader is not null
  loop
    if not has_schema_privilege(reader, declared.relnamespace, 'usage') then
      execute format('grant usage on schema %s to %s', declared.relnamespace::regnamespace, reader::regrole);
    end if;
    if declared.columns = 'null' and not has_table_privilege(reader, declared.oid, 'select') then
      execute format('grant select on %s to %s', declared.oid::regclass, reader::regrole);
    end if;
    select string_agg(quote_ident(attname), ', ') into missing
      from pg_attribute
     where attrelid = declared.oid and attnum > 0 and not attisdropped
       and not has_column_privilege(reader, attrelid, attnum, 'select')
       and (declared.columns ? attname or exists (
         select from pg_constraint
          where conrelid = attrelid and contype = 'p' and conkey = array[attnum] or confrelid = attrelid and confkey = array[attnum]
       ));
    if missing is not null then
      execute format('grant select (%s) on %s to %s', missing, declared.oid::regclass, reader::regrole);
    end if;
  end loop;
end $$;
create or replace function debezium.search_grant_new() returns event_trigger
  language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
begin
  perform debezium.search_grant();
end $$;
revoke all on function debezium.search_mark_slot, debezium.search_grant, debezium.search_grant_new from public;
drop event trigger if exists search_grant_new;
create event trigger search_grant_new on ddl_command_end
  when tag in ('CREATE TABLE', 'CREATE TABLE AS', 'SELECT INTO', 'ALTER TABLE', 'CREATE VIEW', 'ALTER VIEW', 'ALTER SCHEMA')
  execute function debezium.search_grant_new();

-- The role loses what is no longer declared.
select distinct format('revoke all on %s from %I', c.oid::regclass, :'reader')
  from pg_shdepend d join pg_class c on d.classid = 'pg_class'::regclass and c.oid = d.objid
 where d.refobjid = quote_ident(:'reader')::regrole and d.dbid = (select oid from pg_database where datname = current_database())
   and c.relnamespace <> 'debezium'::regnamespace
\gexec
select debezium.search_grant();
\ir describe.sql
\ir reading.sql
commit;
