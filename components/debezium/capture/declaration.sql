-- What the settings declare, for the functions, and which tables have rows that are in no event.
create table if not exists debezium.declaration (
  id integer primary key default 1 check (id = 1),
  role name not null,
  publication name not null,
  slot name not null,
  captured text[] not null -- SCHEMA or SCHEMA.TABLE
);

-- Such as a schema that a migration has dropped and made again.
create or replace function debezium.unpublished_schemas() returns setof text
  language sql stable set search_path = pg_catalog, pg_temp as $$
  select distinct schema
    from debezium.declaration d join pg_publication p on p.pubname = d.publication,
         unnest(d.captured || text 'debezium') entry, split_part(entry, '.', 1) schema
   where not (p.pubinsert and p.pubupdate and p.pubdelete and (p.puballtables or exists (
     select from pg_publication_namespace s where s.pnpubid = p.oid and s.pnnspid = to_regnamespace(quote_ident(schema))
   )))
$$;

-- Debezium reads tables by itself only at its first start. Empty ones are noted too: they may get rows before it has the new list.
create table if not exists debezium.added_table (id oid primary key);
insert into debezium.added_table
select c.oid
  from debezium.declaration former, pg_class c join pg_namespace n on n.oid = c.relnamespace,
       lateral (select array[n.nspname, n.nspname || '.' || c.relname]::text[]) as called (entries)
 where c.relkind in ('r', 'p') and not c.relispartition and c.relpersistence = 'p'
   and called.entries && string_to_array(:'captured', ' ')
   and (not called.entries && former.captured or n.nspname in (select debezium.unpublished_schemas()))
on conflict do nothing;

insert into debezium.declaration (role, publication, slot, captured)
values (:'cdc_user', :'publication', :'slot', string_to_array(:'captured', ' '))
on conflict (id) do update
  set (role, publication, slot, captured) = (excluded.role, excluded.publication, excluded.slot, excluded.captured);

-- Left to people: reading large tables takes its time, and those without a primary key hold up all other events.
-- One signal for each type: Debezium 3.0 deadlocks when a blocking snapshot is queued behind another.
create or replace procedure debezium.send_added_tables()
  language sql set search_path = pg_catalog, pg_temp as $$
  with added as (delete from debezium.added_table returning id),
  tables as (
    select case when exists (select from pg_index where indrelid = c.oid and indisprimary) then 'incremental' else 'blocking' end as type,
           regexp_replace(n.nspname || '.' || c.relname, '[[:punct:]]', '\\\&', 'g') as pattern
      from added join pg_class c on c.oid = added.id join pg_namespace n on n.oid = c.relnamespace
  )
  insert into debezium.signal (id, type, data)
  select gen_random_uuid(), 'execute-snapshot', json_build_object('type', type, 'data-collections', array_agg(pattern order by pattern))
    from tables group by type;
$$;
revoke all on routine debezium.unpublished_schemas, debezium.send_added_tables from public;
