-- The sessions at the head of the longest lock queues. metrics.yaml chooses the waiting sessions by the same rule, but ignores advisory locks.
with recursive waiting as (
  select pid, now() - waitstart as waited, locktype = 'advisory' as is_advisory
    from pg_locks join pg_stat_activity using (pid)
   where not granted and backend_type = 'client backend'
     -- CREATE INDEX CONCURRENTLY waits for virtual transaction IDs, and it and VACUUM wait for a lock in this mode, without
     -- holding up any read or write.
     and locktype <> 'virtualxid' and mode <> 'ShareUpdateExclusiveLock'
), blocked as materialized (
  select distinct pid, unnest(pg_blocking_pids(pid)) as blocker from pg_locks where not granted
), chain (waiter, pid) as (
  select pid, blocker from waiting join blocked using (pid)
  union
  select waiter, blocker from chain join blocked using (pid)
), head as (
  -- Of several sessions that hold the lock, the one with the oldest transaction is the least likely to end by itself.
  select distinct on (waiter) waiter, pid from chain left join pg_stat_activity using (pid)
   where pid not in (select pid from blocked) order by waiter, xact_start, pid
), queue as (
  select head.pid, count(*) as sessions, max(waited) as waited, max(waited) filter (where not is_advisory) as waited_for_data
    from head join waiting on waiting.pid = waiter group by head.pid
)
select format('failure: [lock-queue] %s up to %s s for a lock on %s. %s',
         case when sessions = 1 then '1 session has waited' else sessions || ' sessions have waited' end,
         extract(epoch from waited)::bigint, :'pod',
         case when queue.pid = 0 then 'A prepared transaction holds it. Commit it or roll it back, after you have found it: '
              when session.backend_type = 'startup' then 'The replica has replayed the lock from the primary, where a transaction'
                ' such as a migration holds it until it ends. Find that transaction: '
              else format('The first blocker is %s. If it must not finish, end it, which rolls back its transaction: ', :session)
         end || case when session.backend_type = 'startup' then
           'kubectl exec --namespace nx-persistent service/nx-postgresql-primary -- psql --username=postgres --command "select distinct'
           ' pid, usename, application_name, state, xact_start from pg_locks join pg_stat_activity using (pid)'
           ' where granted and locktype = ''relation'' and mode = ''AccessExclusiveLock''"'
         else (select :command from (select 'postgres' as datname,
           case when queue.pid = 0 then 'table pg_prepared_xacts' else format('select pg_terminate_backend(%s)', queue.pid) end as statement)) end)
  from queue left join pg_stat_activity as session using (pid)
 -- A queue of 20 is about to use up a pool, and the pooler's check would then fail without naming the cause. Applications wait for
 -- advisory locks by design, so those count only in such a queue.
 where waited_for_data > interval '30 seconds'
    or sessions >= 20 and (waited_for_data > interval '5 seconds' or waited > interval '30 seconds')
 order by sessions desc, waited desc limit 5;
