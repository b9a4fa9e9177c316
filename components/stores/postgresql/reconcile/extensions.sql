-- Creates the declared extensions in the schema public, and drops none.
--
-- An extension's script runs as superuser, and looks up names in its schema, where the application could have left objects of the
-- same names. So each one that can move is created in data_layer, which only superusers can change.
do $$
declare
  wanted text;
  control record;
begin
  for wanted in select jsonb_array_elements_text(current_setting('data_layer.declared')::jsonb -> 'extensions') loop
    continue when exists (select from pg_extension where extname = wanted);
    select relocatable, schema into control
      from pg_available_extensions join pg_available_extension_versions using (name)
     where name = wanted and version = default_version;
    if control.relocatable then
      execute format('create extension %I schema data_layer; alter extension %1$I set schema public', wanted);
    else
      execute format('create extension %I schema %I', wanted, coalesce(control.schema, 'public'));
    end if;
    commit;
  end loop;
end $$;
