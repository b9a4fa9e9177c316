-- A notice says that a migration has made consumers' copies of a table out of date. That happens in most releases, so a notice fails no
-- check, and no rows are sent until a person asks for them.
create table if not exists debezium.notice (
  name text primary key,
  -- A new cause gives the notice a new id. A snapshot with a higher ticket began after that, and ends the notice: see follow.sql.
  id bigint not null default nextval('debezium.tickets'),
  causes text[] not null,
  has_removed_rows boolean not null -- No snapshot removes rows from a copy, so only a person can end such a notice.
);

create or replace function debezium.note_outdated(table_name text, cause text, removes_rows boolean default false) returns void
  language sql set search_path = pg_catalog, pg_temp as $$
  insert into debezium.notice as n (name, causes, has_removed_rows) values (table_name, array[cause], removes_rows)
  on conflict (name) do update
    set id = excluded.id, causes = array_remove(n.causes, cause) || cause, has_removed_rows = n.has_removed_rows or removes_rows
$$;

-- For `npm run status`: one line for each notice, with the command that repairs the copy.
create or replace function debezium.find_notices() returns table (level text, code text, message text)
  language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  return query
    select 'notice', 'copies-outdated',
           format('copies of %s are out of date, because %s. ', t.id, array_to_string(n.causes || detached.cause, ', and '))
           || case when n.has_removed_rows
                then 'If consumers must not keep the removed rows, let them read to the end and empty their copies of this table. Then send'
                     ' the table again and dismiss this notice: '
                     || debezium.command(format('call debezium.send_tables(%s); delete from debezium.notice where id = %s', t.id::oid, n.id))
                when exists (select from debezium.request r where r.table_id = t.id and not r.is_held
                                and (r.filter, r.surrogate_key) is null and coalesce(r.ticket > n.id, true))
                then 'A snapshot of the table has been requested, and will end this notice'
                else 'Send the table again: ' || debezium.command(format('call debezium.send_tables(%s)', t.id::oid)) end
      from debezium.declared_table t
      left join debezium.notice n using (name)
      left join (
        select distinct table_id, text 'it was detached from a partitioned table, and its rows are not in its own topic' as cause
          from debezium.request_state where state = 'held' and is_detached
      ) detached on detached.table_id = t.id
     where n.id is not null or detached.cause is not null
     order by t.name;
  return query select 'notice', 'values-not-carried', debezium.notice_of_limits();
end $$;
