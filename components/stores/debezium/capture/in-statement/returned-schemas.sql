-- PostgreSQL takes a dropped schema out of the publication. When a migration creates the schema again, or gives its name to another
-- one, the schema is published in the same transaction.
create or replace function debezium.publish_schemas(schemas oid[]) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  returned record;
begin
  for returned in
    select given::regnamespace as schema, d.publication, d.role
      from unnest(schemas) given, debezium.declaration d join pg_publication p on p.pubname = d.publication
     where given in (select to_regnamespace(quote_ident(name)) from debezium.unpublished_schemas() name)
       and not p.puballtables and not exists (select from pg_publication_namespace s where (s.pnpubid, s.pnnspid) = (p.oid, given))
  loop
    begin
      execute format('grant usage on schema %s to %I', returned.schema, returned.role);
      execute format('alter publication %I add tables in schema %s', returned.publication, returned.schema);
    exception when duplicate_object then
      -- The schema was published after this transaction took its snapshot.
    end;
  end loop;
end $$;
