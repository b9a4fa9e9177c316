-- What change data capture needs in the application's database; idempotent.
\getenv schemas CAPTURED_SCHEMAS
\getenv publication PUBLICATION
\getenv slot SLOT
\getenv app_user APP_USER
\getenv captured CAPTURED
\set reserved ''
\getenv reserved RESERVED_NAMES
\set cdc_user `cat "$CREDENTIALS/cdc/username"`
\set cdc_password `cat "$CREDENTIALS/cdc/password"`

-- The application could replace the functions in a schema of its own, and they run as superuser.
do $$
begin
  if exists (
    select from pg_namespace as schema join pg_roles as owner on owner.oid = schema.nspowner
     where schema.nspname = 'debezium' and not owner.rolsuper
  ) then
    raise 'the schema debezium of database % belongs to the application, and change data capture needs it. Move what you need in it'
      ' to another schema, then drop it with all that is left (drop schema debezium cascade), and run the update again',
      current_database();
  end if;
end $$;

select format('create role %I', :'cdc_user')
 where not exists (select from pg_roles where rolname = :'cdc_user')
\gexec
-- Row-level security would hide rows from snapshots in silence. The slot shows this role every row anyway.
alter role :"cdc_user" login replication bypassrls connection limit -1 valid until 'infinity' password :'cdc_password';
-- While a replica is away, PostgreSQL would warn of its inactive slot at every commit, in its log and to Debezium.
alter role :"cdc_user" set log_min_messages = error;
alter role :"cdc_user" set client_min_messages = error;
-- Debezium parses values as text, and misreads other formats. Its driver sets DateStyle, extra_float_digits and the encoding itself.
alter role :"cdc_user" set intervalstyle = postgres;
alter role :"cdc_user" set lc_monetary = 'C';

-- The heartbeat lets the slot advance while only other databases and tables are written to; signals request snapshots.
create schema if not exists debezium;
-- Not every database lets everybody connect.
grant connect on database :"DBNAME" to :"cdc_user";
grant usage on schema debezium to :"cdc_user";
create table if not exists debezium.heartbeat (
  id integer primary key default 1 check (id = 1),
  at timestamptz not null default now()
);
create table if not exists debezium.signal (
  id varchar(64) primary key,
  type varchar(32) not null,
  data text
);
-- Up to 0.4.0 the column was too short for a list of tables. Only once, because the lock waits for a snapshot that has read the table.
select 'alter table debezium.signal alter data type text'
  from pg_attribute where attrelid = 'debezium.signal'::regclass and attname = 'data' and atttypid <> 'text'::regtype
\gexec
grant select, insert, update on debezium.heartbeat, debezium.signal to :"cdc_user";
\ir declaration.sql
\ir freshness.sql
\ir gaps.sql
\ir heartbeat.sql
\ir requests.sql
\ir signals.sql
\ir follow.sql
\ir lost-worker.sql
\ir problems.sql

select format('grant usage on schema %I to %I', schema, :'cdc_user'),
       format('grant select on all tables in schema %I to %I', schema, :'cdc_user'),
       format('alter default privileges for role %I in schema %I grant select on tables to %I', :'app_user', schema, :'cdc_user')
  from unnest(string_to_array(:'schemas', ' ')) as schema
\gexec

-- A publication of schemas includes tables that are created later. Only a superuser can create it.
-- Without it the slot is of no use: PostgreSQL 17 looks up the publication as of the time of each change, and ends the
-- stream at a change from when there was none.
select pg_terminate_backend(active_pid, 10000) from pg_replication_slots
 where slot_name = :'slot' and active_pid is not null
   and not exists (select from pg_publication where pubname = :'publication');
select pg_drop_replication_slot(slot_name) from pg_replication_slots
 where slot_name = :'slot' and not exists (select from pg_publication where pubname = :'publication');
select format('create publication %I', :'publication')
 where not exists (select from pg_publication where pubname = :'publication')
\gexec
select format('alter publication %I set tables in schema debezium, %s', :'publication', string_agg(quote_ident(schema), ', '))
  from unnest(string_to_array(:'schemas', ' ')) as schema
\gexec

\ir replica-identity.sql
\ir partitions.sql
\ir topic-names.sql
\ir joined-tables.sql
\ir returned-schemas.sql

-- Two kinds of slot are replaced: one that fell further behind than max_slot_wal_keep_size, and one without failover,
-- which Debezium created because its own was lost.
select debezium.create_slot()
 where not exists (
   select from pg_replication_slots where slot_name = :'slot' and failover and wal_status is distinct from 'lost'
 );
\ir stale-slot.sql
