-- Completes the database that the operator has created; idempotent.
\set app `cat "$CREDENTIALS/app/username"`

-- The watchdog reads the state of replication with this role, which can copy all data anyway.
grant pg_read_all_stats to streaming_replica;
-- Tools create databases from the database postgres, which CloudNativePG 1.31 no longer opens to every role.
select format('grant connect on database postgres to %I; alter role %1$I createdb', rolname)
  from pg_roles where rolname = :'app' and not rolcreatedb
\gexec

\ir ownership.sql
\i sequence-use.sql
