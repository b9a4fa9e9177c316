-- How the Job brings existing objects from data_layer.former_clients() to data_layer.applied_clients(). Each object has a transaction of
-- its own, so the Job never holds one while it waits for another. The next attempt goes on where this one has stopped.

-- A role without any right is new, whatever the records say of its name.
create function pg_temp.has_rights(role oid) returns boolean
  return exists (select from pg_shdepend where refobjid = role and deptype = 'a');

create function pg_temp.unfinished_changes() returns table (client text, role oid, schema text, former text, access text)
  language plpgsql as $$
begin
  return query
  select key, own.oid, name, had, has
    from jsonb_each(data_layer.former_clients()) join pg_temp.client_roles as own on rolname = key,
         coalesce(data_layer.applied_clients() -> key, '{}') as applied, jsonb_object_keys(value || applied) as name,
         data_layer.access_in(value, name) as had, data_layer.access_in(applied, name) as has
   where had is distinct from has and pg_temp.has_rights(own.oid);
end $$;

create function pg_temp.needs_change(role oid, former text, access text, relation pg_class) returns boolean language sql as $$
  select exists (
    select from concat(case when relation.relkind = 'S' then 'sequence' else 'table' end) as kind,
           data_layer.privileges_of(former, kind) as had, data_layer.privileges_of(access, kind) as has, unnest(had || has) as privilege
     where (privilege = any (had)) <> (privilege = any (has)) and (privilege = any (has)) <> exists (
       select from (
         select relation.relacl
         union all
         -- REVOKE on a table also takes the rights on its columns.
         select attacl from pg_attribute where attrelid = relation.oid and privilege = any (had)
       ) as lists (acl), aclexplode(acl) where grantee = role and lower(privilege_type) = privilege
     )
  );
$$;

create procedure pg_temp.finish_changes() language plpgsql as $$
declare
  change record;
begin
  if data_layer.former_clients() is null then
    return;
  end if;
  -- The second pass is for what migrations have created or renamed during the first.
  for pass in 1..2 loop
    for change in select * from pg_temp.unfinished_changes() loop
      perform pg_temp.lock_catalog('pg_namespace'), pg_temp.lock_catalog('pg_default_acl');
      perform data_layer.change_defaults(change.client, change.former, change.access, oid) from pg_namespace where nspname = change.schema;
      commit;
    end loop;
    for change in
      select unfinished.*, relation.oid from pg_temp.unfinished_changes() as unfinished
        join pg_class as relation on relnamespace = to_regnamespace(quote_ident(schema))
       where relkind in ('r', 'p', 'v', 'm', 'f', 'S') and pg_temp.needs_change(role, former, access, relation)
       order by relation.oid
    loop
      perform pg_temp.lock_rights(change.oid);
      perform data_layer.change_relation(change.client, change.former, change.access, change.oid, to_regnamespace(quote_ident(change.schema)));
      commit;
    end loop;
    perform pg_temp.await_migrations(array(select schema from pg_temp.unfinished_changes())) where pass = 1;
  end loop;
  perform pg_temp.record_clients('former_clients', null);
end $$;
