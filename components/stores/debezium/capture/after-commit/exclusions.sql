-- Debezium's filters know only names, so a migration can expose what the setting debezium.exclude has named. The layer follows those tables
-- and columns by their identities, starts no snapshot that would send their values, and reports them.

-- Has the latest route of everything that an entry has named: see routes.sql. A row with carriers is exposed.
create table if not exists debezium.excluded_value (
  id bigint generated always as identity primary key,
  table_id regclass not null,
  number smallint not null,
  table_oid oid not null, -- This differs from table_id after a dump was restored, which can also change the columns' numbers.
  column_name name,
  entry text not null,
  carriers text[] not null default '{}',
  is_key boolean not null default false, -- Since the exposure began, only message keys can have had the values.
  xact_id xid8, -- This transaction and the count of writes are those of the route with which the exposure began.
  writes bigint,
  unique (table_id, number) deferrable
);
-- The tables whose topics may hold excluded values. Only a person can tell, so only a person deletes a row.
create table if not exists debezium.exposed_topic (
  name text primary key,
  has_values boolean not null default false -- The layer must assume that rows took the route, so `status` fails.
);

create or replace function debezium.note_exposure(topic text, has_values boolean) returns void
  language sql set search_path = pg_catalog, pg_temp as $$
  insert into debezium.exposed_topic as t values ($1, $2 is true) on conflict (name) do update set has_values = true where $2 and not t.has_values
$$;

create or replace function debezium.exposed_tables() returns setof text
  language sql stable set search_path = pg_catalog, pg_temp as 'select unnest(carriers) from debezium.excluded_value';

-- Reads the routes that statements have recorded, and then the present routes of these tables and of the exposed ones.
create or replace function debezium.follow_exclusions(tables oid[]) returns void
  language plpgsql set search_path = pg_catalog, pg_temp set plan_cache_mode = force_generic_plan as $$
declare
  entries constant text[] := debezium.exclusions();
  last_id constant bigint := (select coalesce(max(id), 0) from debezium.excluded_value);
  last_statement constant bigint := (select max(id) from debezium.route_change);
  migrated oid[] := '{}';
  seen debezium.route_change;
  gone debezium.excluded_value;
begin
  delete from debezium.excluded_value where entry <> all (entries);
  update debezium.excluded_value
     set table_oid = table_id, number = coalesce((select attnum from pg_attribute where (attrelid, attname) = (table_id, column_name)), number)
   where table_oid <> table_id;
  perform debezium.record_routes(id) from (select unnest(tables) union select table_id from debezium.excluded_value where carriers <> '{}') given (id)
    where entries <> '{}';
  for seen in with taken as (delete from debezium.route_change returning *) select * from taken order by id loop
    insert into debezium.excluded_value (table_id, number, table_oid, entry)
    select seen.table_id, seen.number, seen.table_id, seen.entry
     where seen.entry = any (entries) and not exists (select from debezium.excluded_value where (table_id, number) = (seen.table_id, seen.number));
    if found and seen.id <= last_statement then
      migrated := migrated || seen.table_id;
    end if;
    -- An exposure ends here. Other sessions can have written unseen, unless one transaction held the table's lock all the time, or the
    -- table has no pages. A drop leaves none, so that a job which detaches and drops a partition does not need a person every month.
    -- Debezium looks up a key after the commit, so it never sees one that lasted for only a part of a transaction.
    perform debezium.note_exposure(carrier, case when is_key and xact_id = seen.xact_id then writes is null
                                                 else writes is distinct from seen.writes or seen.has_pages and xact_id <> seen.xact_id end),
            -- known_table does not have the partitions that have topics of their own.
            case when pg_partition_root(table_id) <> table_id and carrier <> array_to_string(debezium.address_of(table_id), '.')
                 then debezium.note_former_name(table_id, carrier, null) end
       from debezium.excluded_value, unnest(carriers) carrier
      where table_id = seen.table_id and number = coalesce(seen.number, number) and carrier <> all (seen.carriers);
    update debezium.excluded_value
       set (column_name, entry, carriers) = (seen.column_name, coalesce(seen.entry, entry), seen.carriers),
           is_key = seen.is_key and (is_key or carriers = '{}')
                    and entries @> array(select lower(carrier || '.' || seen.column_name collate "C") from unnest(seen.carriers) carrier),
           xact_id = case when carriers = '{}' then seen.xact_id else xact_id end,
           writes = case when carriers = '{}' then seen.writes else writes end
     where table_id = seen.table_id and number = coalesce(seen.number, number);
    if found then
      perform debezium.note_exposure(unnest(seen.carriers), false);
    end if;
  end loop;
  -- Every table has the system column ctid.
  for gone in
    delete from debezium.excluded_value
     where not exists (select from pg_attribute where attrelid = table_id and attnum = coalesce(nullif(number, 0), -1) and not attisdropped)
    returning *
  loop
    perform debezium.note_exposure(unnest(gone.carriers), debezium.has_pages(gone.table_id) or gone.writes <> debezium.count_writes(gone.table_id));
  end loop;
  -- A table that comes under an exclusion has left its rows in its former topic. That is a failure after an attach or a rename, but not
  -- after a new entry. Either fact can be read first, and only a new one counts, so that a dismissed problem does not return.
  perform debezium.note_exposure(f.name, v.table_id = any (migrated) or f.left_at >= now() and t.name is null)
     from debezium.former_name f join debezium.excluded_value v using (table_id) left join debezium.exposed_topic t using (name)
    where (v.id > last_id or f.left_at >= now())
      and exists (select from unnest(f.columns) sent where v.number = 0 or sent ^@ (quote_ident(v.column_name) || ' '))
      and not entries && array[lower(f.name collate "C"), lower(concat_ws('.', f.name, v.column_name) collate "C")]
      and not exists (select from debezium.known_table k where k.name = f.name and not k.left_rows);
end $$;

-- A row ends when its entry is removed, or when a person accepts a rename. Consumers' copies still lack the column in all earlier rows.
create or replace function debezium.note_ended_exclusion() returns trigger
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  perform debezium.note_outdated(k.name, 'a column is no longer excluded')
     from debezium.known_table k join pg_attribute on (attrelid, attname) = (k.id, old.column_name)
    where k.id = old.table_id and not debezium.is_excluded(k.id, attname) and exists (select from debezium.heartbeat);
  return null;
end $$;
select 'create trigger note_ended_exclusion after delete on debezium.excluded_value for each row execute function debezium.note_ended_exclusion()'
 where not exists (select from pg_trigger where tgrelid = 'debezium.excluded_value'::regclass and tgname = 'note_ended_exclusion')
\gexec

-- An update stores the entries here before it gives them to the connector, and can fail in between. So the query of each heartbeat states
-- the connector's own entries (see pods.ts). This returns the entries that it lacks, and the removed ones that it still has.
create or replace function debezium.unfiltered_entries() returns text[]
  language sql stable set search_path = pg_catalog, pg_temp as $$
  select array(
    select entry from (select distinct unnest(debezium.exclusions())) stored (entry)
      full join (select distinct string_to_table(convert_from(decode(current_setting('debezium.filtered', true), 'hex'), 'UTF8'), chr(10)))
        running (entry) using (entry)
     where stored.entry is null or running.entry is null order by 1
  )
$$;

create or replace function debezium.find_unapplied_entries() returns table (level text, code text, message text)
  language sql stable set search_path = pg_catalog, pg_temp as $$
  select 'failure', case when is_new then 'excluded-values-exposed' else 'capture-needs-repair' end,
         format(case when is_new then 'Debezium does not exclude %s yet' else 'Debezium still excludes %s' end, debezium.listed(array_agg(entry)))
         || ', and snapshots wait for the present entries. If no update is running, run `pulumi up` again'
    from debezium.declaration, unnest(unfiltered) entry, lateral (select entry = any (exclusions) as is_new) kind group by is_new order by is_new desc
$$;

-- This reads the present routes, because not every change reaches the journal.
create or replace function debezium.problems_of_exclusions() returns setof text
  language sql stable set search_path = pg_catalog, pg_temp set plan_cache_mode = force_generic_plan as $$
  with exposed as materialized (
    select table_id, present.* from (select distinct table_id from debezium.excluded_value) named, debezium.routes_of(table_id) present
     where carriers <> '{}'
  )
  select format(case
           when not is_declared
             then 'the excluded %s can reach Kafka in the topic of %s. A partition has a topic of its own if no table above it is in a captured'
                  ' schema, or if Debezium''s role may read the partition. Move it out of the captured schemas or revoke that right, or add %s'
                  ' to debezium.exclude'
           when e.is_key
             then 'the excluded %s can be part of the message keys of %s, so its values reach Kafka. Give the table a primary key without that'
                  ' column, or add %s to debezium.exclude'
           else 'the excluded %s reaches Kafka with the rows of %s, after a rename or as part of another table. Undo that, or add %s to'
                ' debezium.exclude' end, v.entry, debezium.listed(array_agg(carrier)),
           debezium.listed(array_agg(concat_ws('.', carrier, case when not e.is_key then e.column_name end))))
         || '. Then remove the values from the topic (docs/change-data-capture.md, "Exclude tables and columns")'
    from exposed e join debezium.excluded_value v using (table_id, number), unnest(e.carriers) carrier,
         lateral (select carrier in (select name from debezium.declared_table) as is_declared) kind
   group by v.entry, e.is_key, is_declared order by 1
$$;

-- An exposure that has not ended is reported above, because it is too early to remove its values.
create or replace function debezium.find_exposed_topics(has_values boolean) returns table (code text, message text)
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return query
    select 'topics-may-hold-excluded',
           format(case when $1 then 'the topics of %s must be assumed to hold excluded values. Remove the values'
                       else 'for a time, excluded values could reach the topics of %s. This list omits topics that got values before you'
                            ' excluded them. If rows were written or sent then, remove the values' end
                  || ' (docs/change-data-capture.md, "Exclude tables and columns"). Then dismiss this message: %s',
                  debezium.listed(array_agg(name)),
                  debezium.command('delete from debezium.exposed_topic where ' || case when $1 then 'has_values' else 'not has_values' end))
      from debezium.exposed_topic t
     where t.has_values = $1
       and name not in (select debezium.exposed_tables() union select m.name from debezium.misnamed_tables() m where entry is not null)
    having count(*) > 0;
end $$;

create or replace function debezium.notices_of_exclusions() returns table (code text, message text)
  language sql stable set search_path = pg_catalog, pg_temp set jit = off as $$
  select * from debezium.find_exposed_topics(has_values => false)
  union all
  select 'exclusion-unused',
         format('no table or column matches %s in the setting debezium.exclude. Check the spelling, unless a migration will create it.'
                ' Entries begin with the schema, and have no wildcards',
                debezium.listed(array_agg(entry)))
    from debezium.declaration, unnest(exclusions) entry where not exists (
      select from pg_class c join pg_namespace n on n.oid = relnamespace
       where relkind in ('r', 'p') and (lower(nspname), lower(relname)) = (split_part(entry, '.', 1), split_part(entry, '.', 2))
         and (split_part(entry, '.', 3) = ''
              or exists (select from pg_attribute where attrelid = c.oid and attnum > 0 and lower(attname) = split_part(entry, '.', 3)))
    ) having count(*) > 0
$$;

-- The init Job stores the setting's entries. A table that is no longer excluded arrives like any other: see read-journal.sql.
create or replace procedure debezium.set_exclusions(given jsonb)
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  entries constant text[] := array(select lower(entry collate "C") from jsonb_array_elements_text(given) entry);
begin
  -- What has happened so far is judged by the former entries.
  perform debezium.read_journal() from debezium.declaration where exclusions <> entries;
  update debezium.declaration set exclusions = entries where exclusions <> entries;
  delete from debezium.excluded_value where entry <> all (entries);
end $$;
