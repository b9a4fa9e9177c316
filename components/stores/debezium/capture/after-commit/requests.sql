-- The tables whose rows are still to be sent. snapshots.sql sends them, and follow.sql deletes a request when Kafka has all its rows.
create table if not exists debezium.request (
  id bigint generated always as identity primary key,
  table_id regclass not null,
  is_held boolean not null default true, -- A held request waits for a person to send or dismiss it.
  -- The next three columns have the options of a signal that a user sent.
  is_blocking boolean not null default false,
  filter text, -- The condition of an incremental snapshot, or the query of a blocking one.
  surrogate_key text,
  failures integer not null default 0,
  due_at timestamptz not null default now(),
  ticket bigint unique, -- Identifies the attempt that Debezium is working on.
  ended_at timestamptz, -- When that attempt read the last row.
  -- The layer requests two kinds of snapshots by itself: see repairs.sql.
  is_repair boolean not null default false,
  is_second_pass boolean not null default false,
  oldest_xid xid, -- The oldest transaction that was open when an incremental first pass began.
  repair_cause text, -- What the table's notice says if a repair cannot be sent. Without it, the table gets no notice.
  key_order text, -- What key_order() returned when the attempt began.
  was_interrupted boolean not null default false -- The attempt has met a migration or a restart, and has read nothing since.
);

create or replace function debezium.declared_tables() returns regclass[]
  language sql stable set search_path = pg_catalog, pg_temp as $$
  select array(select id from debezium.declared_table order by name)
$$;

-- Sends all rows of these tables again. Without arguments, it sends all captured tables.
create or replace procedure debezium.send_tables(variadic tables regclass[] default debezium.declared_tables())
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  others constant text := (
    select string_agg(coalesce(given::text, 'null'), ', ')
      from unnest(coalesce(tables, array[null::regclass])) given where not exists (select from debezium.declared_table where id = given)
  );
begin
  if others is not null then
    raise 'change data capture does not have %', others
      using hint = 'Name tables of the setting debezium.capture that debezium.exclude does not have. The rows of a partition are sent with its partitioned table.';
  end if;
  delete from debezium.request where is_held and table_id = any (tables);
  insert into debezium.request (table_id, is_held) select unnest(tables), false;
end $$;

call pg_temp.define_view('debezium.added_table', 'select table_id as id from debezium.request where is_held');

create or replace procedure debezium.send_added_tables()
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  perform debezium.read_journal();
  update debezium.request set is_held = false where is_held;
end $$;

-- docs/architecture.md has a diagram of these states.
call pg_temp.define_view('debezium.request_state', $$
  select id, table_id, failures, due_at,
         exists (select from debezium.known_table k where k.id = table_id and k.is_detached) as is_detached,
         case when is_held then 'held'
              when ended_at is not null then 'read'
              when exists (select from debezium.signal where type = 'pause-snapshot') then 'paused'
              when ticket is not null then 'reading'
              when failures > 1 then 'failed'
              else 'queued' end as state,
         is_repair
    from debezium.request
$$);
