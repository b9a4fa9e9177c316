-- Turns users' signals into requests, so that their snapshots run one at a time and are tracked until they are complete.

-- Whether an entry of a signal's data-collections matches a table. An entry is a name, which may be quoted, or a Java regular expression.
create or replace function debezium.is_named(name text, entry text) returns boolean
  language plpgsql immutable set search_path = pg_catalog, pg_temp as $$
begin
  return name = replace(trim(entry), '"', '') or name ~* format('^(?:%s)$', regexp_replace(trim(entry), '\(\?i\)|\\[QE]', '', 'g'));
end $$;

create or replace function debezium.take_signal() returns trigger
  language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
declare
  signal constant jsonb := coalesce(nullif(new.data, ''), '{}');
  entries constant text[] := array(select jsonb_array_elements_text(signal -> 'data-collections'));
  named constant regclass[] := array(
    select id from debezium.declared_table where exists (select from unnest(entries) entry where debezium.is_named(name, entry))
  );
begin
  if new.type = 'resume-snapshot' then
    -- Until Debezium has read this signal, its silence is no failure.
    update debezium.reader set active_at = now() where exists (select from debezium.signal where type = 'pause-snapshot');
    delete from debezium.signal where type = 'pause-snapshot';
    return new;
  elsif new.type = 'stop-snapshot' then
    -- Without the ticket, Debezium skips the table. After a real stop signal, Debezium 3.0 would start the next table at the key
    -- that it had reached in this table.
    update debezium.request set is_held = true, ticket = null, ended_at = null
     where not is_blocking and (entries = '{}' or table_id = any (named));
  elsif named = '{}' then
    raise 'the data-collections of this signal name no captured table: %', new.data
      using hint = 'To send a table again: call debezium.send_tables(''SCHEMA.TABLE'')';
  elsif exists (select from unnest(named) id where debezium.is_excluded(id, btrim(signal ->> 'surrogate-key', '"'))) then
    raise 'the surrogate-key of this signal is in the setting debezium.exclude, and Debezium would log its values and store them in Kafka';
  else
    insert into debezium.request (table_id, is_held, is_blocking, surrogate_key, filter)
    select id, false, coalesce(signal ->> 'type' ilike 'blocking', false), nullif(signal ->> 'surrogate-key', ''),
           (select nullif(c ->> 'filter', '') from jsonb_array_elements(signal -> 'additional-conditions') c
             where debezium.is_named(name, c ->> 'data-collection') limit 1)
      from debezium.declared_table where id = any (named) order by name;
  end if;
  new.data := json_build_object('message', format('The signal %s was taken over by debezium.request', new.type), 'signal', signal);
  new.type := 'log';
  return new;
end $$;

create or replace trigger take_signal before insert on debezium.signal for each row
  when (new.type::text in ('execute-snapshot', 'stop-snapshot', 'resume-snapshot')
        and current_setting('debezium.is_own_signal', true) is distinct from 'on')
  execute function debezium.take_signal();
