ConfigMap nx-persistent/nx-pgbouncer:
  data.pgbouncer.ini:
    staging-offered: |
      [databases]
      nx_seller_core = host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 dbname=nx_seller_core
      ; For what needs a session: migrations, LISTEN, advisory locks. A client keeps its server connection.
      nx_seller_core_session = host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 dbname=nx_seller_core pool_mode=session pool_size=10 min_pool_size=0 reserve_pool_size=0 max_db_connections=20
      ; Any other database of the server.
      * = host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 pool_size=5 min_pool_size=0 reserve_pool_size=0 max_db_connections=5

      [users]
      ; Limits over all databases, so that all pools together fit the server's max_connections.
      nx_seller_operator = max_user_connections=40 max_user_client_connections=200
      postgres = max_user_connections=5

      [pgbouncer]
      listen_addr = *
      listen_port = 6432
      unix_socket_dir =
      ; For stop.sh.
      pidfile = /run/pgbouncer/pgbouncer.pid
      auth_type = scram-sha-256
      auth_file = /run/pgbouncer/userlist.txt
      ; Other roles are looked up in the server, in a database where the application can create nothing.
      auth_user = postgres
      auth_dbname = postgres
      ; No row for a role that has expired or has no password: PgBouncer takes a null for the password `md5`.
      auth_query = select rolname, rolpassword from pg_catalog.pg_authid where rolname operator(pg_catalog.=) $1 and rolcanlogin and rolpassword is not null and (rolvaliduntil is null or rolvaliduntil operator(pg_catalog.>=) pg_catalog.now())
      ; May use the admin console: SHOW, PAUSE, RESUME, RECONNECT.
      admin_users = postgres

      pool_mode = transaction
      max_client_conn = 200
      default_pool_size = 20
      min_pool_size = 5
      reserve_pool_size = 5
      max_db_connections = 50

      ; With more than 0, PgBouncer prepares a client's statements again, which hides a changed result from the client's driver.
      max_prepared_statements = 200
      ; The reset after a session, and with server_reset_query_always after each transaction.
      server_reset_query = DISCARD ALL
      server_reset_query_always = 1
      ; JDBC sends it in every start-up packet, and PostgreSQL's default is what it asks for. Every other parameter that the
      ; pooler cannot keep for its client is refused, also in `options`: ignored, it would change results silently.
      ignore_startup_parameters = extra_float_digits

      server_lifetime = 30
      idle_transaction_timeout = 0
      query_wait_timeout = 120

      ; Ends the sessions of clients that vanished, and so their locks, when PostgreSQL would (parameters.ts).
      tcp_keepidle = 60
      tcp_keepintvl = 30
      tcp_keepcnt = 8
      tcp_user_timeout = 300000

      ; Find a restarted primary within seconds, even at a new address.
      server_login_retry = 1
      dns_max_ttl = 5

      ; Probes connect every few seconds.
      log_connections = 0
      log_disconnections = 0
      max_user_client_connections = 160

      ; May read the statistics: SHOW.
      stats_users = nx_metrics
      client_tls_sslmode = prefer
      client_tls_cert_file = /tls/tls.crt
      client_tls_key_file = /tls/tls.key
      client_tls_ca_file = /tls/ca.crt
      server_tls_sslmode = prefer
      server_tls_ca_file = /tls/ca.crt
    other: |
      [databases]
      nx_seller_core = host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 dbname=nx_seller_core
      ; For what needs a session: migrations, LISTEN, advisory locks. A client keeps its server connection.
      nx_seller_core_session = host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 dbname=nx_seller_core pool_mode=session pool_size=10 min_pool_size=0 reserve_pool_size=0 max_db_connections=20
      ; Any other database of the server.
      * = host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 pool_size=5 min_pool_size=0 reserve_pool_size=0 max_db_connections=5

      [users]
      ; Limits over all databases, so that all pools together fit the server's max_connections.
      nx_seller_operator = max_user_connections=40 max_user_client_connections=200
      postgres = max_user_connections=5

      [pgbouncer]
      listen_addr = *
      listen_port = 6432
      unix_socket_dir =
      ; For stop.sh.
      pidfile = /run/pgbouncer/pgbouncer.pid
      auth_type = scram-sha-256
      auth_file = /run/pgbouncer/userlist.txt
      ; Other roles are looked up in the server, in a database where the application can create nothing.
      auth_user = postgres
      auth_dbname = postgres
      ; No row for a role that has expired or has no password: PgBouncer takes a null for the password `md5`.
      auth_query = select rolname, rolpassword from pg_catalog.pg_authid where rolname operator(pg_catalog.=) $1 and rolcanlogin and rolpassword is not null and (rolvaliduntil is null or rolvaliduntil operator(pg_catalog.>=) pg_catalog.now())
      ; May use the admin console: SHOW, PAUSE, RESUME, RECONNECT.
      admin_users = postgres

      pool_mode = transaction
      max_client_conn = 200
      default_pool_size = 20
      min_pool_size = 5
      reserve_pool_size = 5
      max_db_connections = 50

      ; With more than 0, PgBouncer prepares a client's statements again, which hides a changed result from the client's driver.
      max_prepared_statements = 200
      ; The reset after a session, and with server_reset_query_always after each transaction.
      server_reset_query = DISCARD ALL
      server_reset_query_always = 1
      ; JDBC sends it in every start-up packet, and PostgreSQL's default is what it asks for. Every other parameter that the
      ; pooler cannot keep for its client is refused, also in `options`: ignored, it would change results silently.
      ignore_startup_parameters = extra_float_digits

      server_lifetime = 30
      idle_transaction_timeout = 0
      query_wait_timeout = 120

      ; Ends the sessions of clients that vanished, and so their locks, when PostgreSQL would (parameters.ts).
      tcp_keepidle = 60
      tcp_keepintvl = 30
      tcp_keepcnt = 8
      tcp_user_timeout = 300000

      ; Find a restarted primary within seconds, even at a new address.
      server_login_retry = 1
      dns_max_ttl = 5

      ; Probes connect every few seconds.
      log_connections = 0
      log_disconnections = 0
      max_user_client_connections = 160

      ; May read the statistics: SHOW.
      stats_users = nx_metrics
      client_tls_sslmode = require
      client_tls_cert_file = /tls/tls.crt
      client_tls_key_file = /tls/tls.key
      client_tls_ca_file = /tls/ca.crt
      server_tls_sslmode = verify-full
      server_tls_ca_file = /tls/ca.crt
Deployment nx-persistent/nx-pgbouncer:
  spec.template.metadata.annotations.checksum/files:
    staging-offered: cb89454b3b0c7cb1d908ddf603831e334a0a71a1d548e9410a7716e8d4ee4c9f
    other: 948e0081584c6c7389e41e8550915334e984ad6a793e86c669791e0b4bc4c666
  spec.template.metadata.annotations.bana.data/tls-mode:
    staging-offered: offered
    other: required
  spec.template.spec.containers[pgbouncer].env[PGSSLMODE]:
    other:
      name: PGSSLMODE
      value: verify-full
  spec.template.spec.containers[pgbouncer].env[PGSSLROOTCERT]:
    other:
      name: PGSSLROOTCERT
      value: /tls/ca.crt
  spec.template.spec.initContainers[write-userlist].env[PGSSLMODE]:
    other:
      name: PGSSLMODE
      value: verify-full
  spec.template.spec.initContainers[write-userlist].env[PGSSLROOTCERT]:
    other:
      name: PGSSLROOTCERT
      value: /tls/ca.crt
Deployment nx-persistent/nx-pgbouncer-exporter:
  spec.template.spec.containers[exporter].env[PGBOUNCER_EXPORTER_CONNECTION_STRING].value:
    staging-offered: postgres://$(LOGIN):$(PASSWORD)@nx-pgbouncer.nx-persistent.svc.cluster.local:5432/pgbouncer?sslmode=disable
    other: postgres://$(LOGIN):$(PASSWORD)@nx-pgbouncer.nx-persistent.svc.cluster.local:5432/pgbouncer?sslmode=verify-full&sslrootcert=/tls/ca.crt
  spec.template.spec.containers[exporter].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[tls]:
    other:
      configMap:
        name: nx-tls-ca
      name: tls
Deployment nx-persistent/nx-postgresql-exporter:
  spec.template.spec.containers[exporter].env[DATA_SOURCE_URI].value:
    staging-offered: nx-postgresql-primary.nx-persistent.svc.cluster.local:5432/nx_seller_core?sslmode=disable&search_path=pg_catalog
    other: nx-postgresql-primary.nx-persistent.svc.cluster.local:5432/nx_seller_core?sslmode=verify-full&sslrootcert=/tls/ca.crt&search_path=pg_catalog
  spec.template.spec.containers[exporter].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[tls]:
    other:
      configMap:
        name: nx-tls-ca
      name: tls
Deployment nx-persistent/nx-postgresql-standby-exporter:
  spec.template.spec.containers[exporter].env[DATA_SOURCE_URI].value:
    staging-offered: nx-postgresql-replica.nx-persistent.svc.cluster.local:5432/nx_seller_core?sslmode=disable&search_path=pg_catalog
    other: nx-postgresql-replica.nx-persistent.svc.cluster.local:5432/nx_seller_core?sslmode=verify-full&sslrootcert=/tls/ca.crt&search_path=pg_catalog
  spec.template.spec.containers[exporter].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[tls]:
    other:
      configMap:
        name: nx-tls-ca
      name: tls
Job nx-persistent/nx-postgresql-metrics-init:
  spec.template.spec.containers[metrics-init].env[PGSSLMODE]:
    other:
      name: PGSSLMODE
      value: verify-full
  spec.template.spec.containers[metrics-init].env[PGSSLROOTCERT]:
    other:
      name: PGSSLROOTCERT
      value: /tls/ca.crt
  spec.template.spec.containers[metrics-init].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[tls]:
    other:
      configMap:
        name: nx-tls-ca
      name: tls
StatefulSet nx-persistent/nx-postgresql-primary:
  spec.template.metadata.annotations.bana.data/tls-mode:
    staging-offered: offered
    other: required
  spec.template.spec.containers[postgresql].args[35]:
    staging-offered: hba_file=/scripts/pg_hba.conf
    other: hba_file=/scripts/pg_hba-tls.conf
  spec.template.spec.containers[postgresql].env[PGSSLMODE]:
    other:
      name: PGSSLMODE
      value: verify-full
  spec.template.spec.containers[postgresql].env[PGSSLROOTCERT]:
    other:
      name: PGSSLROOTCERT
      value: /tls/ca.crt
  spec.template.spec.initContainers[init-primary].args[35]:
    staging-offered: hba_file=/scripts/pg_hba.conf
    other: hba_file=/scripts/pg_hba-tls.conf
  spec.template.spec.initContainers[init-primary].env[PGSSLMODE]:
    other:
      name: PGSSLMODE
      value: verify-full
  spec.template.spec.initContainers[init-primary].env[PGSSLROOTCERT]:
    other:
      name: PGSSLROOTCERT
      value: /tls/ca.crt
StatefulSet nx-persistent/nx-postgresql-replica:
  spec.template.metadata.annotations.bana.data/tls-mode:
    staging-offered: offered
    other: required
  spec.template.spec.containers[postgresql].args[37]:
    staging-offered: hba_file=/scripts/pg_hba.conf
    other: hba_file=/scripts/pg_hba-tls.conf
  spec.template.spec.containers[postgresql].args[69]:
    staging-offered: primary_conninfo=host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 user=repl_user dbname=postgres application_name=nx-postgresql-replica-0 passfile=/var/run/postgresql/pgpass sslmode=prefer connect_timeout=5
    other: primary_conninfo=host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 user=repl_user dbname=postgres application_name=nx-postgresql-replica-0 passfile=/var/run/postgresql/pgpass sslmode=verify-full connect_timeout=5
  spec.template.spec.containers[postgresql].env[PGSSLMODE]:
    other:
      name: PGSSLMODE
      value: verify-full
  spec.template.spec.containers[postgresql].env[PGSSLROOTCERT]:
    other:
      name: PGSSLROOTCERT
      value: /tls/ca.crt
  spec.template.spec.initContainers[init-replica].args[37]:
    staging-offered: hba_file=/scripts/pg_hba.conf
    other: hba_file=/scripts/pg_hba-tls.conf
  spec.template.spec.initContainers[init-replica].args[69]:
    staging-offered: primary_conninfo=host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 user=repl_user dbname=postgres application_name=nx-postgresql-replica-0 passfile=/var/run/postgresql/pgpass sslmode=prefer connect_timeout=5
    other: primary_conninfo=host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 user=repl_user dbname=postgres application_name=nx-postgresql-replica-0 passfile=/var/run/postgresql/pgpass sslmode=verify-full connect_timeout=5
  spec.template.spec.initContainers[init-replica].env[PGSSLMODE]:
    other:
      name: PGSSLMODE
      value: verify-full
  spec.template.spec.initContainers[init-replica].env[PGSSLROOTCERT]:
    other:
      name: PGSSLROOTCERT
      value: /tls/ca.crt
