-- For a session whose SQL contains passwords: neither the log nor pg_stat_statements may have it.
set log_statement = 'none';
set log_min_duration_statement = -1;
set log_min_duration_sample = -1;
set log_transaction_sample_rate = 0;
set log_min_error_statement = 'panic';
set pg_stat_statements.track = 'none';
set pgaudit.log = 'none';
set password_encryption = 'scram-sha-256';
set client_min_messages = warning;
