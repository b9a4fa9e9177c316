-- A commit is in the WAL before queries can see it, for as long as it waits for the disk or a synchronous replica. A snapshot that reads
-- in between has the former rows, although the stream has already passed that commit. So every snapshot first waits for such commits.

-- Waits for the transactions that may be committing now, and that have written to one of these tables. Null means any table.
create or replace function debezium.await_commits(tables oid[]) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  -- PostgreSQL does not show whether a backend that waits for nothing is committing. After this time, it counts as a long statement.
  patience constant interval := '1 second';
  deadline timestamptz := clock_timestamp() + patience;
  awaited text[];
  events text[];
begin
  loop
    perform pg_stat_clear_snapshot();
    select array_agg(statement), array_agg(lower(wait_event)) into awaited, events
      from pg_stat_activity, concat_ws(' ', pid, backend_xid, state_change) statement
     where datname = current_database() and pid <> pg_backend_pid()
       -- COMMIT PREPARED has neither the ID nor the locks of its transaction.
       and (backend_xid is not null or wait_event = 'SyncRep')
       and (state ^@ 'idle' or wait_event_type in ('Lock', 'Client') or wait_event = 'PgSleep') is not true
       and case when awaited is not null then statement = any (awaited)
                when tables is null or backend_xid is null then true
                else pid in (select pid from pg_locks where relation = any (tables) and mode <> 'AccessShareLock') end;
    if 'syncrep' = any (events) then
      deadline := clock_timestamp() + patience;
    end if;
    exit when awaited is null or clock_timestamp() > deadline and not events && '{walwrite,walsync}';
    perform pg_sleep(0.005);
  end loop;
end $$;
