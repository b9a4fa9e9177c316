-- COPY writes a page of rows as one WAL record, so their events have the same position. When Debezium before 3.6 resumes from such a position,
-- it skips the rest of those rows: https://github.com/debezium/dbz/issues/1554. The first heartbeat of each session calls this function, which
-- sends that table again. Only inserts are lost, so that repairs every copy.
create or replace function debezium.note_interrupted_copy() returns void
  language plpgsql set search_path = pg_catalog, pg_temp set event_triggers = off as $$
declare
  resumed constant pg_lsn := (
    select substring(a.query from ' LOGICAL ([0-9A-F]+/[0-9A-F]+)')
      from debezium.declaration d join pg_replication_slots s on s.slot_name = d.slot join pg_stat_activity a on a.pid = s.active_pid
  );
  file text[];
  copied regclass;
begin
  begin
    create extension if not exists pg_walinspect schema debezium;
    execute format($query$
      select regexp_match(block_ref, 'rel (\d+)/\d+/(\d+)') from %s.pg_get_wal_record_info($1) where record_type ^@ 'MULTI_INSERT'
    $query$, (select extnamespace::regnamespace from pg_extension where extname = 'pg_walinspect')) into file using resumed;
    raise sqlstate 'UNDO1';
  exception
    -- This rolls the extension back, so that it is in no dump.
    when sqlstate 'UNDO1' then null;
    -- An error in the heartbeat would stop capture. PostgreSQL may have removed that WAL, which it does only after Debezium has read past it.
    when others then raise log 'change data capture could not read the WAL record at %, where Debezium resumed: %', resumed, sqlerrm;
  end;
  copied := pg_filenode_relation(file[1]::oid, file[2]::oid);
  insert into debezium.request (table_id, is_held)
  select id, false from debezium.declared_table where id = coalesce(pg_partition_root(copied), copied);
end $$;
