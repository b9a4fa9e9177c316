-- Prints LEVEL|NAME|REASON for each parameter in :names that the server has started with, and that does not work.
set default_table_access_method = heap;
create temporary table declared as select string_to_table(:'names', ' ') as name;
create temporary table problems (level text, name text, reason text);
reset default_table_access_method;

do $$
declare
  item text;
begin
  -- Until a library is loaded, its parameters take any name and value.
  for item in
    select split_part(name, '.', 1) from pg_temp.declared where name like '%.%'
    union
    select probin from pg_proc join pg_depend on classid = 'pg_proc'::regclass and objid = oid and deptype = 'e' where probin is not null
  loop
    begin
      execute format('load %L', item);
    exception when undefined_file then
      -- Reported below.
    end;
  end loop;

  insert into pg_temp.problems
  select case when has_library then 'error' else 'warning' end, name,
         format(case when has_library then 'unrecognized configuration parameter "%s"'
                     else 'no library of the server reads "%s". Unless your own SQL does, correct its name' end, name)
    from pg_temp.declared,
         lateral (select exists (select from pg_settings as known where starts_with(known.name, split_part(declared.name, '.', 1) || '.'))) as _ (has_library)
   where name like '%.%' and name not in (select lower(name) from pg_settings where source = 'command line');

  -- These name objects, which the server does not look up when it starts. A migration may create a configuration or a tablespace.
  foreach item in array '{default_table_access_method,default_tablespace,default_text_search_config}'::text[] loop
    begin
      perform set_config(item, current_setting(item), true);
    exception when invalid_parameter_value then
      insert into pg_temp.problems
      values (case item when 'default_table_access_method' then 'error' else 'warning' end, item, sqlerrm || ' in a new database');
    end;
  end loop;
end $$;

insert into pg_temp.problems
select 'error', 'lc_monetary', 'change events would have wrong amounts in money columns, because the currency of lc_monetary does not have two decimals'
 where scale(1::money::numeric) <> 2;

select * from pg_temp.problems order by name;
