-- The LSN of the last captured change before the new slot, among those that the former slot has not confirmed. It reads a temporary
-- copy of the former slot, which is in use.
select from pg_copy_logical_replication_slot({{formerSlot}}, 'nx_takeover', true, 'test_decoding');
select lsn - '0/0'
  from pg_logical_slot_peek_changes('nx_takeover', (select confirmed_flush_lsn from pg_replication_slots where slot_name = {{slot}}), null)
       with ordinality
 where substring(data from '^table (.+?): (?:INSERT|UPDATE|DELETE):') in (
   select oid::regclass::text from pg_class where coalesce(pg_partition_root(oid), oid) = any ({{tables}})
 )
 order by ordinality desc limit 1;
