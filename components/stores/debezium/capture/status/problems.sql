-- Finds the problems of change data capture that are visible in the database, for `npm run status`. Each problem is one line, with the
-- command that fixes it.

create or replace function debezium.problems_of_schemas() returns setof text
  language sql stable set search_path = pg_catalog, pg_temp as $$
  select distinct format('the captured schema "%s" does not exist. Create it with the application''s login (create schema %1$I), or remove'
                         ' it from the setting debezium.capture', schema)
    from debezium.declaration, unnest(captured) entry, split_part(entry, '.', 1) schema where to_regnamespace(quote_ident(schema)) is null
$$;

create or replace function debezium.find_problems() returns table (level text, code text, message text)
  language plpgsql set search_path = pg_catalog, pg_temp set jit = off as $$
declare
  declared debezium.declaration;
  repair constant text := '`kubectl delete job --namespace nx-persistent nx-postgresql-cdc-init'
    ' && pulumi up --refresh --run-program`';
  slot pg_replication_slots;
  kept bigint;
  oldest text;
  names text;
  cause text;
begin
  select * into strict declared from debezium.declaration;

  -- Check that Debezium's role can log in.
  if not exists (
    select from pg_roles
     where rolname = declared.role and rolcanlogin and rolreplication
       and coalesce(rolvaliduntil > now(), true) and rolconnlimit = -1
       and has_database_privilege(oid, current_database(), 'connect')
  ) then
    return query select 'failure', 'login-refused',
      format('the role %s may not log in, or not with REPLICATION: Debezium cannot connect again. Repair it: %s',
        declared.role, repair);
  end if;

  -- Check the role's privileges.
  if not exists (select from pg_roles where rolname = declared.role) then
    return;
  end if;
  if not has_schema_privilege(declared.role, 'debezium', 'usage')
     or not has_function_privilege(declared.role, 'debezium.beat()', 'execute')
     or not has_table_privilege(declared.role, 'debezium.signal', 'select')
     or not has_table_privilege(declared.role, 'debezium.signal', 'insert')
  then
    return query select 'failure', 'capture-needs-repair',
      format('%s may not write its heartbeat or read its signals (schema debezium). Repair it: %s',
        declared.role, repair);
  end if;
  select debezium.listed(array_agg(t.id::text)) into names
    from debezium.declared_table t join pg_class c on c.oid = t.id
   where not (has_schema_privilege(declared.role, c.relnamespace, 'usage') and has_table_privilege(declared.role, c.oid, 'select'));
  if names is not null then
    return query select 'failure', 'capture-needs-repair',
      format('%s may not read %s: snapshots leave out what it cannot read. Repair it: %s',
        declared.role, names, repair);
  end if;

  -- Check the publication.
  return query select 'failure', 'capture-needs-repair', debezium.problems_of_schemas();
  select string_agg(schema, ', ' order by schema) into names from debezium.unpublished_schemas() schema
   where to_regnamespace(quote_ident(schema)) is not null;
  if not exists (select from pg_publication where pubname = declared.publication) then
    return query select 'failure', 'capture-stopped',
      format('the publication %s does not exist: no change reaches Debezium. Repair it: %s',
        declared.publication, repair);
  elsif names is not null then
    return query select 'failure', 'capture-needs-repair',
      format('the publication %s lacks the schemas %s, or kinds of changes. Repair it: %s',
        declared.publication, names, repair);
  end if;

  -- Check the replication slot, and how far Debezium has read.
  select * into slot from pg_replication_slots where slot_name = declared.slot;
  if slot.slot_name is null then
    return query select 'failure', 'capture-needs-repair',
      format('the replication slot %s does not exist: changes are lost. Repair it: %s', declared.slot, repair);
  elsif slot.wal_status = 'lost' then
    return query select 'failure', 'capture-needs-repair',
      format('the replication slot %s fell further behind than max_slot_wal_keep_size (%s) and is lost. Repair it: %s',
        declared.slot, current_setting('max_slot_wal_keep_size'), repair);
  elsif not slot.failover then
    return query select 'failure', 'capture-needs-repair',
      format('the replication slot %s was dropped, and Debezium created another. The heartbeat replaces it within seconds,'
        ' unless a long transaction is open. If this message stays without such a transaction, repair the slot: %s', declared.slot, repair);
  end if;
  select setting::bigint * 1024 * 1024 into kept from pg_settings where name = 'max_slot_wal_keep_size' and setting <> '-1';
  if slot.safe_wal_size < kept / 2 then
    -- The slot keeps the WAL of a transaction until it ends, however far Debezium has read.
    select format(' The oldest open transaction is that of %I since %s (process %s, %s).', usename, xact_start::timestamptz(0), pid, state)
      into oldest from pg_stat_activity
     where backend_xid is not null and usename <> declared.role and slot.confirmed_flush_lsn - slot.restart_lsn > kept / 4
     order by age(backend_xid) desc limit 1;
    return query select 'failure', 'slot-almost-full',
      format('the replication slot %s retains %s of WAL, and is lost in another %s.%s Pause bulk writes, and see'
        ' docs/change-data-capture.md, "Large migrations"', declared.slot, pg_size_pretty(pg_current_wal_lsn() - slot.restart_lsn),
        pg_size_pretty(greatest(slot.safe_wal_size, 0)), oldest);
  end if;
  if debezium.is_late() then
    cause := debezium.cause_of_delay();
    return query select case when cause ^@ 'Debezium reads tables for a snapshot' then 'in progress' else 'failure' end, 'capture-delayed',
      format('change events are %s s behind: %s', extract(epoch from now() - debezium.captured_until())::int, cause);
  end if;

  -- Debezium 3.0 fails on an enum without labels when it next reads the list of types.
  select string_agg(oid::regtype::text, ', ' order by oid::regtype::text) into names
    from pg_type t where typtype = 'e' and not exists (select from pg_enum where enumtypid = t.oid);
  if names is not null and debezium.known_version() >= '{3,7}' is not true then
    return query select 'failure', 'capture-obstacle',
      format('the enum %s has no labels, so Debezium cannot start. Add a label (alter type ... add value ...) or drop the type',
        names);
  end if;

  return query select * from debezium.find_unapplied_entries();
  return query select 'failure', 'excluded-values-exposed', debezium.problems_of_exclusions();
  return query select 'failure', 'excluded-values-exposed', debezium.problems_of_former_names();
  return query select 'failure', * from debezium.find_exposed_topics(has_values => true);
  return query select 'failure', 'name-not-usable', n.problem from debezium.problems_of_all_names() n;
  return query select 'failure', 'capture-obstacle', debezium.problems_of_obstacles();
  return query select * from debezium.find_wrong_identities();
  return query select * from debezium.find_gaps();
  return query select * from debezium.find_requests();
end $$;

-- The problems and the notices, with the levels and codes of components/contract/problems/. Each search takes seconds with thousands of
-- tables, so a caller can leave one out.
create or replace function debezium.findings(with_problems boolean default true, with_notices boolean default true)
  returns table (level text, code text, message text)
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  -- Reading the journal writes, which can wait for a lock and fails at the wraparound limit. The searches then still find the older problems.
  begin
    perform debezium.read_journal();
  exception when lock_not_available or program_limit_exceeded then
    if not with_problems then
      raise;
    end if;
    return query select 'failure', 'check-failed', debezium.unchecked('the latest migrations', sqlstate, sqlerrm);
  end;
  begin
    return query select * from debezium.find_problems() where with_problems;
    return query select * from debezium.find_notices() where with_notices;
  exception when lock_not_available then
    if not with_problems then
      raise;
    end if;
    return query select 'failure', 'check-failed', debezium.unchecked('the captured tables', sqlstate, sqlerrm);
  end;
end $$;

create or replace function debezium.unchecked(subject text, state text, error text) returns text
  language sql immutable set search_path = pg_catalog, pg_temp as $$
  select format('%s could not be checked, because %s', subject,
    case when state = '55P03' then 'another session holds a lock. Wait for its transaction, or find it as docs/on-call.md describes under'
      ' "Too many connections"' else 'PostgreSQL answered: ' || error end)
$$;

create or replace function debezium.problems() returns setof text
  language sql set search_path = pg_catalog, pg_temp as 'select message from debezium.findings(with_notices => false)';

create or replace function debezium.notices() returns setof text
  language sql set search_path = pg_catalog, pg_temp as 'select message from debezium.findings(with_problems => false)';

-- Earlier releases have left these routines.
drop routine if exists debezium.problems_of_identities, debezium.problems_of_gaps, debezium.problems_of_requests,
  debezium.problems_of_unread_migrations, debezium.check_new_type, debezium.fail_on_problems, debezium.empty_tables_to_drop;

-- Counts the reasons why consumers may have missed rows or deletes. An alert is based on this number.
create or replace function debezium.open_gaps() returns bigint
  language sql security definer set search_path = pg_catalog, pg_temp as $$
  select debezium.try_to_read_journal();
  select count(*) from (select from debezium.find_gaps() union all select from debezium.find_requests()) problem
$$;
grant execute on function debezium.open_gaps to pg_monitor;
