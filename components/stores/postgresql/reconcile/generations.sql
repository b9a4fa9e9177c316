-- The logins in which later generations of an application take turns; idempotent. The file `logins` has the application's role and the
-- verifier of each. Such a login has nothing of its own: its sessions begin as the application's role, which so owns what they create.
\set VERBOSITY terse
\set logins `cat "$CREDENTIALS/generations/logins"`

-- psql puts no variables into a DO block.
set data_layer.logins = :'logins';

-- The comment tells these roles from those that people have made, which are never changed.
set data_layer.further_mark = 'further login of an application of the BANA data layer';

create temporary view further_logins as
select oid, rolname, current_setting('data_layer.logins')::jsonb ? rolname as is_declared
  from pg_roles where shobj_description(oid, 'pg_authid') = current_setting('data_layer.further_mark');

do $$
declare
  declared record;
  login oid;
  is_locked boolean;
begin
  -- A client that logins.sql has passed over gets no further logins either, and reconcile.sql reports it.
  for declared in
    select key as name, value ->> 'verifier' as verifier, role.oid as role, rolname, rolconnlimit
      from jsonb_each(current_setting('data_layer.logins')::jsonb) join pg_roles as role on rolname = value ->> 'role'
     where shobj_description(role.oid, 'pg_authid') = 'client of the BANA data layer' or rolname = 'nx_seller_operator'
  loop
    -- This is a revoked first login. The later ones act as its role, so they can have changed its password.
    if declared.name = declared.rolname then
      execute format('alter role %I password %L', declared.name, declared.verifier);
      continue;
    end if;
    if not exists (select from pg_roles where rolname = declared.name) then
      execute format('create role %I; comment on role %1$I is %L', declared.name, current_setting('data_layer.further_mark'));
    end if;
    select oid into login from pg_temp.further_logins where rolname = declared.name;
    if not found then
      raise 'rotation.generations: a role named "%" exists already. Rename or drop it, and update again', declared.name;
    end if;
    if not exists (select from pg_auth_members where (roleid, member) = (declared.role, login)) then
      execute format('grant %I to %I', declared.rolname, declared.name);
    end if;

    -- An update during the lockout of `npm run move` must not let an application in. Its end lets in the members of this role.
    is_locked := exists (select from pg_auth_members where roleid = to_regrole('nx_locked_out') and member in (declared.role, login));
    if is_locked and not exists (select from pg_auth_members where roleid = to_regrole('nx_locked_out') and member = login) then
      execute format('grant nx_locked_out to %I', declared.name);
    end if;
    execute format('alter role %I %s connection limit %s valid until ''infinity'' password %L',
                   declared.name, case when is_locked then 'nologin' else 'login' end, declared.rolconnlimit, declared.verifier);

    -- A session gets the settings of its login, not those of its role, and they include the databases that a client may use. They are
    -- copied in the catalog, because ALTER ROLE would need other quoting for each kind of value.
    delete from pg_db_role_setting where setrole = login;
    insert into pg_db_role_setting (setdatabase, setrole, setconfig)
    select setdatabase, login, setconfig from pg_db_role_setting where setrole = declared.role;
    if not exists (select from pg_db_role_setting, unnest(setconfig) as item where (setdatabase, setrole) = (0, login) and item ^@ 'role=') then
      execute format('alter role %I set role = %L', declared.name, declared.rolname);
    end if;
  end loop;
end $$;

-- The logins of a removed client end, and so do sessions in a database that a client has lost: the poolers would keep them open.
select format('alter role %I nologin password null', rolname) from pg_temp.further_logins where not is_declared
\gexec
with guarded as (
  select setrole, setdatabase from pg_db_role_setting, unnest(setconfig) as item where item ^@ 'session_preload_libraries='
)
select pg_terminate_backend(pid, 10000) from pg_stat_activity join pg_temp.further_logins as login on login.oid = usesysid
 where not is_declared
    or (usesysid, 0::oid) in (table guarded) and (usesysid, datid) not in (table guarded) and rolname !~ '^nx_seller_operator\.';

do $$
declare
  login name;
begin
  for login in select rolname from pg_temp.further_logins where not is_declared loop
    begin
      execute format('drop role %I', login);
    exception when dependent_objects_still_exist then
      raise warning 'role % has objects or rights of its own, and stays without a login', login;
    end;
  end loop;
end $$;
