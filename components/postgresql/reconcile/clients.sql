-- A role for each of the setting `clients`, with exactly its declared rights on schemas, tables and sequences.

-- The comment tells these roles from those that people have made, which are never changed.
set data_layer.mark = 'client of the BANA data layer';

create temporary view client_roles as
select oid, rolname, current_setting('data_layer.declared')::jsonb -> 'clients' ? rolname as is_declared
  from pg_roles where shobj_description(oid, 'pg_authid') = current_setting('data_layer.mark');

-- Only the application's schemas can be granted: namespace is null for any other.
create temporary view declared_rights as
select client.key as client, schema, access.key = 'write' as writes, owned.oid as namespace, owned.nspowner as application
  from jsonb_each(current_setting('data_layer.declared')::jsonb -> 'clients') as client
 cross join jsonb_each(client.value) as access
 cross join jsonb_array_elements_text(access.value) as schema
  left join pg_namespace as owned
    on owned.nspname = schema and owned.nspowner = (select datdba from pg_database where datname = current_database());

-- A removed client loses its login, then its sessions, which the poolers keep open. What it owns, such as large objects, stays.
select format('alter role %I nologin', rolname) from pg_temp.client_roles where not is_declared
\gexec
select pg_terminate_backend(pid, 10000) from pg_stat_activity
 where usesysid in (select oid from pg_temp.client_roles where not is_declared);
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

-- One transaction: a client never lacks a right that it keeps.
do $$
declare
  client text;
  verifier text;
  statement text;
  open_schema name;
begin
  for client, verifier in select * from jsonb_each_text(current_setting('data_layer.verifiers')::jsonb) loop
    if not exists (select from pg_roles where rolname = client) then
      execute format('create role %I; comment on role %1$I is %L', client, current_setting('data_layer.mark'));
    elsif not exists (select from pg_temp.client_roles where rolname = client) then
      raise 'clients.%: somebody has made a role of this name. Rename or drop it, or give the client another name', client;
    end if;
    execute format('alter role %I login valid until ''infinity'' password %L', client, verifier);
    execute format('grant connect on database %I to %I', current_database(), client);

    -- ownership.sql gives new objects there to the application: a client's function would run with the application's rights.
    select nspname into open_schema from pg_namespace
     where nspowner = (select datdba from pg_database where datname = current_database())
       and has_schema_privilege('public', oid, 'create');
    if found then
      raise 'clients.%: every role may create objects in schema "%". Run REVOKE CREATE ON SCHEMA % FROM PUBLIC, and update again',
        client, open_schema, quote_ident(open_schema);
    end if;
  end loop;

  for statement in
    select distinct case granted.classid
             when 'pg_class'::regclass then format('revoke all on %s from %I cascade', granted.objid::regclass, role.rolname)
             when 'pg_namespace'::regclass then format('revoke all on schema %s from %I cascade', granted.objid::regnamespace, role.rolname)
             else format(
               'alter default privileges for role %s%s revoke all on %s from %I', later.defaclrole::regrole,
               ' in schema ' || nullif(later.defaclnamespace, 0)::regnamespace,
               case later.defaclobjtype when 'r' then 'tables' else 'sequences' end, role.rolname)
           end
      from pg_temp.client_roles as role
      join pg_shdepend as granted on granted.refobjid = role.oid and granted.deptype = 'a'
       and granted.dbid = (select oid from pg_database where datname = current_database())
      left join pg_default_acl as later on granted.classid = 'pg_default_acl'::regclass and later.oid = granted.objid
     where granted.classid in ('pg_class'::regclass, 'pg_namespace'::regclass) or later.defaclobjtype in ('r', 'S')
  loop
    execute statement;
  end loop;

  for statement in
    select format('grant usage on schema %I to %I; grant %s on all %s in schema %1$I to %2$I;', schema, rights.client, list, kind)
           || string_agg(format('alter default privileges for role %I in schema %I grant %s on %s to %I', maker.rolname, schema, list, kind, rights.client), ';')
      from pg_temp.declared_rights as rights
      join (
        values (false, 'tables', 'select'), (true, 'tables', 'select, insert, update, delete'),
               (false, 'sequences', 'select'), (true, 'sequences', 'select, usage')
      ) as privileges (writes, kind, list) using (writes)
      -- ownership.sql repeats the application's default privileges for the tables of others, but not for their columns' sequences.
      join pg_roles as maker
        on maker.oid = application or kind = 'sequences' and has_schema_privilege(maker.oid, namespace, 'create')
     group by schema, rights.client, list, kind
  loop
    execute statement;
  end loop;
end $$;
