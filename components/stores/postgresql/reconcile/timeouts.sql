-- The timeouts of postgresql.parameters hold for all roles but the data layer's own. data_layer.timeouts remembers which ones were
-- set here, so that those of an administrator stay.
do $$
declare
  declared constant jsonb := current_setting('data_layer.declared')::jsonb;
  timeout text;
  value text;
  own name;
begin
  foreach timeout in array string_to_array(coalesce(current_setting('data_layer.timeouts', true), ''), ' ') loop
    execute format('alter role all reset %I', timeout);
  end loop;
  for timeout, value in select * from jsonb_each_text(declared -> 'timeouts') loop
    execute format('alter role all set %I = %L', timeout, value);
    for own in
      select rolname from pg_roles
       where rolname in (current_user, 'repl_user', 'streaming_replica') or declared -> 'ownRoles' ? rolname
    loop
      execute format('alter role %I set %I = 0', own, timeout);
    end loop;
  end loop;
  execute format(
    'alter role all set data_layer.timeouts = %L', array_to_string(array(select jsonb_object_keys(declared -> 'timeouts')), ' ')
  );
end $$;
