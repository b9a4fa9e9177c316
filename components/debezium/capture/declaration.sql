-- What the settings declare, for the functions.
create table if not exists debezium.declaration (
  id integer primary key default 1 check (id = 1),
  role name not null,
  publication name not null,
  slot name not null,
  captured text[] not null -- SCHEMA or SCHEMA.TABLE
);

-- Such as a schema that is dropped, or that somebody has taken out of the publication.
create or replace function debezium.unpublished_schemas() returns setof text
  language sql stable set search_path = pg_catalog, pg_temp as $$
  select distinct schema
    from debezium.declaration d join pg_publication p on p.pubname = d.publication,
         unnest(d.captured || text 'debezium') entry, split_part(entry, '.', 1) schema
   where not (p.pubinsert and p.pubupdate and p.pubdelete and (p.puballtables or exists (
     select from pg_publication_namespace s where s.pnpubid = p.oid and s.pnnspid = to_regnamespace(quote_ident(schema))
   )))
$$;

revoke all on function debezium.unpublished_schemas from public;

-- The tables whose changes become events. Debezium ignores case when it compares a table with its list.
create or replace view debezium.declared_table as
  select c.oid::regclass as id, n.nspname || '.' || c.relname as name
    from debezium.declaration d, pg_class c join pg_namespace n on n.oid = c.relnamespace
   where c.relkind in ('r', 'p') and not c.relispartition and c.relpersistence = 'p'
     and (n.nspname = any (d.captured) or n.nspname || '.' || lower(c.relname) = any (d.captured))
     and n.nspname not in (select debezium.unpublished_schemas());

-- Every name that has had a topic. In a database of 0.5.0 or earlier, these are the tables of the former declaration.
create table if not exists debezium.known_table (name text primary key, is_captured boolean not null default true);
insert into debezium.known_table select name from debezium.declared_table where not exists (select from debezium.known_table);

insert into debezium.declaration (role, publication, slot, captured)
values (:'cdc_user', :'publication', :'slot', string_to_array(:'captured', ' '))
on conflict (id) do update
  set (role, publication, slot, captured) = (excluded.role, excluded.publication, excluded.slot, excluded.captured);
