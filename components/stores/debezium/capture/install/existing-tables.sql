-- Applies the dispatcher's rules to the tables that exist already. Each table has its own transaction: a Job that holds one table while it
-- waits for another could deadlock the application.
do $$
declare
  pending oid[] := array(select id from unnest(debezium.all_tables()) id order by (select count(*) from pg_partition_ancestors(id)));
  busy oid[];
  table_id oid;
begin
  for round in 1..5 loop
    busy := '{}';
    foreach table_id in array pending loop
      set local plan_cache_mode = force_generic_plan;
      set local enable_seqscan = off;
      begin
        if debezium.is_published(table_id) and debezium.change_of_read_right(table_id) is not null then
          perform pg_temp.lock_rights(table_id);
        end if;
        if not debezium.prepare_table(table_id) then
          busy := busy || table_id;
        end if;
      exception
        when undefined_table or invalid_schema_name then
          -- A migration has just renamed or dropped the table, and the dispatcher has already handled it.
        when lock_not_available then
          -- A table must be prepared before it is published, so in that case the Job starts again. Other tables never fail the update.
          if exists (select from debezium.unpublished_schemas())
             or not exists (select from pg_publication p join debezium.declaration d on d.publication = p.pubname) then
            raise;
          end if;
          busy := busy || table_id;
      end;
      commit;
    end loop;
    if busy = '{}' then
      return;
    end if;
    pending := debezium.with_descendants(busy);
    perform pg_sleep(0.5);
  end loop;
  raise warning 'change data capture could not lock %. `npm run status` says what is left to do', debezium.listed(busy::regclass[]::text[]);
end $$;
