-- For Jobs that change rights while the application runs. Include it with `\i locks.sql`; its functions last for the session.

-- GRANT and REVOKE lock nothing, so a statement of the application that changed the same catalog row would fail with "tuple concurrently
-- updated". A lock on the catalog makes that statement wait instead. It holds up all other DDL too, so change one object and commit.
create function pg_temp.lock_catalog(catalog regclass) returns void language plpgsql as $$
begin
  -- The lock must not last until a disk or a replica has answered. The Job's next ordinary commit waits for both.
  set local synchronous_commit = off;
  execute format('lock table %s in share row exclusive mode', catalog);
end $$;

-- Waits for a migration of this table first, so that nobody else has to wait meanwhile. Queries and writes go on.
create function pg_temp.lock_rights(relation regclass) returns void language plpgsql as $$
declare
  target constant record := pg_identify_object('pg_class'::regclass, relation, 0);
begin
  if target.type = 'table' then
    begin
      execute format('lock table only %s in access share mode', target.identity);
    exception when undefined_table or invalid_schema_name then
      -- That migration has renamed or dropped the table.
      perform pg_temp.lock_rights(relation);
    end;
  end if;
  perform pg_temp.lock_catalog('pg_class');
end $$;

create function pg_temp.grant_connect(role name) returns void language plpgsql as $$
begin
  if not exists (
    select from pg_database, aclexplode(datacl)
     where datname = current_database() and grantee = quote_ident(role)::regrole and privilege_type = 'CONNECT'
  ) then
    perform pg_temp.lock_catalog('pg_database');
    execute format('grant connect on database %I to %I', current_database(), role);
  end if;
end $$;

-- An open transaction may have created a table under the former declaration, and the Job cannot see that table yet. Such a transaction
-- has a lock on the schema, which may itself be new. This function waits for it without holding up anybody.
create function pg_temp.await_migrations(schemas text[]) returns void language plpgsql as $$
declare
  transactions constant text[] := array(
    select virtualtransaction from pg_locks, unnest(schemas) as schema
     where classid = 'pg_namespace'::regclass and database = (select oid from pg_database where datname = current_database())
       and pid is distinct from pg_backend_pid()
       and coalesce(objid = to_regnamespace(quote_ident(schema)), objid not in (select oid from pg_namespace))
  );
  job constant text := current_setting('application_name');
  blocker integer;
begin
  for attempt in 1..30 loop
    select min(coalesce(pid, 0)) into blocker from pg_locks where virtualtransaction = any (transactions);
    -- PostgreSQL does not know of this wait, so blockers.sql reads the PID from the session's name.
    perform set_config('application_name', concat_ws(' awaits ', job, blocker), true);
    if blocker is null then
      return;
    end if;
    perform pg_sleep(0.1);
  end loop;
  raise lock_not_available using message = 'a migration is still open';
end $$;
