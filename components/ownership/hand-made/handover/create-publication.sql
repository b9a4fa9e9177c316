-- Publishes only tables that are published already: without a replica identity, any other would refuse updates. cdc.sql adds the rest.
do $$
begin
  if not exists (select from pg_publication where pubname = {{publication}}) then
    execute format(
      'create publication %I %s with (publish_via_partition_root = true)', {{publication}},
      (select 'for table ' || string_agg('only ' || oid::regclass, ', ') from pg_class where oid = any ({{tables}}))
    );
  end if;
end $$;
