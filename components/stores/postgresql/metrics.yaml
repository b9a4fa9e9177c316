# Custom metrics, in the format that postgres_exporter and CloudNativePG share. CloudNativePG adds the prefix cnpg_.
bana_capture:
  master: true
  # Only CloudNativePG reads this key. Its servers run before the Job that creates the function.
  predicate_query: select exists (select from pg_catalog.pg_proc where proname = 'captured_until')
  query: select extract(epoch from pg_catalog.now() - debezium.captured_until())::float8 as age_seconds
  metrics:
    - age_seconds:
        usage: GAUGE
        description: Age of the newest commit that is known to have come through the slot into Kafka.
bana_capture_open:
  master: true
  predicate_query: select exists (select from pg_catalog.pg_proc where proname = 'open_gaps')
  query: select debezium.open_gaps()::float8 as gaps
  metrics:
    - gaps:
        usage: GAUGE
        description: Reasons why consumers of change events may lack rows or deletes.

# The following queries apply the rules of the checks in problems/. Each has the same few series however many tables and sessions
# there are, also when all is well. Those without `master` run on the replicas too.
bana_id:
  master: true
  query: |
    select counter, max(age)::float8 as age,
           least(greatest(500e6, 1.25 * pg_catalog.current_setting(setting)::bigint), 1500e6)::float8 as warning_age
      from pg_catalog.pg_database,
           lateral (values ('transaction', pg_catalog.age(datfrozenxid), 'autovacuum_freeze_max_age'),
                           ('multixact', pg_catalog.mxid_age(datminmxid), 'autovacuum_multixact_freeze_max_age')) as ages (counter, age, setting)
     where datconnlimit <> -2 group by counter, setting
  metrics:
    - counter:
        usage: LABEL
        description: Either transaction or multixact.
    - age:
        usage: GAUGE
        description: Age of the oldest ID in any database. PostgreSQL refuses writes shortly before 2147483647.
    - warning_age:
        usage: GAUGE
        description: The age that autovacuum should never let a database reach.
bana_sequence:
  master: true
  predicate_query: select exists (select from pg_catalog.pg_proc where proname = 'sequence_use')
  query: select data_layer.sequence_use() as used_ratio
  metrics:
    - used_ratio:
        usage: GAUGE
        description: Largest share of its range that a sequence of the application's database has used.
bana_replay:
  master: true
  query: |
    select coalesce(extract(epoch from max(replay_lag)), 0)::float8 as lag_seconds
      from pg_catalog.pg_stat_replication join pg_catalog.pg_stat_activity using (pid)
     where datid is null and replay_lsn < sent_lsn
  metrics:
    - lag_seconds:
        usage: GAUGE
        description: How far the replay of the slowest replica is behind the primary.
bana_lock:
  query: |
    select coalesce(extract(epoch from pg_catalog.now() - min(waitstart)), 0)::float8 as wait_seconds
      from pg_catalog.pg_locks join pg_catalog.pg_stat_activity using (pid)
     where not granted and backend_type = 'client backend'
       and locktype not in ('advisory', 'virtualxid') and mode <> 'ShareUpdateExclusiveLock'
  metrics:
    - wait_seconds:
        usage: GAUGE
        description: Longest wait for a lock, without advisory locks and maintenance.
bana_old:
  query: |
    select count(*)::float8 as transactions
      from pg_catalog.pg_stat_activity
     where backend_type = 'client backend'
       and pg_catalog.now() - xact_start >
           case when application_name in ('pg_dump', 'pg_restore') or usename = 'cdc_user' or wait_event = 'advisory'
                  or pid in (select pid from pg_catalog.pg_stat_progress_vacuum union all select pid from pg_catalog.pg_stat_progress_create_index)
                then interval '12 hours' else interval '1 hour' end
  metrics:
    - transactions:
        usage: GAUGE
        description: Transactions that are older than an hour, or than twelve hours for dumps, snapshots and maintenance.
bana_damaged:
  query: |
    select count(*)::float8 as databases
      from pg_catalog.pg_stat_database as damaged
      left join pg_catalog.pg_database as database on database.oid = damaged.datid and datallowconn
      join pg_catalog.pg_stat_database as recorded on recorded.datname = coalesce(database.datname, 'postgres')
     where damaged.checksum_last_failure > coalesce(recorded.stats_reset, '-infinity')
  metrics:
    - databases:
        usage: GAUGE
        description: Databases with a checksum failure for which no repair has been recorded.
