-- How a client's rights change. Only the difference between its former and its new access is granted or revoked, so that a migration's
-- own GRANT or REVOKE stays. An access is 'read', 'write' or null. data_layer.applied_clients(), which clients.sql writes, has it
-- by client and schema.

create or replace function data_layer.privileges_of(access text, kind text) returns text[]
  language sql immutable set search_path = pg_catalog, pg_temp as $$
  select case when access is null then '{}'
              when kind = 'schema' then '{usage}'
              when access = 'read' then '{select}'
              when kind = 'sequence' then '{select,usage}'
              else '{select,insert,update,delete}' end::text[];
$$;

create or replace function data_layer.change_rights(client text, former text, access text, kind text, object text, prefix text = '')
  returns void language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  had constant text[] := data_layer.privileges_of(former, kind);
  has constant text[] := data_layer.privileges_of(access, kind);
  gained constant text := (select string_agg(name, ', ') from unnest(has) as name where name <> all (had));
  lost constant text := (select string_agg(name, ', ') from unnest(had) as name where name <> all (has));
begin
  if gained is not null then
    execute format('%s grant %s on %s to %I', prefix, gained, object, client);
  end if;
  if lost is not null then
    execute format('%s revoke %s on %s from %I cascade', prefix, lost, object, client);
  end if;
end $$;

create or replace view data_layer.client_schemas as
select oid, nspname from pg_namespace where nspname !~ '^(pg_.*|information_schema|data_layer|debezium)$';

create or replace view data_layer.client_relations as
select relation.oid, relnamespace, nspname, relowner, case relkind when 'S' then 'sequence' else 'table' end as kind
  from pg_class as relation join data_layer.client_schemas as schema on schema.oid = relnamespace
 where relkind in ('r', 'p', 'v', 'm', 'f', 'S');

-- What a migration has hidden from a reader does not become writable.
create or replace function data_layer.change_relation(client text, former text, access text, relation data_layer.client_relations)
  returns void language sql set search_path = pg_catalog, pg_temp as $$
  select data_layer.change_rights(client, former, access, relation.kind, format('%s %s', relation.kind, relation.oid::regclass))
   where (former, access) is distinct from ('read', 'write') or has_table_privilege(client, relation.oid, 'select');
$$;

-- Only the application gets default privileges: it could not restore a dump that has those of other roles.
create or replace function data_layer.change_schema(client text, former text, access text, schema regnamespace)
  returns void language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  if former is not distinct from access then
    return;
  end if;
  perform data_layer.change_rights(client, former, access, 'schema', format('schema %s', schema));
  perform data_layer.change_rights(
            client, former, access, kind, kind || 's', format('alter default privileges for role %s in schema %s', datdba::regrole, schema)
          )
     from pg_database, unnest(array['table', 'sequence']) as kind where datname = current_database();
  perform data_layer.change_relation(client, former, access, relation) from data_layer.client_relations as relation where relnamespace = schema;
end $$;

-- After a command, PostgreSQL does not tell where an object was before it, or whether it existed.
create or replace function data_layer.note_schemas() returns event_trigger
  language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
begin
  perform set_config('data_layer.former_schemas', coalesce(json_object_agg(oid, nspname)::text, '{}'), false) from (
    select oid, nspname from data_layer.client_schemas where tg_tag = 'ALTER SCHEMA'
    union all
    select oid, nspname from data_layer.client_relations where tg_tag <> 'ALTER SCHEMA'
  ) as object;
end $$;

create or replace function data_layer.follow_migration() returns event_trigger
  language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
declare
  former constant jsonb := case when tg_tag ~ '^ALTER|^CREATE VIEW' then current_setting('data_layer.former_schemas', true) end;
  application constant oid := (select datdba from pg_database where datname = current_database());
  client text;
  access jsonb;
  -- With the sequences of a table and the members of an extension, which move with it.
  relations constant oid[] := array(
    select objid from pg_event_trigger_ddl_commands() where classid = 'pg_class'::regclass
    union
    select part.objid from pg_event_trigger_ddl_commands() as command
      join pg_depend as part on (part.refclassid, part.refobjid) = (command.classid, command.objid)
     where part.classid = 'pg_class'::regclass and part.deptype in ('a', 'i', 'e')
  );
begin
  for client, access in select key, value from jsonb_each(data_layer.applied_clients()) join pg_roles on rolname = key loop
    perform data_layer.change_schema(client, access ->> (former ->> oid::text), access ->> nspname, oid)
       from data_layer.client_schemas
      where oid in (select objid from pg_event_trigger_ddl_commands() where classid = 'pg_namespace'::regclass);
    -- What the application creates has its default privileges already.
    perform data_layer.change_relation(client, access ->> (former ->> oid::text), access ->> nspname, relation)
       from data_layer.client_relations as relation
      where oid = any (relations) and coalesce(former ->> oid::text <> nspname, relowner <> application);
  end loop;
end $$;

-- For `npm run status`.
create or replace function data_layer.client_problems() returns setof text
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return query
  select format(
           case when schema.oid is null
             then 'clients.%s.postgresql: the application has no schema "%s". Correct the name, or run the migration that creates it'
             else 'clients.%s.postgresql: its use of schema "%s" was revoked. Remove it from the setting, or run GRANT USAGE ON SCHEMA %2$I TO %1$I'
           end, rolname, declared)
    from jsonb_each(data_layer.applied_clients()) as client
    join pg_roles as role on rolname = client.key
   cross join jsonb_object_keys(client.value) as declared
    left join data_layer.client_schemas as schema on nspname = declared
   where has_schema_privilege(role.oid, schema.oid, 'usage') is not true
  union all
  select * from data_layer.open_schemas where data_layer.applied_clients() <> '{}';
end $$;
