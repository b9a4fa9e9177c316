-- Removes former clients, and applies what has changed in the rights of the others.

-- A removed client loses its login, then its sessions, which the poolers keep open. What it owns, such as large objects, stays.
select format('alter role %I nologin', rolname) from pg_temp.client_roles where not is_declared
\gexec
select pg_terminate_backend(pid, 10000) from pg_stat_activity
 where usesysid in (select oid from pg_temp.client_roles where not is_declared or datname <> current_database());
do $$
declare
  client name;
begin
  for client in select rolname from pg_temp.client_roles where not is_declared loop
    execute format(
      'reassign owned by %I to %s; drop owned by %1$I',
      client, (select datdba::regrole from pg_database where datname = current_database())
    );
    begin
      execute format('drop role %I', client);
    exception when dependent_objects_still_exist then
      raise warning 'role % has objects or rights in another database, and stays without a login', client;
    end;
  end loop;
end $$;

-- One transaction: the rights never differ from their record. That is a function, because a table would stop the application's pg_dump.
begin;
do $$
declare
  declared constant jsonb := (
    select coalesce(jsonb_object_agg(key, value), '{}')
      from jsonb_each(current_setting('data_layer.declared')::jsonb -> 'clients') join pg_temp.client_roles on rolname = key
  );
  applied jsonb;
  client record;
  granted record;
begin
  for client in select * from pg_temp.client_roles where is_declared loop
    applied := '{}';
    if to_regproc('data_layer.applied_clients') is null then
      -- Release 0.4 kept no record, but gave the superuser and other roles default privileges on sequences in each declared schema.
      for granted in
        select defaclrole::regrole as maker, nspname, case when bool_or(privilege_type = 'USAGE') then 'write' else 'read' end as access
          from pg_default_acl join pg_namespace as schema on schema.oid = defaclnamespace, aclexplode(defaclacl)
         where defaclobjtype = 'S' and grantee = client.oid and defaclrole <> nspowner
         group by 1, 2
      loop
        applied := applied || jsonb_build_object(granted.nspname, granted.access);
        execute format('alter default privileges for role %s in schema %I revoke all on sequences from %I', granted.maker, granted.nspname, client.rolname);
      end loop;
    -- A role without any right is new, whatever the record says of its name.
    elsif exists (select from pg_shdepend where refobjid = client.oid and deptype = 'a') then
      applied := data_layer.applied_clients() -> client.rolname;
    end if;
    execute format('grant connect on database %I to %I', current_database(), client.rolname);
    perform data_layer.change_schema(client.rolname, applied ->> nspname, declared -> client.rolname ->> nspname, oid)
       from data_layer.client_schemas;
  end loop;
  execute format(
    'create or replace function data_layer.applied_clients() returns jsonb stable set search_path = pg_catalog, pg_temp return %L::jsonb', declared
  );
end $$;
revoke all on all functions in schema data_layer from public;

drop event trigger if exists note_schemas;
drop event trigger if exists follow_migration;
select data_layer.applied_clients() <> '{}' as has_clients \gset
\if :has_clients
  \set changes '''ALTER SCHEMA'', ''ALTER TABLE'', ''ALTER VIEW'', ''ALTER MATERIALIZED VIEW'', ''ALTER FOREIGN TABLE'', ''ALTER SEQUENCE'', ''ALTER EXTENSION'', ''CREATE VIEW'''
  create event trigger note_schemas on ddl_command_start when tag in (:changes) execute function data_layer.note_schemas();
  -- Triggers fire in the order of their names: this one before hand_over_new_objects, which changes the owner.
  create event trigger follow_migration on ddl_command_end
    when tag in (:changes, 'CREATE SCHEMA', 'CREATE TABLE', 'CREATE TABLE AS', 'SELECT INTO', 'CREATE MATERIALIZED VIEW',
                 'CREATE FOREIGN TABLE', 'IMPORT FOREIGN SCHEMA', 'CREATE SEQUENCE')
    execute function data_layer.follow_migration();
  alter event trigger note_schemas enable always;
  alter event trigger follow_migration enable always;
\endif
commit;
