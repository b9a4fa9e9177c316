-- The event trigger that gives clients their rights on what a statement has created, moved or renamed.

-- The access of each client before and after an object went from one schema name to another. If the Job has not finished, the object
-- may still have an earlier access, and that change comes first.
create or replace function data_layer.access_changes(former_schema text, schema text) returns table (client text, former text, access text)
  language plpgsql stable rows 5 set search_path = pg_catalog, pg_temp as $$
begin
  return query
  select key, data_layer.access_in(value, former_schema), data_layer.access_in(data_layer.applied_clients() -> key, former_schema)
    from jsonb_each(data_layer.former_clients()) where to_regrole(quote_ident(key)) is not null;
  return query
  select key, data_layer.access_in(value, former_schema), data_layer.access_in(value, schema)
    from jsonb_each(data_layer.applied_clients()) where to_regrole(quote_ident(key)) is not null;
end $$;

-- The present name, which an old snapshot of pg_namespace may not have.
create or replace function data_layer.schema_name(schema oid) returns text
  language sql stable strict set search_path = pg_catalog, pg_temp as $$
  select object_names[1] from pg_identify_object_as_address('pg_namespace'::regclass, schema, 0);
$$;

-- A row of pg_depend ties each relation to its schema, and changes only when the relation moves. `former_rows` are the versions of that row
-- that were visible before the statement, and `former_schemas` has their schemas by the transactions that replaced them.
create or replace function data_layer.follow_relation(relation oid, is_created boolean, former_rows tid[], former_schemas jsonb)
  returns void language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  placed record;
  former_schema text;
  schema text;
begin
  -- What the application creates has its default privileges already.
  if is_created and (select max(relowner) from pg_class where oid = relation)
                  = (select datdba from pg_database where datname = current_database()) then
    return;
  end if;
  for placed in
    select refobjid as schema, xmin, pg_current_xact_id()::text::bigint + age(pg_current_xact_id()::xid) - age(xmin) as writer
      from pg_depend
     where (classid, objid, objsubid) = ('pg_class'::regclass, relation, 0) and refclassid::bigint = 'pg_namespace'::regclass::bigint
       and ctid <> all (coalesce(former_rows, '{}'))
  loop
    -- Another session may have moved the relation while this statement waited for its lock.
    continue when pg_xact_status(placed.writer::text::xid8) <> 'in progress';
    former_schema := data_layer.schema_name((former_schemas ->> placed.xmin::text)::oid);
    schema := data_layer.schema_name(placed.schema);
    -- The snapshot is too old to tell where the relation came from, so it loses whatever any schema may have given it.
    if former_schema is null and not is_created then
      perform data_layer.change_relation(client, 'write', null, relation, placed.schema) from data_layer.access_changes(null, schema);
    end if;
    perform data_layer.change_relation(client, former, access, relation, placed.schema) from data_layer.access_changes(former_schema, schema);
  end loop;
end $$;

-- PostgreSQL does not tell a trigger where an object was before the statement. But this function is STABLE, so its queries use the
-- statement's snapshot and see the catalog as it was. The volatile functions that it calls see the catalog as it is now.
--
-- A session plans each query once, and the plan must still be good when the catalog has grown. The casts to bigint keep the planner
-- from choosing the index of pg_depend that would find all objects of a class.
create or replace function data_layer.follow_migration() returns event_trigger
  language plpgsql stable security definer set search_path = pg_catalog, pg_temp
  set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off as $$
declare
  command record;
  relation oid;
  relations oid[];
  followed oid[] := '{}';
begin
  for command in
    select classid, objid, command_tag !~ '^ALTER' as is_created from pg_event_trigger_ddl_commands()
     where schema_name is distinct from 'pg_temp' and object_type <> 'index'
  loop
    if command.classid = 'pg_namespace'::regclass then
      perform data_layer.change_schema(client, former, access, command.objid)
         from data_layer.access_changes(
           (select nspname from pg_namespace where oid = command.objid order by age(xmin) limit 1), data_layer.schema_name(command.objid)
         );
      continue;
    end if;
    -- Most statements leave the object where it was.
    continue when not command.is_created and exists (
      select from pg_depend
       where (classid, objid, objsubid) = (command.classid, command.objid, 0) and refclassid::bigint = 'pg_namespace'::regclass::bigint and xmax = 0
    );
    relations := case when command.classid = 'pg_class'::regclass then array[command.objid] else '{}' end;
    if not command.is_created then
      -- The sequences of a table and the members of an extension move with it.
      relations := relations || array(
        select objid from pg_depend
         where (refclassid, refobjid) = (command.classid, command.objid) and classid::bigint = 'pg_class'::regclass::bigint and deptype in ('a', 'i', 'e')
      );
    end if;
    foreach relation in array relations loop
      -- One statement can create a relation and then alter it.
      continue when relation = any (followed);
      followed := followed || relation;
      perform data_layer.follow_relation(relation, command.is_created, array_agg(ctid), jsonb_object_agg(xmax::text, refobjid))
         from pg_depend
        where (classid, objid, objsubid) = ('pg_class'::regclass, relation, 0) and refclassid::bigint = 'pg_namespace'::regclass::bigint;
    end loop;
  end loop;
end $$;
