-- The dispatcher works out which tables a DDL statement has changed, and passes them to each rule.
--
-- A stable function keeps the snapshot of the statement that called it. So the stable functions here see the catalog as it was BEFORE
-- the DDL statement, with the tables, indexes and partitions that are now gone. The volatile functions see it as it is afterwards.

-- Applies the rules that change the table itself. Returns false if a change had to be left for later.
create or replace function debezium.prepare_table(table_id oid) returns boolean
  language plpgsql set search_path = pg_catalog, pg_temp set event_triggers = off as $$
declare
  is_published constant boolean := pg_relation_is_publishable(table_id) and debezium.is_published(table_id);
  statement constant text := case when is_published then debezium.change_of_read_right(table_id) end;
begin
  if statement is not null then
    -- GRANT takes no lock itself. Without one, another session's DDL could fail with "tuple concurrently updated".
    execute format('lock table only %s in share update exclusive mode; %s', table_id::regclass, statement);
  end if;
  return debezium.identify_rows_of(table_id, is_published);
end $$;

-- A table that was in use is tried again at the commit. That can take two tries, because PostgreSQL keeps the table open until
-- the first round of deferred triggers is over.
create or replace function debezium.prepare_at_commit() returns trigger
  language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
begin
  if pg_relation_is_publishable(new.table_id) and not debezium.prepare_table(new.table_id) then
    insert into debezium.table_change (kind, table_id, tries_left) values ('retry', new.table_id, new.tries_left - 1);
  end if;
  return null;
end $$;
select 'create constraint trigger prepare_at_commit after insert on debezium.table_change deferrable initially deferred'
       ' for each row when (new.tries_left > 0) execute function debezium.prepare_at_commit()'
 where not exists (select from pg_trigger where tgrelid = 'debezium.table_change'::regclass and tgname = 'prepare_at_commit')
\gexec

-- `tables` may have other relations too. Only a table in `named` can make the statement fail, so that a drop is never refused.
create or replace function debezium.apply_rules(tables oid[], named oid[] default '{}', created oid[] default '{}') returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  table_id oid;
begin
  for table_id in
    select id from (select distinct unnest(tables)) given (id), pg_identify_object('pg_class'::regclass, id, 0) object
     where object.type = 'table' and not object.schema ^@ 'pg_'
     order by (select count(*) from pg_partition_ancestors(id)), id
  loop
    if table_id = any (named) then
      perform debezium.check_names_of(table_id);
    end if;
    if not debezium.prepare_table(table_id) then
      insert into debezium.table_change (kind, table_id, tries_left) values ('retry', table_id, 2);
    end if;
    perform debezium.record_shape(table_id, table_id = any (created));
  end loop;
end $$;

-- This is the fallback when no snapshot shows what a statement has changed. The statement has locked every table that it changed.
create or replace function debezium.locked_relations() returns oid[]
  language sql set search_path = pg_catalog, pg_temp as $$
  select array(select relation from pg_locks where pid = pg_backend_pid() and mode !~ '^(AccessShare|Row)' and relation is not null)
$$;

-- This is used when a statement changes the layer's own publication, because that affects every table.
create or replace function debezium.all_tables() returns oid[]
  language sql set search_path = pg_catalog, pg_temp as $$
  select array(select oid from pg_class where relkind in ('r', 'p') and pg_relation_is_publishable(oid))
$$;

create or replace function debezium.after_drop() returns void
  language plpgsql stable set search_path = pg_catalog, pg_temp as $$
declare
  emptied constant oid[] := coalesce(nullif(current_setting('debezium.empty_tables', true), ''), '{}');
  own_writes constant jsonb := nullif(current_setting('debezium.own_writes', true), '');
  tables oid[] := '{}';
  dropped record;
begin
  perform set_config('debezium.empty_tables', '', true);
  for dropped in
    select * from pg_event_trigger_dropped_objects() o
     where not is_temporary and schema_name is distinct from 'pg_toast'
       and object_type in ('table', 'table column', 'index', 'publication namespace', 'publication relation')
  loop
    case dropped.object_type
      when 'table' then
        perform debezium.record_drop(dropped.objid, debezium.had_pages(dropped.objid), dropped.objid = any (emptied));
        perform debezium.record_end_of_routes(dropped.objid, null, (own_writes ->> dropped.objid::text)::bigint);
      when 'table column' then
        perform debezium.record_end_of_routes(dropped.objid, dropped.objsubid, debezium.count_own_writes(dropped.objid));
        perform debezium.record_new_values(dropped.objid, 'a column was renamed, dropped or given another type', null)
          where not debezium.is_excluded(dropped.objid, dropped.address_names[3]);
        tables := tables || dropped.objid;
      when 'index' then
        -- No event trigger has seen the failed build that left an invalid index, but Debezium may have taken it as the key since.
        perform debezium.record_route(indrelid, number, column_name, entry, carriers, is_key)
           from pg_index, debezium.routes_of(indrelid) where indexrelid = dropped.objid and not indisvalid and is_key and entry is not null;
        tables := tables || coalesce(
          (select case when indisunique then array[indrelid] else '{}' end from pg_index where indexrelid = dropped.objid limit 1),
          debezium.locked_relations());
      when 'publication relation' then
        tables := tables || debezium.with_descendants(array(select prrelid from pg_publication_rel where oid = dropped.objid));
      else
        tables := tables || debezium.with_descendants(
          debezium.relations_in(array(select pnnspid from pg_publication_namespace where oid = dropped.objid)));
    end case;
  end loop;
  perform debezium.apply_rules(tables);
end $$;

create or replace function debezium.relations_in(schemas oid[]) returns oid[]
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  return array(
    select objid from pg_depend where refclassid = 'pg_namespace'::regclass and refobjid = any (schemas) and classid::regclass::text = 'pg_class'
  );
end $$;

-- The other tables that an ALTER TABLE has changed. PostgreSQL reports only the parent, also when a partition is attached or detached.
create or replace function debezium.altered_with(parent oid, former_children oid[], detached oid[]) returns oid[]
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  moved oid[];
begin
  if pg_relation_filenode(parent) is null then
    moved := detached || array(
      select child from (select inhrelid from pg_inherits where inhparent = parent except select unnest(former_children)) added (child)
       where (select not bool_and(debezium.is_committed(xmin)) from pg_inherits where inhrelid = child)
    );
    if moved <> '{}' then
      return debezium.with_descendants(moved);
    -- DETACH ... CONCURRENTLY ends in a transaction of its own.
    elsif debezium.has_old_snapshot() or right(current_query(), 1000) ~* '\m(concurrently|finalize)\M' then
      return debezium.with_descendants(parent || debezium.locked_relations());
    end if;
  end if;
  return debezium.with_descendants(array[parent]);
end $$;

create or replace function debezium.after_command(former_children oid[], detached oid[], former_labels pg_enum[]) returns void
  language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  rewritten constant oid[] := nullif(current_setting('debezium.rewritten_tables', true), '');
  tables oid[] := '{}';
  named oid[] := detached;
  created oid[] := '{}';
  views oid[] := '{}';
  types oid[] := '{}';
  command record;
begin
  for command in select distinct classid, objid, object_type, command_tag from pg_event_trigger_ddl_commands() loop
    if command.object_type in ('table', 'table column') then
      named := named || command.objid;
      if command.command_tag ^@ 'ALTER' then
        tables := tables || debezium.altered_with(command.objid, former_children, detached);
      else
        created := created || command.objid;
      end if;
    elsif command.object_type ~ '^(view|materialized view|foreign table)' then
      views := views || command.objid;
    elsif command.object_type = 'index' then
      tables := tables || array(select indrelid from pg_index where indexrelid = command.objid and indisunique);
    elsif command.object_type = 'table constraint' then
      -- A unique constraint is renamed together with its index, and the names decide which index is the key.
      tables := tables || array(select conrelid from pg_constraint where oid = command.objid and contype = 'u');
    elsif command.object_type = 'schema' then
      perform debezium.publish_schemas(array[command.objid]);
      named := named || debezium.with_descendants(debezium.relations_in(array[command.objid]));
    elsif command.object_type in ('composite type', 'composite type column') then
      tables := tables || debezium.with_descendants(array(
        select table_id from debezium.columns_of_types(array(select reltype from pg_class where oid = command.objid)) where number = 0));
    elsif command.object_type = 'type' then
      types := types || command.objid;
      perform debezium.record_new_values(c.table_id, 'an enum label was renamed',
                                         array(select attname from pg_attribute where (attrelid, attnum) = (c.table_id, c.number)))
         from debezium.columns_of_types(array(
           select e.enumtypid from pg_enum e join unnest(former_labels) former using (oid)
            where e.enumtypid = command.objid and e.enumlabel <> former.enumlabel
         )) c
        where not exists (select from pg_attribute where (attrelid, attnum) = (c.table_id, c.number) and debezium.is_excluded(attrelid, attname));
    elsif command.object_type = 'publication relation' then
      tables := tables || debezium.with_descendants(array(select prrelid from pg_publication_rel where oid = command.objid));
    elsif command.object_type = 'publication namespace' then
      tables := tables || debezium.with_descendants(
        debezium.relations_in(array(select pnnspid from pg_publication_namespace where oid = command.objid)));
    elsif command.object_type = 'publication' then
      tables := tables || case
        when exists (select from pg_publication p join debezium.declaration d on d.publication = p.pubname where p.oid = command.objid)
        then debezium.all_tables()
        else debezium.with_descendants(array(select prrelid from pg_publication_rel where prpubid = command.objid)) end;
    end if;
  end loop;

  if rewritten is not null then
    perform set_config('debezium.rewritten_tables', '', true);
    perform debezium.record_new_values(id, 'a column was filled or rewritten', computed.columns)
       from unnest(rewritten) id, (select array(select unnest(debezium.computed_columns(t)) from unnest(named) t) as columns) computed;
  end if;
  perform debezium.apply_rules(tables || named, named, created);
  perform debezium.check_obstacles(named || views, types);
end $$;

-- The planner's settings make every query use the catalog's indexes, even with a plan from when the database had few tables.
create or replace function debezium.dispatch_lasting(event text, altered oid[]) returns void
  language plpgsql stable set search_path = pg_catalog, pg_temp set event_triggers = off
  set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off set jit = off as $$
begin
  if event = 'sql_drop' then
    perform debezium.after_drop();
  else
    perform debezium.record_renames() from debezium.declaration where exclusions <> '{}';
    perform debezium.after_command(
      array(select inhrelid from pg_inherits where inhparent = any (altered)),
      array(
        select inhrelid from pg_inherits
         where inhparent = any (altered) and xmax <> 0 and not debezium.is_committed(xmax)
           and inhparent not in (select pg_partition_ancestors(inhrelid))
      ),
      array(select label from pg_enum label where enumtypid = any (altered)));
  end if;
end $$;

-- For a temporary object, this function returns before anything has touched a table or view of the layer.
create or replace function debezium.dispatch() returns event_trigger
  language plpgsql stable security definer set search_path = pg_catalog, pg_temp set standard_conforming_strings = on as $$
declare
  altered oid[];
begin
  if tg_event = 'ddl_command_end' then
    if tg_tag !~ '^(DROP|COMMENT|SECURITY|GRANT|REVOKE|REFRESH|REINDEX)' then
      select array_agg(objid) into altered from pg_event_trigger_ddl_commands()
       where schema_name is distinct from 'pg_temp'
         and object_type ~ '^(table( column| constraint)?$|index|schema|type|composite|publication|view|materialized view|foreign table)';
      if altered is not null then
        perform debezium.dispatch_lasting(tg_event, altered);
      end if;
    end if;
  elsif tg_event = 'sql_drop' then
    if exists (select from pg_event_trigger_dropped_objects() where not is_temporary and object_type ~ '^(table( column)?$|index|publication )'
                  and not coalesce(schema_name, '') ^@ 'pg_toast') then
      -- The counts of an earlier DROP TABLE are out of date.
      perform set_config('debezium.own_writes', '', true) where tg_tag <> 'DROP TABLE';
      perform debezium.dispatch_lasting(tg_event, null);
    end if;
  elsif tg_event = 'ddl_command_start' then
    perform debezium.before_drop();
  -- The reasons 2 and 4 are a new column's default and a column's new type. The table cannot be read until the statement ends.
  elsif pg_event_trigger_table_rewrite_reason() & 6 <> 0 and pg_relation_is_publishable(pg_event_trigger_table_rewrite_oid()) then
    altered := nullif(current_setting('debezium.rewritten_tables', true), '');
    perform set_config('debezium.rewritten_tables', (altered || pg_event_trigger_table_rewrite_oid())::text, true);
  end if;
end $$;

-- These are the triggers of releases before 0.7.0.
drop event trigger if exists capture_changed_tables;
drop event trigger if exists check_names;
drop event trigger if exists hide_new_partitions;
drop event trigger if exists identify_rows_of_new_tables;
drop event trigger if exists publish_returned_schemas;

-- PostgreSQL needs a trigger for each event. They also fire under session_replication_role = replica, which bulk loads use.
select case when t.oid is null then format('create event trigger %I on %s %s execute function debezium.dispatch()', name, event, filter) end,
       format('alter event trigger %I enable always', name)
  from (values ('ddl_command_start', $$when tag in ('DROP TABLE')$$), ('table_rewrite', ''), ('sql_drop', ''), ('ddl_command_end', ''))
         wanted (event, filter)
 cross join concat('capture_', event) name
  left join pg_event_trigger t on t.evtname = name
 where t.evtenabled is distinct from 'A'
\gexec
