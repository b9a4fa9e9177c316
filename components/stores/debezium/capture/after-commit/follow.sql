-- The steps that each heartbeat takes to follow Debezium's sessions and snapshots. follow(), at the end, has their order.

-- Returns whether this heartbeat is the first since Debezium started, and records what that start implies.
create or replace function debezium.take_new_session(version text, prefix text) returns boolean
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  own_session constant text := (
    select pid || ' ' || extract(epoch from backend_start) from pg_stat_activity where pid = pg_backend_pid()
  );
  former debezium.reader;
begin
  select * into strict former from debezium.reader;
  if former.session is not distinct from own_session then
    return false;
  end if;
  perform debezium.note_session(former, prefix);
  -- A start without an offset has sent all tables, including detached partitions.
  update debezium.known_table set is_detached = false where is_detached and debezium.unnoticed_starts() > 0;
  update debezium.reader r
     set session = own_session, version = take_new_session.version, prefix = take_new_session.prefix, active_at = now(),
         former_prefixes = array_remove(array_remove(r.former_prefixes, r.prefix) || r.prefix, null),
         starts = r.starts + debezium.unnoticed_starts();
  -- The former session may have ended before Kafka had its last rows. Debezium resumes such a snapshot only if that was so, and otherwise
  -- reads nothing, which is no failure. A pause also ends with its session.
  update debezium.request set ended_at = null, was_interrupted = true where ended_at is not null;
  perform setval('debezium.unsent_chunk', 0);
  delete from debezium.signal where type = 'pause-snapshot';
  return true;
end $$;

create or replace function debezium.note_skipping() returns void
  language sql set search_path = pg_catalog, pg_temp as $$
  insert into debezium.lost_slot (cause)
  select 'debezium.badEvents was skip, which drops events' except select cause from debezium.lost_slot
$$;

-- An incremental snapshot shows its progress by its watermarks, and a blocking snapshot by its locks: see snapshots.sql.
create or replace function debezium.note_progress() returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  delete from debezium.signal where type in ('snapshot-window-open', 'snapshot-window-close');
  if not found and (select is_blocking from debezium.reader) then
    with held as (
      select l.pid, l.relation from pg_locks l join pg_stat_activity a using (pid) join debezium.declaration d on a.usename = d.role
       where l.granted and a.datname = current_database() and a.state = 'idle in transaction'
    )
    update debezium.request set ended_at = now()
     where ticket is not null
       and table_id in (select relation from held where pid in (select pid from held where relation = 'debezium.snapshot_end'::regclass));
  end if;
  if found then
    update debezium.reader set active_at = now();
  end if;
end $$;

-- A complete snapshot that Kafka has confirmed ends the notices from before its start.
create or replace function debezium.end_notices(confirmed timestamptz) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  delete from debezium.notice n using debezium.request r join debezium.known_table k on k.id = r.table_id
   where r.ended_at < confirmed and (r.filter, r.surrogate_key) is null and n.name = k.name and n.id < r.ticket and not n.has_removed_rows;
end $$;

create or replace function debezium.end_requests(confirmed timestamptz) returns void
  language sql set search_path = pg_catalog, pg_temp as $$
  delete from debezium.request where ended_at < confirmed or table_id not in (select id from debezium.declared_table)
$$;

-- Debezium has abandoned the tables that still have a ticket. A failure can also abort all later tables, so it is counted only for the first.
create or replace function debezium.note_failure() returns void
  language sql set search_path = pg_catalog, pg_temp as $$
  update debezium.request set failures = failures + 1, due_at = now() + least(failures * failures, 60) * interval '1 minute'
   where ticket = (select min(ticket) from debezium.request);
  -- Restart the task. Otherwise it would keep a failed incremental snapshot forever, and Debezium 3.0 would not find a moved table.
  select debezium.restart_task() where not (select is_blocking from debezium.reader);
$$;

-- When Debezium has read past its last signal or watermark and has written no other, it has nothing left to do.
create or replace function debezium.signal_if_idle(confirmed timestamptz) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  -- Debezium can keep a chunk that it fails to send, as after a dropped column. Version 3.0 sends those rows with the next snapshot, and so
  -- brings back the ones that have been deleted since. Only a restart makes it forget them.
  keeps_chunk constant boolean := (select last_value = 1 from debezium.unsent_chunk);
begin
  if confirmed <= (select active_at from debezium.reader) or exists (select from debezium.signal where type = 'pause-snapshot') then
    return;
  elsif keeps_chunk or exists (select from debezium.request where ticket is not null) then
    perform setval('debezium.unsent_chunk', 0), debezium.restart_task() where keeps_chunk;
    perform debezium.note_failure() from debezium.request where ticket is not null having not bool_or(was_interrupted);
    update debezium.request set ticket = null, ended_at = null where ticket is not null;
    update debezium.reader set active_at = now();
  else
    update debezium.reader set is_blocking = false where is_blocking;
    perform debezium.withdraw_repairs();
    perform debezium.signal_next() where not debezium.is_late() and debezium.unfiltered_entries() = '{}';
  end if;
end $$;

-- Debezium calls this with each heartbeat, in the transaction of beat().
create or replace function debezium.follow(version text, prefix text, skips_bad_events boolean) returns void
  language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
declare
  -- The slot can advance at any time, and all steps must agree on what Kafka has.
  confirmed constant timestamptz := debezium.captured_until();
  is_new_session boolean;
begin
  update debezium.declaration set unfiltered = debezium.unfiltered_entries() where unfiltered <> debezium.unfiltered_entries();
  is_new_session := debezium.take_new_session(version, prefix);
  perform debezium.check_cached_enums(is_new_session);
  perform debezium.check_former_names(is_new_session, confirmed);
  perform debezium.note_skipping() where skips_bad_events;
  -- Progress comes before the last step, which takes a snapshot without progress for a failed one.
  perform debezium.note_progress();
  perform debezium.note_locks() where exists (select from debezium.request where ticket is not null);
  -- The next two steps need the finished requests, which the third deletes.
  perform debezium.end_notices(confirmed);
  perform debezium.request_second_passes(confirmed);
  perform debezium.end_requests(confirmed);
  perform debezium.signal_if_idle(confirmed);
end $$;
grant execute on function debezium.follow to :"cdc_user";
