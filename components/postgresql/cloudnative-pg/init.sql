-- Completes the database that the operator has created; idempotent.
\set app `cat "$CREDENTIALS/app/username"`

-- The watchdog reads the state of replication with this role, which can copy all data anyway.
grant pg_read_all_stats to streaming_replica;
alter role :"app" createdb;

-- One transaction: ownership.sql drops its trigger first, while the application runs.
begin;
\ir ownership.sql
commit;
