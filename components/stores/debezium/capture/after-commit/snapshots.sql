-- Starts the requested snapshots. Debezium reports a failed snapshot only in its log, so the database itself observes what Debezium reads:
--   * An incremental snapshot has read a table when a query for its next chunk has found no row.
--   * A blocking snapshot is complete when it sends a heartbeat while its transaction still locks its tables and debezium.snapshot_end.
-- Kafka has those rows when the same session of Debezium has confirmed a later heartbeat.

-- Otherwise the planner could prove that the last chunk of a partitioned or inherited table is empty, and would not call note_chunk().
alter role :"cdc_user" set constraint_exclusion = off;
alter role :"cdc_user" set enable_partition_pruning = off;
-- A query with a cached plan would not call before_reading() again.
alter role :"cdc_user" set plan_cache_mode = force_custom_plan;

-- This table is last in the connector's list, so each snapshot reads it last.
create table if not exists debezium.snapshot_end (id integer primary key);
create sequence if not exists debezium.tickets;
-- Its value is 1 from Debezium's reading of a chunk until the next chunk begins. As a sequence, it outlasts the request and takes no locks.
create sequence if not exists debezium.unsent_chunk minvalue 0;

-- Each chunk continues after the last key of the one before, so it would skip rows if the key's type or collation had changed meanwhile.
create or replace function debezium.key_order(table_id oid, surrogate_key text) returns text
  language sql stable set search_path = pg_catalog, pg_temp as $$
  select coalesce(array_agg((attnum, atttypid, attcollation) order by attnum), '{}')::text from pg_attribute
   where attrelid = table_id and (surrogate_key in (attname, quote_ident(attname))
                                  or attnum in (select unnest(indkey) from pg_index where indrelid = table_id and indisprimary))
$$;

-- Debezium's query for a chunk calls this first, and again if it finds a row. The note commits with the chunk's closing watermark.
-- If the order of the keys has changed, the query finds no row and nothing is noted, so the snapshot counts as failed and is repeated.
create or replace function debezium.note_chunk(ticket bigint, has_rows boolean) returns boolean
  language sql security definer set search_path = pg_catalog, pg_temp as $$
  select setval('debezium.unsent_chunk', 1) where has_rows;
  with noted as (
    update debezium.request r set ended_at = case when not has_rows then clock_timestamp() end, was_interrupted = false
     where r.ticket = note_chunk.ticket and key_order <> debezium.key_order(table_id, surrogate_key) is not true
    returning id
  )
  select exists (select from noted)
$$;

-- PostgreSQL evaluates this costly condition after Debezium's own, so only for rows of the chunk.
create or replace function debezium.in_chunk() returns boolean
  language plpgsql cost 1000 set search_path = pg_catalog, pg_temp as 'begin return true; end';

-- Debezium's queries call this before they read the table with this ticket. Null means all tables that have a ticket.
-- The function is declared immutable so that the planner calls it, because a query takes its view of the rows only after it has been planned.
create or replace function debezium.before_reading(ticket bigint) returns boolean
  language plpgsql immutable security definer set search_path = pg_catalog, pg_temp as $$
begin
  -- Debezium skips a table after an error of the database. It could stumble over an empty result, if that has columns that it does not know.
  if ticket is not null and not exists (select from debezium.request r where r.ticket = before_reading.ticket) then
    raise 'this attempt to send the table was called off';
  -- The heartbeat may not have seen the migration yet: see exclusions.sql.
  elsif exists (
    select from debezium.request r join debezium.excluded_value v using (table_id), debezium.routes_of(v.table_id) route
     where r.ticket = coalesce(before_reading.ticket, r.ticket) and route.number = v.number and route.carriers <> '{}'
  ) then
    raise 'this attempt to send the table would send excluded values';
  end if;
  -- A blocking snapshot has no watermarks that could set its timeout: see migration-locks.sql.
  perform set_config('lock_timeout', '500ms', true) where ticket is null;
  perform debezium.await_commits(debezium.with_descendants(array(
    select table_id::oid from debezium.request r where r.ticket = coalesce(before_reading.ticket, r.ticket))));
  return true;
end $$;

-- The condition of an incremental snapshot. Each subquery runs once, when it is first needed.
create or replace function debezium.condition(ticket bigint, filter text) returns text
  language sql immutable set search_path = pg_catalog, pg_temp as $$
  select format('debezium.before_reading(%1$s) and (select debezium.note_chunk(%1$s, false)) and (%2$s)'
                ' and case when debezium.in_chunk() and (%2$s) then (select debezium.note_chunk(%1$s, true)) end',
                ticket, coalesce(filter, 'true'))
$$;

-- Debezium 3.0 can skip changes around a blocking snapshot, so the layer's own requests avoid that method. The running version counts,
-- because the init Job knows a new image before the worker has it.
create or replace function debezium.blocks_safely() returns boolean
  language sql stable set search_path = pg_catalog, pg_temp as $$
  select regexp_match(version, '^(\d{1,4})\.(\d{1,4})')::integer[] >= '{3,7}' is true from debezium.reader
$$;

-- Chooses the snapshot method of each request. An incremental snapshot works only if Debezium can parse the table's name, and compares its
-- key as PostgreSQL does. It fails for a table with a generated column (https://issues.redhat.com/browse/DBZ-4350). For a partitioned table
-- without partitions, PostgreSQL would not evaluate the condition above.
call pg_temp.define_view('debezium.planned_request', $$
  select r.id, r.table_id, r.is_held, r.is_blocking, r.filter, r.surrogate_key, r.failures, r.due_at, r.ticket, r.ended_at,
         t.name, regexp_replace(t.name, '[[:punct:]]', '\\\&', 'g') as pattern,
         r.is_blocking or case when r.is_second_pass then debezium.blocks_safely() and not r.is_repair else r.failures >= 3 end
         or t.name !~ '^[A-Za-z0-9_]+\.[A-Za-z0-9_]+$'
         or not exists (select from unnest(debezium.with_descendants(array[r.table_id::oid])) part where pg_relation_filenode(part) is not null)
         or exists (select from pg_attribute where attrelid = r.table_id and attgenerated <> '' and not attisdropped) or not coalesce((
           select r.surrogate_key is not null
                  or bool_and(a.atttypid = any ('{int2,int4,int8,numeric,text,varchar,bpchar,uuid,bool,date,timestamp,timestamptz}'::regtype[]))
             from pg_index i join pg_attribute a on a.attrelid = i.indrelid and a.attnum = any (i.indkey)
            where i.indrelid = r.table_id and i.indisprimary having count(*) > 0
         ), false) as blocks,
         r.is_repair
    from debezium.request r join debezium.declared_table t on t.id = r.table_id
   where t.name not in (select debezium.exposed_tables())
$$);

-- Sends only one signal at a time, because Debezium before 3.6 deadlocks when a blocking snapshot is queued behind another.
create or replace function debezium.signal_next() returns void
  language plpgsql set search_path = pg_catalog, pg_temp set debezium.is_own_signal = 'on' as $$
declare
  first debezium.planned_request;
  chosen bigint;
  locked constant regclass[] := array(select debezium.locked_tables() where exists (select from debezium.request where not is_held));
begin
  -- A table that a migration has locked is left for later. A blocking snapshot first reads the columns of all captured tables.
  select * into first from debezium.planned_request
   where not is_held and due_at <= now() and table_id not in (select unnest(locked))
     and not (blocks and exists (select unnest(locked) intersect select id from debezium.known_table))
   order by failures, is_repair, blocks, id limit 1;
  -- Debezium may still have the tables of an earlier attempt in its queue, and would meet their locks before it reaches any other table.
  if not found or exists (select unnest(locked) intersect select table_id from debezium.request where not is_held and key_order is not null) then
    return;
  end if;
  -- A table whose snapshot has failed is sent by itself. An incremental snapshot is limited to 100 tables, because each of its offsets
  -- lists the remaining tables. A blocking repair is limited to five, so that other events flow in between.
  for chosen in
    select min(id) from debezium.planned_request
     where id = first.id or not is_held and (failures, first.failures, blocks, is_repair) = (0, 0, first.blocks, first.is_repair)
       and surrogate_key is not distinct from first.surrogate_key and table_id not in (select unnest(locked))
     group by table_id order by 1 limit case when not first.blocks then 100 when first.is_repair then 5 end
  loop
    update debezium.request
       set ticket = nextval('debezium.tickets'), key_order = debezium.key_order(table_id, surrogate_key), was_interrupted = false,
           oldest_xid = case when not (first.blocks or is_second_pass) then pg_snapshot_xmin(pg_current_snapshot())::xid end
     where id = chosen;
  end loop;
  -- From now on, consumers can have a copy of a detached partition.
  update debezium.known_table set is_detached = false where is_detached and id in (select table_id from debezium.request where ticket is not null);
  -- One complete snapshot satisfies all waiting requests for its table. A snapshot with a surrogate key does not count as complete, because
  -- Debezium skips rows if that key is not unique.
  delete from debezium.request other using debezium.request sent
   where sent.ticket is not null and (sent.filter, sent.surrogate_key) is null and other.table_id = sent.table_id and other.ticket is null
     and (first.blocks or not other.is_blocking) and (other.is_repair or not sent.is_repair);

  -- After an interruption, Debezium can keep the rest of a snapshot, and would queue new tables behind it forever. Resuming that snapshot
  -- ends it, because its tickets are gone. Otherwise these two signals do nothing.
  insert into debezium.signal (id, type) select gen_random_uuid(), unnest('{pause-snapshot,resume-snapshot}'::text[]) where not first.blocks;
  delete from debezium.signal where type in ('pause-snapshot', 'resume-snapshot');
  insert into debezium.signal (id, type, data)
  select gen_random_uuid(), 'execute-snapshot', json_strip_nulls(
           case when first.blocks then json_build_object(
             'type', 'blocking',
             'data-collections', text 'debezium\.snapshot_start' || array_agg(pattern order by ticket) || text 'debezium\.snapshot_end',
             'additional-conditions', json_build_object(
               'data-collection', 'debezium.snapshot_start', 'filter', 'select * from debezium.snapshot_start where debezium.before_reading(null)'
             ) || array_agg(json_build_object(
               'data-collection', table_id::text,
               'filter', case when is_blocking then filter else format('select * from %s where %s', table_id, filter) end
             )) filter (where filter is not null)
           ) else json_build_object(
             'type', 'incremental',
             'data-collections', array_agg(pattern order by ticket),
             'surrogate-key', first.surrogate_key,
             'additional-conditions', json_agg(json_build_object(
               'data-collection', '(?-i)' || pattern, 'filter', debezium.condition(ticket, filter)
             ))
           ) end)
    from debezium.planned_request where ticket is not null;
  update debezium.reader set active_at = now(), is_blocking = first.blocks;
  perform debezium.describe_tables_again() where first.blocks;
end $$;

grant select on debezium.snapshot_end to :"cdc_user";
grant execute on function debezium.note_chunk, debezium.in_chunk, debezium.before_reading to :"cdc_user";
