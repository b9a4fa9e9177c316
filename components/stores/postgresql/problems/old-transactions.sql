-- The oldest transactions. Those of a replica hold back vacuum on the primary too. metrics.yaml chooses them by the same rule.
select format('warning: [old-transaction] on %s, %s keeps its locks, and can keep vacuum from removing dead rows. If it was forgotten,'
         ' end it, which rolls back its transaction: %s', :'pod', :session,
         (select :command from (select 'postgres' as datname, format('select pg_terminate_backend(%s)', pid) as statement)))
  from pg_stat_activity as session
 where backend_type = 'client backend'
   -- Dumps, Debezium's snapshots, maintenance and waits for an advisory lock take long by design.
   and now() - xact_start > case when application_name in ('pg_dump', 'pg_restore') or usename = 'cdc_user' or wait_event = 'advisory'
                                   or pid in (select pid from pg_stat_progress_vacuum union all select pid from pg_stat_progress_create_index)
                                 then interval '12 hours' else interval '1 hour' end
 order by xact_start limit 5;
