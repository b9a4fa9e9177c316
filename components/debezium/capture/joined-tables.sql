-- Debezium reads tables by itself only at its first start. A table that joins later has rows that are in no event: it was added to the
-- settings, renamed, moved, detached or made logged. If its topic had events before, consumers may also keep rows that are gone.

-- `complete` are the tables that have no such rows. Empty ones are noted too: they may get rows before Debezium has the new list.
create or replace function debezium.note_tables(complete regclass[]) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  returned text[];
begin
  with declared as materialized (table debezium.declared_table),
  joined as (
    select t.id, t.name, k.name is not null as was_known
      from declared t left join debezium.known_table k using (name) where k.is_captured is not true
  ),
  gone as (
    update debezium.known_table k set is_captured = false where is_captured and name not in (select name from declared)
  ),
  known as (insert into debezium.known_table select name from joined on conflict (name) do update set is_captured = true),
  requested as (insert into debezium.request (table_id) select id from joined where id <> all (complete))
  select array_agg(name) into returned from joined where was_known and id <> all (complete);
  if returned is not null then
    insert into debezium.lost_slot (cause, tables) values ('a table was captured again, or took the name of a captured one', returned);
  end if;
end $$;

create or replace function debezium.note_changed_tables() returns event_trigger
  language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
begin
  perform debezium.note_tables(array(
    select objid from pg_event_trigger_ddl_commands() where command_tag in ('CREATE TABLE', 'CREATE TABLE AS', 'SELECT INTO')
  ));
end $$;
revoke all on function debezium.note_tables, debezium.note_changed_tables from public;

-- Before the first heartbeat, the first snapshot is still to come.
select debezium.note_tables(case when exists (select from debezium.heartbeat) then '{}' else debezium.declared_tables() end);
-- Event triggers fire in the order of their names. This one must see a new table before another one alters it.
select $$create event trigger capture_changed_tables on ddl_command_end
           when tag in ('CREATE TABLE', 'CREATE TABLE AS', 'SELECT INTO', 'ALTER TABLE', 'DROP TABLE', 'CREATE SCHEMA', 'ALTER SCHEMA',
                        'DROP SCHEMA', 'DROP OWNED', 'ALTER PUBLICATION')
           execute function debezium.note_changed_tables()$$
 where not exists (select from pg_event_trigger where evtname = 'capture_changed_tables')
\gexec
