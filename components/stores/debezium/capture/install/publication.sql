-- Updates the publication and the existing tables to match the settings.

do $$
declare
  missing constant text := (select string_agg(problem, '; ') from debezium.problems_of_schemas() problem);
begin
  if missing is not null then
    raise exception using message = missing;
  end if;
end $$;

select format('select pg_temp.lock_catalog(''pg_namespace''); grant usage on schema %I to %I', schema, :'cdc_user')
  from unnest(string_to_array(:'schemas', ' ')) as schema
 where not exists (select from pg_namespace, aclexplode(nspacl) where nspname = schema and grantee = quote_ident(:'cdc_user')::regrole)
\gexec
select format('alter default privileges for role %I in schema %I grant select on tables to %I', :'app_user', schema, :'cdc_user')
  from unnest(string_to_array(:'schemas', ' ')) as schema
 where not exists (
   select from pg_default_acl, aclexplode(defaclacl)
    where defaclrole = quote_ident(:'app_user')::regrole and defaclnamespace = to_regnamespace(quote_ident(schema)) and defaclobjtype = 'r'
      and grantee = quote_ident(:'cdc_user')::regrole
 )
\gexec

-- A table needs its replica identity before it is published, or its updates would fail in between.
select pg_temp.await_migrations(array(select debezium.unpublished_schemas()));
\ir existing-tables.sql

-- A publication of whole schemas includes tables that are created later, and only a superuser can create it. If the publication is missing,
-- the slot must be dropped too: PostgreSQL 17 looks up the publication as of the time of each change, and ends the stream at the first
-- change that was made without the publication.
select pg_terminate_backend(active_pid, 10000) from pg_replication_slots
 where slot_name = :'slot' and active_pid is not null
   and not exists (select from pg_publication where pubname = :'publication');
select pg_drop_replication_slot(slot_name) from pg_replication_slots
 where slot_name = :'slot' and not exists (select from pg_publication where pubname = :'publication');

select not exists (
  select from pg_publication p
   where pubname = :'publication' and pubviaroot and pubinsert and pubupdate and pubdelete and pubtruncate
     and coalesce(to_jsonb(p) ->> 'pubgencols' = 's', true) and not exists (select from pg_publication_rel where prpubid = p.oid)
     and array(select pnnspid from pg_publication_namespace where pnpubid = p.oid order by 1)
       = array(select oid from pg_namespace where nspname = any (string_to_array('debezium ' || :'schemas', ' ')) order by 1)
) as publication_differs
\gset
begin;
\if :publication_differs
  select format('create publication %I', :'publication') where not exists (select from pg_publication where pubname = :'publication')
  \gexec
  alter publication :"publication" set (publish_via_partition_root = true, publish = 'insert, update, delete, truncate');
  -- From PostgreSQL 18 on, `replica identity full` includes the generated columns, so the publication must have them.
  select format('alter publication %I set (publish_generated_columns = stored)', :'publication')
   where current_setting('server_version_num')::int >= 180000
  \gexec
  select format('alter publication %I set tables in schema debezium, %s', :'publication', string_agg(quote_ident(schema), ', '))
    from unnest(string_to_array(:'schemas', ' ')) as schema
  \gexec
\endif
commit;
select debezium.read_journal(all_tables => true);
-- Some rules apply only to tables that are captured already.
\if :publication_differs
  \ir existing-tables.sql
\endif

do $$
declare
  found_problem text;
begin
  for found_problem in select problem from debezium.problems_of_all_names() loop
    if found_problem ^@ 'applications may write' then
      raise exception using message = found_problem;
    end if;
    raise warning using message = found_problem;
  end loop;
end $$;
