-- PostgreSQL publishes the changes of a partition as changes of its partitioned table. In a snapshot, Debezium would read both. So
-- cdc_user may read the partitioned table, which includes all its rows, but not a partition by its own name.
create or replace function debezium.set_read_right(table_id regclass) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  reader regrole;
  is_partition boolean;
  may_read boolean;
begin
  -- Only the role's own right counts: a right that it has through PUBLIC cannot be revoked from it.
  select own, coalesce(c.relispartition, (select count(*) > 1 from pg_partition_ancestors(table_id))),
         coalesce(c.relacl @> makeaclitem(own, c.relowner, 'select', false), has_table_privilege(own, table_id, 'select'))
    into reader, is_partition, may_read
    from debezium.declaration d cross join to_regrole(quote_ident(d.role)) own
    left join pg_class c on c.oid = table_id and (c.xmax = 0 or debezium.is_current(c.xmax));
  if may_read = is_partition then
    -- GRANT takes no lock itself. Without one, another session's DDL could fail with "tuple concurrently updated".
    execute format('lock table only %s in share update exclusive mode', table_id);
    execute format(case when is_partition then 'revoke select on %s from %s' else 'grant select on %s to %s' end, table_id, reader);
  end if;
end $$;
