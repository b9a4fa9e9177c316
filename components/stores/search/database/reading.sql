-- How the workers read a row as the application does.

-- The settings of the application's sessions that change what a view gives. Its login owns the database.
create or replace function debezium.search_settings() returns json
  language sql stable set search_path = pg_catalog, pg_temp as $$
  select json_object_agg(name, coalesce((
           select substr(entry, length(name) + 2)
             from pg_database d join pg_db_role_setting s on s.setdatabase in (0, d.oid) and s.setrole in (0, d.datdba), unnest(setconfig) entry
            where d.datname = current_database() and lower(split_part(entry, '=', 1)) = lower(name)
            order by s.setrole desc, s.setdatabase desc limit 1
         ), reset_val) order by name)
    from pg_settings
   where name in ('TimeZone', 'DateStyle', 'IntervalStyle', 'lc_monetary', 'lc_numeric', 'lc_time', 'default_text_search_config');
$$;

-- The view has computed the row in the application's time zone; a plain timestamptz is written in UTC whatever that is. The result
-- is text, because JavaScript would round large numbers.
create or replace function debezium.search_document(source anyelement, id text) returns text
  language plpgsql stable set search_path = pg_catalog, pg_temp set timezone = 'UTC' as $$
begin
  return jsonb_strip_nulls(to_jsonb(source) || jsonb_build_object('id', id))::text;
end $$;
revoke all on function debezium.search_settings, debezium.search_document from public;
grant execute on function debezium.search_settings, debezium.search_document to :"reader";
