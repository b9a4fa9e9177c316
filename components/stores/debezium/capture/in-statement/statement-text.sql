-- PostgreSQL gives an event trigger no parsed statement, and three facts leave no trace in the catalog. They are read from the
-- statement's text. That text is only compared with names, and is never executed.

-- The statements that matter here, without their comments.
create or replace function debezium.statements_in(script text) returns text[]
  language plpgsql immutable set search_path = pg_catalog, pg_temp as $$
begin
  if script !~* '\m(drop|replica|using|immediate)\M' then
    return '{}';
  end if;
  return array(
    select statement
      from string_to_table(regexp_replace(script, $re$('[^']*'|"[^"]*")|--[^\n]*|/\*(?:[^*]|\*+[^*/])*\*+/$re$, '\1', 'g'), ';') statement
     where statement ~* '\mdrop\s+table\M|\mset\s+constraints\M|\malter\s+table\M.*\m(replica\s+identity\s+full|type\M.*\musing)\M'
  );
end $$;

-- The statements of the client's query, and the one that a PL/pgSQL block is executing.
create or replace function debezium.current_statements() returns text[]
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  received constant text := extract(epoch from statement_timestamp());
  context text;
begin
  -- A client may send a whole dump as one query, which must not be split again for each of its statements or transactions.
  if current_setting('debezium.query_time', true) is distinct from received then
    perform set_config('debezium.query_time', received, false),
            set_config('debezium.query', debezium.statements_in(coalesce(current_query(), ''))::text, false);
  end if;
  get diagnostics context = pg_context;
  return current_setting('debezium.query')::text[] || debezium.statements_in(replace(replace(context, E'"\nPL/pgSQL', ';'), 'statement "', ';'));
end $$;

-- The names in a list such as `sale."Order", items`, each as its schema (if it has one) and its own name.
create or replace function debezium.names_in(list text) returns table (schema name, name name)
  language plpgsql immutable set search_path = pg_catalog, pg_temp as $$
declare
  identifier constant text := '(?:(?:"[^"]+")+|[A-Za-z_\x80-\x10ffff][A-Za-z0-9_$\x80-\x10ffff]*)';
begin
  return query select parts[cardinality(parts) - 1]::name, parts[cardinality(parts)]::name
                 from regexp_matches(list, format('%1$s(?:\s*\.\s*%1$s)*', identifier), 'g') match, parse_ident(match[1]) parts;
end $$;

create or replace function debezium.statements_that_alter(table_id oid) returns setof text
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  own constant text[] := (pg_identify_object_as_address('pg_class'::regclass, table_id, 0)).object_names;
begin
  return query
    select statement from unnest(debezium.current_statements()) statement
     where case when strpos(lower(statement), lower(split_part(own[2], '"', 1))) > 0 then (
       select t.name = own[2] and coalesce(t.schema = own[1], true)
         from debezium.names_in(substring(statement from '(?i)\malter\s+table\s*(?:if\s+exists\M\s*)?(?:only\M)?(.*)')) t limit 1
     ) end;
end $$;

-- The first fact: `replica identity full` changes nothing if the layer has set it already, but it must stay from then on.
create or replace function debezium.asks_for_full_identity(table_id oid) returns boolean
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  return exists (select from debezium.statements_that_alter(table_id) statement where statement ~* '\mreplica\s+identity\s+full\M');
end $$;

-- The second fact: the columns that get their values from a `using` expression which is more than a cast. A key that only grows from
-- integer to bigint gives the same message keys, but `using id + 1000` does not.
create or replace function debezium.computed_columns(table_id oid) returns name[]
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  return array(
    select target.name
      from debezium.statements_that_alter(table_id) statement, regexp_split_to_table(statement, '(?i)\malter\s+(column\M)?') clause,
           substring(clause from '(?i)\mtype\M.*\musing\M(.*)') expression, lateral (select * from debezium.names_in(clause) limit 1) target
     where expression is not null and not (
       expression ~ '^[\s(]*("[^"]+"|\w+)(\s*::[\w\s."]+)*[\s)]*(,|$)'
       and exists (select from (select * from debezium.names_in(expression) limit 1) source where source.name = target.name)
     )
  );
end $$;

-- The third fact: which tables a DROP TABLE is about to drop. After the drop, an emptied partition looks like one with rows, and the
-- transaction's writes are no longer counted. The limits keep a long script cheap. A table that is left out is judged by the size of its
-- file, and is assumed to have been written to.
create or replace function debezium.before_drop() returns void
  language plpgsql set search_path = pg_catalog, pg_temp set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off as $$
declare
  named constant oid[] := array(
    select unnest(array(
             select oid from pg_class
              where relname = t.name and relkind in ('r', 'p') and relpersistence <> 't'
                and coalesce(relnamespace = to_regnamespace(quote_ident(t.schema)), true)
           ))
      from unnest((debezium.current_statements())[:50]) statement,
           debezium.names_in(substring(statement from '(?i)\mdrop\s+table\M(.*)')) t
     limit 50
  );
begin
  perform set_config('debezium.own_writes', coalesce(jsonb_object_agg(id, debezium.count_own_writes(id))::text, ''), true)
     from unnest(debezium.with_descendants(named)) id;
  perform set_config('debezium.empty_tables', coalesce(array_agg(part)::text, ''), true)
     from unnest(debezium.with_descendants(array(select oid from pg_class where oid = any (named) and relpersistence = 'p' and relispartition))) part
    where not debezium.may_have_rows(part);
end $$;
