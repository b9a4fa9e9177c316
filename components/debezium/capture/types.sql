-- Whether Debezium has no placeholder for an unchanged large value of this type. Such a value arrives as null, or stops capture.
create or replace function debezium.lacks_placeholder(type oid) returns boolean
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
    select case when typtype = 'd' then debezium.lacks_placeholder(typbasetype)
                when typcategory = 'A' then typelem <> all ('{text,varchar,json,jsonb,int4,int8,date,uuid}'::regtype[])
                else typname in ('vector', 'halfvec', 'sparsevec') end
      from pg_type where oid = type limit 1
  );
end $$;
