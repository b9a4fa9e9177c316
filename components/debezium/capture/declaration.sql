-- What the settings declare, for the functions, and which tables a change of it has added.
create table if not exists debezium.declaration (
  id integer primary key default 1 check (id = 1),
  role name not null,
  publication name not null,
  slot name not null,
  captured text[] not null -- SCHEMA or SCHEMA.TABLE
);

-- Debezium reads tables by itself only at its first start. Empty ones are noted too: they may get rows before it has the new list.
create table if not exists debezium.added_table (id oid primary key);
insert into debezium.added_table
select c.oid
  from debezium.declaration former, pg_class c join pg_namespace n on n.oid = c.relnamespace,
       lateral (select array[n.nspname, n.nspname || '.' || c.relname]::text[]) as called (entries)
 where c.relkind in ('r', 'p') and not c.relispartition and c.relpersistence = 'p'
   and called.entries && string_to_array(:'captured', ' ') and not called.entries && former.captured
on conflict do nothing;

insert into debezium.declaration (role, publication, slot, captured)
values (:'cdc_user', :'publication', :'slot', string_to_array(:'captured', ' '))
on conflict (id) do update
  set (role, publication, slot, captured) = (excluded.role, excluded.publication, excluded.slot, excluded.captured);

-- Left to people: reading large tables takes its time, and those without a primary key hold up all other events.
create or replace procedure debezium.send_added_tables()
  language sql set search_path = pg_catalog, pg_temp as $$
  with added as (delete from debezium.added_table returning id)
  insert into debezium.signal (id, type, data)
  select gen_random_uuid(), 'execute-snapshot', json_build_object(
           'type', case when exists (select from pg_index where indrelid = c.oid and indisprimary) then 'incremental' else 'blocking' end,
           'data-collections', array[regexp_replace(n.nspname || '.' || c.relname, '[[:punct:]]', '\\\&', 'g')])
    from added join pg_class c on c.oid = added.id join pg_namespace n on n.oid = c.relnamespace;
$$;
revoke all on procedure debezium.send_added_tables from public;
