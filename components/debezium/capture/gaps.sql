-- Gaps that can hide deletes. Sending rows again does not repair those, so each stays until a person deletes its row.
create table if not exists debezium.lost_slot (noticed timestamptz not null default now());
-- Up to 0.5.0, a lost slot was the only cause.
alter table debezium.lost_slot
  add if not exists cause text not null default 'the replication slot was lost and was created again',
  add if not exists tables text[]; -- null for all captured tables

-- What the last heartbeat knew of Debezium.
create table if not exists debezium.reader (
  id integer primary key default 1 check (id = 1),
  session text, -- Each start of Debezium has its own.
  version text,
  prefix text, -- Of the topics. It is empty before there are any, and null after an upgrade.
  former_prefixes text[] not null default '{}',
  starts bigint not null default 0, -- The value of debezium.starts.
  active_at timestamptz not null default now(), -- It last started, got a signal, or worked on a snapshot.
  is_blocking boolean not null default false -- It got a blocking signal, and has not yet confirmed a position after that snapshot.
);
insert into debezium.reader select where not exists (select from debezium.reader);

-- Without a position, Debezium reads all tables and goes on from the end of the WAL. It reads this empty table first, with a query that
-- counts such starts. It rolls the transaction back, which only a sequence outlasts. After a crash, nextval() would skip numbers.
create table if not exists debezium.snapshot_start (id integer primary key);
create sequence if not exists debezium.starts minvalue 0;
create or replace function debezium.note_start() returns boolean
  language sql security definer set search_path = pg_catalog, pg_temp as $$
  select setval('debezium.starts', last_value + 1) > 0 from debezium.starts
$$;

create or replace function debezium.unnoticed_starts() returns bigint
  language sql set search_path = pg_catalog, pg_temp as $$
  select s.last_value - r.starts from debezium.starts s, debezium.reader r
$$;

-- Changes of any table may have been skipped.
create or replace function debezium.note_gap(cause text) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  insert into debezium.lost_slot (cause) values (note_gap.cause);
  call debezium.send_tables();
  update debezium.reader set active_at = now();
end $$;

-- Notices the gap that a start of Debezium may have left. The first heartbeat of each session calls it.
create or replace function debezium.note_session(former debezium.reader, prefix text) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  starts constant bigint := debezium.unnoticed_starts();
begin
  if not exists (select from debezium.declared_table) or starts = 1 and prefix <> all (former.former_prefixes || former.prefix) then
    return;
  elsif starts > 0 then
    -- That snapshot has sent all rows.
    insert into debezium.lost_slot (cause) values ('Debezium had no position, or that of an interrupted snapshot, and read all tables anew');
  elsif prefix <> former.prefix then
    perform debezium.note_gap(format('Debezium took up a position of the topics %s.* from another time or database', prefix));
  -- A blocking snapshot stored the end of the WAL as the position until 3.2.2: https://issues.redhat.com/browse/DBZ-9337
  elsif former.is_blocking and former.version !~ '^(3\.([3-9]|\d\d)|[4-9])\.' then
    perform debezium.note_gap('Debezium restarted during a blocking snapshot, and may have skipped changes');
  end if;
end $$;

-- The captured tables that a gap concerns.
create or replace function debezium.lost_tables() returns regclass[]
  language sql stable set search_path = pg_catalog, pg_temp as $$
  select array(
    select id from debezium.declared_table t where exists (select from debezium.lost_slot where coalesce(t.name = any (tables), true))
  )
$$;

create or replace function debezium.listed(names text[]) returns text
  language sql immutable set search_path = pg_catalog, pg_temp as $$
  select string_agg(name, ', ' order by name) filter (where number <= 30)
         || case when count(*) > 30 then format(' and %s more', count(*) - 30) else '' end
    from (select name, row_number() over (order by name) as number from unnest(names) name group by name) sorted
$$;

-- The command line that runs a statement as superuser. The statement must have no quotes and no names of users' objects.
create or replace function debezium.command(statement text) returns text
  language sql stable set search_path = pg_catalog, pg_temp as $$
  select format('kubectl exec --namespace nx-persistent service/nx-postgresql-primary -- psql --username=postgres --dbname=%s'
                ' --command ''%s''', current_database(), statement)
$$;

create or replace function debezium.problems_of_gaps() returns setof text
  language sql set search_path = pg_catalog, pg_temp as $$
  select format('at %s %s. Deletes in %s may be in no event, and consumers that do not follow docs/events.md, "Keep a copy", discard rows'
                ' that are sent again. Let consumers read to the end and empty their copies of these tables. Then send the rows and'
                ' dismiss this: %s',
                max(noticed)::timestamptz(0), string_agg(distinct cause, '; '),
                case when bool_or(tables is null) then 'all captured tables' else 'the tables' end
                  || coalesce(' (' || debezium.listed(debezium.lost_tables()::text[]) || ')', ''),
                debezium.command('call debezium.send_tables(variadic debezium.lost_tables()); delete from debezium.lost_slot'))
    from debezium.lost_slot having count(*) > 0
  union all
  select 'Debezium has started without a position, and has not read all captured tables yet' where debezium.unnoticed_starts() > 0
$$;

revoke all on function debezium.note_start, debezium.unnoticed_starts, debezium.note_gap, debezium.note_session, debezium.lost_tables,
  debezium.listed, debezium.command, debezium.problems_of_gaps from public;
grant select on debezium.snapshot_start to :"cdc_user";
grant execute on function debezium.note_start to :"cdc_user";
