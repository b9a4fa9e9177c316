-- PostgreSQL publishes the changes of a partition as changes of its partitioned table. In a snapshot, Debezium would read both. So
-- cdc_user may read the partitioned table, which includes all its rows, but not a partition by its own name.
-- This function returns the GRANT or REVOKE that a published table needs, or null.
create or replace function debezium.change_of_read_right(table_id regclass) returns text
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
  return case when is_partition and may_read then format('revoke select on %s from %s', table_id, reader)
              when not (is_partition or may_read) then format('grant select on %s to %s', table_id, reader) end;
end $$;
