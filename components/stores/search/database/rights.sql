-- What the workers' role may read. Migrations create the declared views later, and drop and create them again: the rights follow in the
-- same transaction. Its snapshot of the catalog may be old, so names and rights come from functions that see the present.
begin;

-- READABLE has the names of tables and views with their readable columns, or with null for all. What does not exist yet is null here.
create or replace function debezium.search_declared() returns table (reader regrole, schema regnamespace, relation regclass, columns jsonb)
  language plpgsql stable rows 10 set search_path = pg_catalog, pg_temp
  set debezium.reader = :'reader' set debezium.readable = :'readable' as $$
begin
  return query
  select to_regrole(quote_ident(current_setting('debezium.reader'))), to_regnamespace(quote_ident(split_part(key, '.', 1))),
         to_regclass(format('%I.%I', split_part(key, '.', 1), split_part(key, '.', 2))), value
    from jsonb_each(current_setting('debezium.readable')::jsonb);
end $$;

-- The readable columns of a relation, where number 0 is the whole relation. Keys are always readable.
create or replace function debezium.search_readable(target oid) returns table (reader regrole, number smallint, name text)
  language sql stable set search_path = pg_catalog, pg_temp as $$
  select reader, number::smallint, object_names[3]
    from debezium.search_declared(),
         generate_series(0, coalesce((select max(relnatts) from pg_class where oid = target and columns <> 'null'), 0)) number,
         pg_identify_object_as_address('pg_class'::regclass, target, number)
   where relation = target and type ~ '^(table|view)' and case when number = 0 then columns = 'null' else
           columns ? object_names[3] or exists (
             -- pg_constraint has no index on the referenced table.
             select from pg_depend d
              where (refclassid, refobjid, refobjsubid) = ('pg_class'::regclass, target, number) and exists (
                select from pg_constraint k
                 where (k.tableoid, k.oid) = (d.classid, d.objid)
                   and (conrelid = target and contype = 'p' and conkey = array[number::smallint] or confrelid = target and confkey = array[number::smallint])
                offset 0
              )
           ) end;
$$;

-- The statements that give the role what it lacks on a schema or on a relation.
create or replace function debezium.search_grants(class regclass, target oid) returns setof text
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  if class = 'pg_namespace'::regclass then
    return query
    select distinct format('grant usage on schema %s to %s', schema, reader)
      from debezium.search_declared() where schema = target and not has_schema_privilege(reader, schema, 'usage');
  else
    return query
    select format('grant select %s on %s to %s', '(' || string_agg(quote_ident(name), ', ') || ')', target::regclass, reader)
      from debezium.search_readable(target)
     where not case when number = 0 then has_table_privilege(reader, target, 'select') else has_column_privilege(reader, target, number, 'select') end
     group by reader;
  end if;
end $$;

-- A session plans each query once, and the plan must still be good when the catalog has grown.
create or replace function debezium.search_grant_new() returns event_trigger
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off as $$
declare
  relations oid[];
  schemas oid[];
  declared record;
  statement text;
begin
  select array_agg(objid) filter (where classid = 'pg_class'::regclass), array_agg(objid) filter (where classid = 'pg_namespace'::regclass)
    into relations, schemas
    from pg_event_trigger_ddl_commands() where schema_name is distinct from 'pg_temp' and object_type <> 'index';
  if relations is null and schemas is null then
    return;
  end if;
  -- A table's columns also change in the tables that inherit them, and a foreign key makes the referenced column a key.
  relations := array(
    with recursive family (id) as (
      select unnest(relations) union all select unnest(array(select inhrelid from pg_inherits where inhparent = id)) from family
    )
    select unnest(id || array(select confrelid from pg_constraint where conrelid = id and contype = 'f')) from family
  );
  for declared in select * from debezium.search_declared() where relation::oid = any (relations) or schema::oid = any (schemas) loop
    for statement in
      select debezium.search_grants('pg_namespace', declared.schema) union all select debezium.search_grants('pg_class', declared.relation)
    loop
      execute statement;
    end loop;
  end loop;
end $$;
revoke all on function debezium.search_declared, debezium.search_readable, debezium.search_grants, debezium.search_grant_new from public;
drop event trigger if exists search_grant_new;
create event trigger search_grant_new on ddl_command_end
  when tag in ('CREATE TABLE', 'CREATE TABLE AS', 'SELECT INTO', 'ALTER TABLE', 'CREATE VIEW', 'ALTER VIEW', 'CREATE SCHEMA', 'ALTER SCHEMA')
  execute function debezium.search_grant_new();
alter event trigger search_grant_new enable always;
commit;

-- The comment has the declaration that a Job last applied in full. While that stays the same, the trigger serves open migrations.
select pg_temp.await_migrations(array(select split_part(jsonb_object_keys(:'readable'), '.', 1)))
 where obj_description('debezium.search_grant_new'::regproc, 'pg_proc') is distinct from :'readable';

create function pg_temp.has_undeclared_rights(role oid, relation oid) returns boolean return exists (
  select number, privilege_type, is_grantable
    from (
      select 0, relacl from pg_class where oid = relation and relnamespace <> 'debezium'::regnamespace
      union all
      select attnum, attacl from pg_attribute where attrelid = relation and not attisdropped
    ) lists (number, acl), aclexplode(acl)
   where grantee = role
  except
  select number, 'SELECT', false from debezium.search_readable(relation)
);

-- Each object whose rights differ has a transaction of its own. Schemas get their right before they have a declared view, because two
-- migrations that both granted it would collide.
create procedure pg_temp.apply_rights(role regrole) language plpgsql as $$
declare
  object record;
  statement text;
begin
  for object in
    select 'pg_namespace'::regclass as class, schema::oid as id from debezium.search_declared(), debezium.search_grants('pg_namespace', schema)
    union
    select 'pg_class', relation from debezium.search_declared(), debezium.search_grants('pg_class', relation)
    union
    select classid, objid from pg_shdepend
     where (refobjid, classid) = (role, 'pg_class'::regclass) and dbid = (select oid from pg_database where datname = current_database())
       and pg_temp.has_undeclared_rights(role, objid)
  loop
    if object.class = 'pg_namespace'::regclass then
      perform pg_temp.lock_catalog(object.class);
    else
      perform pg_temp.lock_rights(object.id);
      if pg_temp.has_undeclared_rights(role, object.id) then
        execute format('revoke all on %s from %s', object.id::regclass, role);
      end if;
    end if;
    for statement in select debezium.search_grants(object.class, object.id) loop
      execute statement;
    end loop;
    commit;
  end loop;
end $$;
call pg_temp.apply_rights(quote_ident(:'reader')::regrole);

-- Up to 0.6.0, the trigger called this function.
drop function if exists debezium.search_grant;
comment on function debezium.search_grant_new is :'readable';
