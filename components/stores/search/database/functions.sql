-- What a function in a view reads and calls. PostgreSQL records that only for bodies with `begin atomic` or `return`: the text of
-- others is searched for names.

-- Without comments. Null for functions in C, and for those of extensions, whose tables are no data of the application.
create or replace function debezium.search_body(routine oid) returns text
  language sql stable set search_path = pg_catalog, pg_temp as $$
  select regexp_replace(p.prosrc, $re$('[^']*')|--[^\n]*|/\*(?:[^*]|\*+[^*/])*\*+/$re$, '\1 ', 'g')
    from pg_proc p join pg_language l on l.oid = p.prolang
   where p.oid = routine and l.lanname not in ('c', 'internal')
     and not exists (select from pg_depend where classid = 'pg_proc'::regclass and objid = routine and deptype = 'e');
$$;

-- The functions and relations that a function or a view uses itself.
create or replace function debezium.search_uses(class oid, object oid) returns table (class oid, object oid)
  language sql stable rows 5 set search_path = pg_catalog, pg_temp as $$
  with names as (
    select word[1] is not null as is_read, word[3] is not null as is_called, n.oid as schema, parts[cardinality(parts)]::name as name,
           cardinality(parts) > 1 as is_qualified
      from pg_proc p,
           regexp_matches(debezium.search_body(p.oid),
             '(\m(?:from|join|table)[\s(]+(?:only\s+)?)?((?:(?:"[^"]+"|\m[[:alpha:]_]\w*)\.)?(?:"[^"]+"|\m(?!(?:select|from|join)\M)[[:alpha:]_]\w*))(\s*\()?(%|\.\w+%)?', 'gi') word,
           parse_ident(word[2], false) parts,
           pg_namespace n
     where $1 = 'pg_proc'::regclass and p.oid = $2 and n.nspname <> 'pg_catalog'
       -- Neither `%rowtype` and `%type` nor `extract(day from argument)` read a table.
       and word[4] is null and not (cardinality(parts) = 1 and parts <@ coalesce(p.proargnames, '{}'))
       and case when cardinality(parts) > 1 then n.nspname = parts[1]
                else n.nspname = 'public' or n.oid = p.pronamespace or n.nspname = any (regexp_split_to_array(p.proconfig::text, '\W+')) end
  )
  select 'pg_class'::regclass::oid, c.oid from names join pg_class c on (c.relname, c.relnamespace) = (name, schema)
   where not is_called and (is_read or is_qualified and debezium.search_body($2) ~* '\m(from|table)\M')
  union
  select 'pg_proc'::regclass, p.oid from names join pg_proc p on (p.proname, p.pronamespace) = (name, schema) where is_called
  union
  select refclassid, refobjid from pg_depend
   where refclassid in ('pg_class'::regclass, 'pg_proc'::regclass) and (classid, objid) in (
     select $1, $2 where $1 = 'pg_proc'::regclass
     union all
     select 'pg_rewrite'::regclass, oid from pg_rewrite where $1 = 'pg_class'::regclass and ev_class = $2 and ev_type = '1'
   );
$$;

-- `Routine` in ../worker/catalog/description.ts.
create or replace function debezium.search_routine(routine oid) returns json
  language sql stable set search_path = pg_catalog, pg_temp as $$
  with recursive used (class, object) as (
    select 'pg_proc'::regclass::oid, routine
    union
    select next.* from used, debezium.search_uses(used.class, used.object) next
  ), called as (
    select p.oid, p.prosqlbody::text as tree, debezium.search_body(p.oid) as body, p.provolatile
      from pg_proc p where p.oid = any (array(select object from used where class = 'pg_proc'::regclass))
  )
  select json_build_object(
    'name', (select pronamespace::regnamespace || '.' || proname from pg_proc where oid = routine),
    'tables', array(
      select debezium.search_name(oid) from pg_class
       where oid = any (array(select object from used where class = 'pg_class'::regclass)) and relkind in ('r', 'p', 'm', 'f') order by 1
    ),
    'isDynamic', exists (select from called where regexp_replace(body, $re$'[^']*'$re$, '', 'g') ~* '\mexecute\M'),
    'isUnstable', exists (
      select from called
       where body ~* '\m(now|random|gen_random_uuid|timeofday|(clock|statement|transaction)_timestamp)\s*\(|\m(current_(date|time|timestamp)|localtime(stamp)?)\M|\mage\s*\([^,()]*\)'
          or tree ~ ('SQLVALUEFUNCTION :op [0-8] |:funcid ' || 'now'::regproc::oid || ' ')
          or body is null and provolatile = 'v'
    ),
    'inner', (select md5(string_agg(body || coalesce(tree, ''), '' order by body, tree)) from called where oid <> routine)
  );
$$;
revoke all on function debezium.search_body, debezium.search_uses, debezium.search_routine from public;
grant execute on function debezium.search_body, debezium.search_uses, debezium.search_routine to :"reader";
