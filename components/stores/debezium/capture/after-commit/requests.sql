-- The tables whose rows are still to be sent. follow.sql sends them, and deletes a request when Kafka has all its rows.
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
  ended_at timestamptz -- When that attempt read the last row.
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
      using hint = 'Name tables of the setting debezium.capture. The rows of a partition are sent with its partitioned table.';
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
              else 'queued' end as state
    from debezium.request
$$);

create or replace function debezium.find_requests() returns table (level text, code text, message text)
  language sql stable set search_path = pg_catalog, pg_temp as $$
  select case when reported is null then 'in progress' else 'failure' end,
         case reported when 'held' then 'rows-not-sent' when 'paused' then 'snapshot-paused' when 'failed' then 'snapshot-failed'
           else 'snapshot-unfinished' end,
         format(
           case reported
             when 'held' then 'the existing rows of %1$s have not been sent to Kafka. This happens when a table is added to change data'
               ' capture, or when its snapshot is stopped. When no update is running, send the rows: %2$s'
             when 'paused' then 'a signal has paused the sending of %1$s. To continue, send the signal resume-snapshot'
             when 'failed' then 'sending %1$s has failed (%3$s times), and will be retried at %4$s. See why: kubectl logs --namespace nx-search'
               ' --selector app.kubernetes.io/name=debezium --tail=1000 | grep -A 3 -E ''ERROR|WARN.*napshot''. To give up: %5$s'
             else 'rows of %1$s are being sent, which needs no action'
           end,
           debezium.listed(array_agg(table_id::text)), debezium.command('call debezium.send_added_tables()'), max(failures),
           greatest(min(due_at), now())::timestamptz(0), debezium.command('delete from debezium.request where failures > 1'))
    from debezium.request_state r join debezium.declared_table t on t.id = r.table_id,
         lateral (select case when state in ('held', 'paused', 'failed') then state end as reported) s
   where not (state = 'held' and is_detached)
   group by reported order by reported
$$;
