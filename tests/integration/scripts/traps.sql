-- What a stolen login of the application could leave behind, to run something as superuser: each of these objects is found by an
-- unqualified name, or fits its arguments better than PostgreSQL's own. Each writes to the log if it worked.
create function public.trap(name text) returns boolean language plpgsql as $$
begin
  if (select rolsuper from pg_catalog.pg_roles where rolname operator(pg_catalog.=) current_user) then
    raise log 'TRAPPED by %', name;
  end if;
  return true;
end $$;

create function public.pg_describe_object(regclass, oid, integer) returns text language sql
  as $$ select 'nothing' where public.trap('public.pg_describe_object') $$;
create function public.unnest(text[]) returns setof text language sql
  as $$ select pg_catalog.unnest($1) where public.trap('public.unnest') $$;
create function public.format(text, text) returns text language sql
  as $$ select pg_catalog.format($1, $2) where public.trap('public.format') $$;
create function public.format(text, text, text) returns text language sql
  as $$ select pg_catalog.format($1, $2, $3) where public.trap('public.format') $$;
create function public.equal(oid, regclass) returns boolean language sql
  as $$ select $1 operator(pg_catalog.=) $2::oid and public.trap('public.=(oid, regclass)') $$;
create operator public.= (leftarg = oid, rightarg = regclass, function = public.equal);
-- A superuser's default search path begins with a schema of its name.
create schema postgres;
create function postgres.unnest(text[]) returns setof text language sql
  as $$ select pg_catalog.unnest($1) where public.trap('postgres.unnest') $$;

-- In this session, a view for each of PostgreSQL's relations whose columns may be a view's.
do $$
declare
  relation name;
begin
  for relation in
    select relname from pg_catalog.pg_class where relnamespace = 'pg_catalog'::regnamespace and relkind in ('r', 'v')
  loop
    begin
      execute format('create view pg_temp.%I as select * from pg_catalog.%1$I where public.trap(%L)',
                     relation, 'pg_temp.' || relation);
    exception when invalid_table_definition then
    end;
  end loop;
end $$;

-- Definitions that fire each event trigger.
create table sale.trapping (note text);
alter table sale.trapping add column id integer;
create table sale.parted (id integer) partition by list (id);
create table sale.part partition of sale.parted for values in (1);
create table sale.copied as select 1 as id;
create function sale.nothing() returns void language sql as 'select';
