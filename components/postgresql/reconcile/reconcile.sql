-- Brings the application's database to what DECLARED says; idempotent. The file VERIFIERS has the clients' passwords.
\set ON_ERROR_STOP on
-- The update shows the last line of a failure.
\set VERBOSITY terse
\getenv declared DECLARED
\set verifiers `cat "$VERIFIERS"`
\o /dev/null

-- The SQL contains the verifiers: it must not be logged, nor recorded by pg_stat_statements.
set log_statement = 'none';
set log_min_duration_statement = -1;
set log_min_duration_sample = -1;
set log_transaction_sample_rate = 0;
set log_min_error_statement = 'panic';
set pg_stat_statements.track = 'none';
set pgaudit.log = 'none';
set client_min_messages = warning;

-- psql puts no variables into a DO block.
set data_layer.declared = :'declared';
set data_layer.verifiers = :'verifiers';

\ir timeouts.sql
\ir clients.sql
\ir extensions.sql

-- Last, so that a wrong name holds up no revocation.
do $$
declare
  missing record;
begin
  select client, schema into missing from pg_temp.declared_rights where namespace is null;
  if found then
    raise 'clients.%.postgresql: the application owns no schema "%". Correct the name, or create the schema first, and update again',
      missing.client, missing.schema;
  end if;
end $$;
