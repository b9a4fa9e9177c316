-- Completes the database that the operator has created; idempotent.
\set app `cat "$CREDENTIALS/app/username"`

-- The watchdog reads the state of replication with this role, which can copy all data anyway.
grant pg_read_all_stats to streaming_replica;
select format('alter role %I createdb', rolname) from pg_roles where rolname = :'app' and not rolcreatedb
\gexec

\ir ownership.sql
