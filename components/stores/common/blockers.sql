-- Prints the sessions for which the session named `job` waits, until sql-job.sh ends psql. Their queries are left out, because they
-- can contain the application's data.
select 'blocked by ' || string_agg(distinct
         case when pid = 0 then 'a prepared transaction (see pg_prepared_xacts)'
              else format('the session with PID %s (user %s, application %s, %s, transaction open for %s seconds)',
                          pid, to_json(coalesce(usename, backend_type)), to_json(application_name), state,
                          extract(epoch from clock_timestamp() - xact_start)::integer) end, ' and ')
  from (
    select unnest(pg_blocking_pids(pid)) as pid from pg_stat_activity where application_name = :'job' and wait_event_type = 'Lock'
    union
    -- See await_migrations in locks.sql.
    select substring(application_name from ' awaits (\d{1,9})$')::integer from pg_stat_activity
     where application_name ^@ (:'job' || ' awaits ') and usename = current_user
  ) as blocker
  left join pg_stat_activity using (pid)
having count(*) > 0
\watch 0.05
