-- PostgreSQL takes a dropped schema out of the publication. When a migration makes it again, it is published in the same transaction.
create or replace function debezium.publish_returned_schemas() returns event_trigger
  language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
declare
  returned record;
begin
  for returned in
    select n.nspname as schema, d.publication, d.role
      from pg_namespace n, debezium.declaration d join pg_publication p on p.pubname = d.publication
     where n.nspname in (select debezium.unpublished_schemas())
       and n.oid in (select objid from pg_event_trigger_ddl_commands() where classid = 'pg_namespace'::regclass)
       and not p.puballtables and not exists (select from pg_publication_namespace s where (s.pnpubid, s.pnnspid) = (p.oid, n.oid))
  loop
    execute format('grant usage on schema %I to %I', returned.schema, returned.role);
    execute format('alter publication %I add tables in schema %I', returned.publication, returned.schema);
    -- A renamed schema brings its tables.
    perform debezium.identify_rows(null), debezium.hide_partitions();
  end loop;
end $$;
revoke all on function debezium.publish_returned_schemas from public;
drop event trigger if exists publish_returned_schemas;
create event trigger publish_returned_schemas on ddl_command_end when tag in ('CREATE SCHEMA', 'ALTER SCHEMA')
  execute function debezium.publish_returned_schemas();
