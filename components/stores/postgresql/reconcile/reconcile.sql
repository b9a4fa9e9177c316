-- Brings the application's database to what DECLARED says; idempotent. The update repeats its warnings.
\ir logins.sql
-- Their own Job has passed over the clients whose roles were created only now.
\set has_generations `[ -e "$CREDENTIALS/generations/logins" ] && echo on || echo off`
\if :has_generations
  \ir generations.sql
\endif
\ir timeouts.sql
\i locks.sql
\ir rights.sql
\ir migrations.sql
\ir changes.sql
\ir clients.sql
\ir extensions.sql

-- Last, so that one client's trouble holds up nothing for the others.
do $$
declare
  problem text;
begin
  for problem in select * from data_layer.client_problems() except table data_layer.open_schemas loop
    raise warning '%', problem;
  end loop;
  for problem in select datname from pg_temp.client_databases where client is null loop
    raise warning 'clients: the database % is kept, although no client owns it. Declare it again, or run DROP DATABASE % as postgres',
      problem, quote_ident(problem);
  end loop;
  select string_agg(reason, '; ') into problem from (
    select format('clients.%s: a role of this name exists already. Rename or drop it, or give the client another name', rolname)
      from pg_roles
     where current_setting('data_layer.verifiers')::jsonb ? rolname and oid not in (select oid from pg_temp.client_roles)
    union all
    select format('clients.%s.postgresql.database: the database %s exists already, and the data layer did not create it. Choose another name',
                  rolname, datname)
      from pg_temp.wanted_databases join pg_database using (datname) where oid not in (select oid from pg_temp.client_databases)
    union all
    select * from data_layer.open_schemas where current_setting('data_layer.declared')::jsonb -> 'clients' <> '{}'
  ) as refused (reason);
  if problem is not null then
    raise '%, and update again', problem;
  end if;
end $$;
