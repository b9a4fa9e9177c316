-- The exporters' role, which can read statistics and no data; idempotent.
\set role `cat "$CREDENTIALS/metrics/username"`
\set password `cat "$CREDENTIALS/metrics/password"`

select format('create role %I', :'role')
 where not exists (select from pg_roles where rolname = :'role')
\gexec
alter role :"role" login connection limit 5 password :'password';
grant pg_monitor to :"role";

\i sequence-use.sql
