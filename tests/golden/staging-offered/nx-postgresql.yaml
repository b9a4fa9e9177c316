ConfigMap nx-persistent/nx-pgbouncer:
  data.pgbouncer.ini:
    staging: |
      [databases]
      nx_seller_core = host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 dbname=nx_seller_core
      ; For what needs a session: migrations, LISTEN, advisory locks. A client keeps its server connection.
      nx_seller_core_session = host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 dbname=nx_seller_core pool_mode=session pool_size=10 min_pool_size=0 reserve_pool_size=0 max_db_connections=10
      ; Any other database of the server.
      * = host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 pool_size=5 min_pool_size=0 reserve_pool_size=0 max_db_connections=5

      [users]
      ; Limits over all databases, so that all pools together fit the server's max_connections.
      nx_seller_operator = max_user_connections=40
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
      client_tls_sslmode = prefer
      client_tls_cert_file = /tls/tls.crt
      client_tls_key_file = /tls/tls.key
      client_tls_ca_file = /tls/ca.crt
      server_tls_sslmode = prefer
      server_tls_ca_file = /tls/ca.crt
ConfigMap nx-persistent/nx-postgresql-metrics (not in staging):
  apiVersion: v1
  data:
    metrics.yaml: |
      # Custom metrics, in the format that postgres_exporter and CloudNativePG share. CloudNativePG adds the prefix cnpg_.
      bana_capture:
        master: true
        # Only CloudNativePG reads this key. Its servers run before the Job that creates the function.
        predicate_query: select exists (select from pg_catalog.pg_proc where proname = 'captured_until')
        query: select extract(epoch from pg_catalog.now() - debezium.captured_until())::float8 as age_seconds
        metrics:
          - age_seconds:
              usage: GAUGE
              description: Age of the newest commit that is known to have come through the slot into Kafka.
      bana_capture_open:
        master: true
        predicate_query: select exists (select from pg_catalog.pg_proc where proname = 'open_gaps')
        query: select debezium.open_gaps()::float8 as gaps
        metrics:
          - gaps:
              usage: GAUGE
              description: Reasons why consumers of change events may lack rows or deletes.

      # The following queries get their rules from problems/rules.sql. Each has the same few series however many tables and sessions
      # there are, also when all is well. Those without `master` run on the replicas too.
      bana_id:
        master: true
        query: |
          select counter, max(age)::float8 as age, least(greatest(500e6, 1.25 * pg_catalog.current_setting(setting)::bigint), 1500e6)::float8 as warning_age
            from pg_catalog.pg_database, lateral (values ('transaction', pg_catalog.age(datfrozenxid), 'autovacuum_freeze_max_age'), ('multixact', pg_catalog.mxid_age(datminmxid), 'autovacuum_multixact_freeze_max_age')) as ages (counter, age, setting)
           where datconnlimit <> -2 group by counter, setting
        metrics:
          - counter:
              usage: LABEL
              description: Either transaction or multixact.
          - age:
              usage: GAUGE
              description: Age of the oldest ID in any database. PostgreSQL refuses writes shortly before 2147483647.
          - warning_age:
              usage: GAUGE
              description: The age that autovacuum should never let a database reach.
      bana_sequence:
        master: true
        predicate_query: select exists (select from pg_catalog.pg_proc where proname = 'sequence_use')
        query: select data_layer.sequence_use() as used_ratio
        metrics:
          - used_ratio:
              usage: GAUGE
              description: Largest share of its range that a sequence of the application's database has used.
      bana_replay:
        master: true
        query: |
          select coalesce(extract(epoch from max(replay_lag)), 0)::float8 as lag_seconds from pg_catalog.pg_stat_replication as replica join pg_catalog.pg_stat_activity using (pid) where datid is null and replay_lsn < sent_lsn
        metrics:
          - lag_seconds:
              usage: GAUGE
              description: How far the replay of the slowest replica is behind the primary.
      bana_lock:
        query: |
          select coalesce(extract(epoch from pg_catalog.now() - min(waitstart)), 0)::float8 as wait_seconds
            from pg_catalog.pg_locks join pg_catalog.pg_stat_activity using (pid)
           where not granted and locktype <> 'advisory' and backend_type = 'client backend' and locktype <> 'virtualxid' and mode <> 'ShareUpdateExclusiveLock'
        metrics:
          - wait_seconds:
              usage: GAUGE
              description: Longest wait for a lock, without advisory locks and maintenance.
      bana_old:
        query: |
          select count(*)::float8 as transactions from pg_catalog.pg_stat_activity where backend_type = 'client backend' and pg_catalog.now() - xact_start > case when application_name in ('pg_dump', 'pg_restore') or usename = 'cdc_user' or wait_event = 'advisory' or pid in (select pid from pg_catalog.pg_stat_progress_vacuum union all select pid from pg_catalog.pg_stat_progress_create_index) then interval '12 hours' else interval '1 hour' end
        metrics:
          - transactions:
              usage: GAUGE
              description: Transactions that are older than an hour, or than twelve hours for dumps, snapshots and maintenance.
      bana_damaged:
        query: |
          select count(*)::float8 as databases from pg_catalog.pg_stat_database as damaged left join pg_catalog.pg_database as database on database.oid = damaged.datid and datallowconn join pg_catalog.pg_stat_database as recorded on recorded.datname = coalesce(database.datname, 'postgres') where damaged.checksum_last_failure > coalesce(recorded.stats_reset, '-infinity')
        metrics:
          - databases:
              usage: GAUGE
              description: Databases with a checksum failure for which no repair has been recorded.
    replica.yaml: |
      bana_lock:
        query: >
          select coalesce(extract(epoch from pg_catalog.now() - min(waitstart)),
          0)::float8 as wait_seconds
            from pg_catalog.pg_locks join pg_catalog.pg_stat_activity using (pid)
           where not granted and locktype <> 'advisory' and backend_type = 'client backend' and locktype <> 'virtualxid' and mode <> 'ShareUpdateExclusiveLock'
        metrics:
          - wait_seconds:
              usage: GAUGE
              description: Longest wait for a lock, without advisory locks and maintenance.
      bana_old:
        query: >
          select count(*)::float8 as transactions from pg_catalog.pg_stat_activity
          where backend_type = 'client backend' and pg_catalog.now() - xact_start >
          case when application_name in ('pg_dump', 'pg_restore') or usename =
          'cdc_user' or wait_event = 'advisory' or pid in (select pid from
          pg_catalog.pg_stat_progress_vacuum union all select pid from
          pg_catalog.pg_stat_progress_create_index) then interval '12 hours' else
          interval '1 hour' end
        metrics:
          - transactions:
              usage: GAUGE
              description: Transactions that are older than an hour, or than twelve hours for
                dumps, snapshots and maintenance.
      bana_damaged:
        query: >
          select count(*)::float8 as databases from pg_catalog.pg_stat_database as
          damaged left join pg_catalog.pg_database as database on database.oid =
          damaged.datid and datallowconn join pg_catalog.pg_stat_database as recorded
          on recorded.datname = coalesce(database.datname, 'postgres') where
          damaged.checksum_last_failure > coalesce(recorded.stats_reset, '-infinity')
        metrics:
          - databases:
              usage: GAUGE
              description: Databases with a checksum failure for which no repair has been
                recorded.
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-exporter
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-metrics
    namespace: nx-persistent
ConfigMap nx-persistent/nx-postgresql-metrics-init (not in staging):
  apiVersion: v1
  data:
    blockers.sql: components/stores/common/blockers.sql fc7dcf6dff12
    locks.sql: components/stores/common/locks.sql f2e0733c5413
    read-sequences.sql: components/stores/postgresql/problems/read-sequences.sql b77dd2b0e557
    role.sql: components/stores/postgresql/statefulset/exporters/role.sql 8212d37722ef
    sequence-use.sql: components/stores/postgresql/problems/sequence-use.sql 7bd3b12407b0
    sql-job.sh: components/stores/common/sql-job.sh 2b9759ad85c0
    unlogged.sql: components/stores/common/unlogged.sql 1588ac12f497
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-metrics-init
    namespace: nx-persistent
ConfigMap nx-persistent/nx-postgresql-scripts:
  data.pg_hba-tls.conf:
    other: components/stores/postgresql/statefulset/pg_hba-tls.conf 023b2a3bd72b
Deployment nx-persistent/nx-pgbouncer:
  spec.template.metadata.annotations.checksum/files:
    staging: 79f9b8b7eb483af16bdfc8e581eb107f4b4f1b617cbfa80d709c86fb42f18d15
    other: cb89454b3b0c7cb1d908ddf603831e334a0a71a1d548e9410a7716e8d4ee4c9f
  spec.template.metadata.annotations.bana.data/tls-mode:
    other: offered
  spec.template.metadata.annotations.checksum/metrics:
    other: 795f13c794cf676227589409e0e552dc97a805eaac12ccc0198d39fc908508b9
  spec.template.metadata.annotations.checksum/tls:
    other: <of the certificates>
  spec.template.spec.containers[pgbouncer].env[METRICS_LOGIN]:
    other:
      name: METRICS_LOGIN
      value: /metrics-login
  spec.template.spec.containers[pgbouncer].volumeMounts[metrics]:
    other:
      mountPath: /metrics-login
      name: metrics
      readOnly: true
  spec.template.spec.containers[pgbouncer].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.initContainers[write-userlist].env[METRICS_LOGIN]:
    other:
      name: METRICS_LOGIN
      value: /metrics-login
  spec.template.spec.initContainers[write-userlist].volumeMounts[metrics]:
    other:
      mountPath: /metrics-login
      name: metrics
      readOnly: true
  spec.template.spec.initContainers[write-userlist].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[metrics]:
    other:
      name: metrics
      secret:
        defaultMode: 288
        secretName: nx-postgresql-metrics-secret
  spec.template.spec.volumes[tls]:
    other:
      name: tls
      secret:
        defaultMode: 288
        secretName: nx-postgresql-tls
Deployment nx-persistent/nx-pgbouncer-exporter (not in staging):
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      pulumi.com/waitFor: |-
        jsonpath=the end of the rollout
        {[?@=='Deployment'&&search($.metadata.annotations['pulumi.com/waitFor'],'rollout')&&($.status.observedGeneration==$.metadata.generation&&$.status.replicas==$.spec.replicas&&$.status.updatedReplicas==$.spec.replicas&&$.status.readyReplicas==$.spec.replicas||$.spec.replicas==0||$.metadata.labels['bana.data/given-up']=='true'),'apiVersion']}=Deployment
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-pgbouncer-exporter
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-pgbouncer-exporter
    namespace: nx-persistent
  spec:
    replicas: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: nx-pgbouncer-exporter
    template:
      metadata:
        annotations:
          checksum/login: 795f13c794cf676227589409e0e552dc97a805eaac12ccc0198d39fc908508b9
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-pgbouncer-exporter
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - env:
              - name: LOGIN
                valueFrom:
                  secretKeyRef:
                    key: username
                    name: nx-postgresql-metrics-secret
              - name: PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: nx-postgresql-metrics-secret
              - name: PGBOUNCER_EXPORTER_CONNECTION_STRING
                value: postgres://$(LOGIN):$(PASSWORD)@nx-pgbouncer.nx-persistent.svc.cluster.local:5432/pgbouncer?sslmode=disable
            image: quay.io/prometheuscommunity/pgbouncer-exporter:v0.10.2
            livenessProbe:
              failureThreshold: 6
              tcpSocket:
                port: metrics
            name: exporter
            ports:
              - containerPort: 9127
                name: metrics
                protocol: TCP
            readinessProbe:
              tcpSocket:
                port: metrics
            resources:
              limits:
                cpu: 500m
                memory: 128Mi
              requests:
                cpu: 10m
                memory: 32Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            startupProbe:
              failureThreshold: 120
              periodSeconds: 1
              tcpSocket:
                port: metrics
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts: []
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        nodeSelector:
          node.kubernetes.io/pool: default
        securityContext:
          fsGroup: 65534
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 65534
          runAsNonRoot: true
          runAsUser: 65534
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 5
        topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: nx-pgbouncer-exporter
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
        volumes: []
Deployment nx-persistent/nx-postgresql-exporter (not in staging):
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      pulumi.com/waitFor: |-
        jsonpath=the end of the rollout
        {[?@=='Deployment'&&search($.metadata.annotations['pulumi.com/waitFor'],'rollout')&&($.status.observedGeneration==$.metadata.generation&&$.status.replicas==$.spec.replicas&&$.status.updatedReplicas==$.spec.replicas&&$.status.readyReplicas==$.spec.replicas||$.spec.replicas==0||$.metadata.labels['bana.data/given-up']=='true'),'apiVersion']}=Deployment
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-exporter
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-exporter
    namespace: nx-persistent
  spec:
    replicas: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: nx-postgresql-exporter
    template:
      metadata:
        annotations:
          checksum/files: afd33ec87abea4cfc047c014feeb4ef988d9a3dbfd1886c0d97431c48074c8f4
          checksum/login: 795f13c794cf676227589409e0e552dc97a805eaac12ccc0198d39fc908508b9
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-postgresql-exporter
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - args:
              - --extend.query-path=/queries/metrics.yaml
              - --no-collector.stat_user_tables
              - --no-collector.statio_user_tables
            env:
              - name: DATA_SOURCE_USER
                valueFrom:
                  secretKeyRef:
                    key: username
                    name: nx-postgresql-metrics-secret
              - name: DATA_SOURCE_PASS
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: nx-postgresql-metrics-secret
              - name: DATA_SOURCE_URI
                value: nx-postgresql-primary.nx-persistent.svc.cluster.local:5432/nx_seller_core?sslmode=disable&search_path=pg_catalog
            image: quay.io/prometheuscommunity/postgres-exporter:v0.17.1
            livenessProbe:
              failureThreshold: 6
              tcpSocket:
                port: metrics
            name: exporter
            ports:
              - containerPort: 9187
                name: metrics
                protocol: TCP
            readinessProbe:
              tcpSocket:
                port: metrics
            resources:
              limits:
                cpu: 500m
                memory: 128Mi
              requests:
                cpu: 10m
                memory: 32Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            startupProbe:
              failureThreshold: 120
              periodSeconds: 1
              tcpSocket:
                port: metrics
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /queries
                name: files-0
                readOnly: true
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        nodeSelector:
          node.kubernetes.io/pool: default
        securityContext:
          fsGroup: 65534
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 65534
          runAsNonRoot: true
          runAsUser: 65534
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 5
        topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: nx-postgresql-exporter
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
        volumes:
          - configMap:
              name: nx-postgresql-metrics
            name: files-0
Deployment nx-persistent/nx-postgresql-standby-exporter (not in staging):
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      pulumi.com/waitFor: |-
        jsonpath=the end of the rollout
        {[?@=='Deployment'&&search($.metadata.annotations['pulumi.com/waitFor'],'rollout')&&($.status.observedGeneration==$.metadata.generation&&$.status.replicas==$.spec.replicas&&$.status.updatedReplicas==$.spec.replicas&&$.status.readyReplicas==$.spec.replicas||$.spec.replicas==0||$.metadata.labels['bana.data/given-up']=='true'),'apiVersion']}=Deployment
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-standby-exporter
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-standby-exporter
    namespace: nx-persistent
  spec:
    replicas: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: nx-postgresql-standby-exporter
    template:
      metadata:
        annotations:
          checksum/files: afd33ec87abea4cfc047c014feeb4ef988d9a3dbfd1886c0d97431c48074c8f4
          checksum/login: 795f13c794cf676227589409e0e552dc97a805eaac12ccc0198d39fc908508b9
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-postgresql-standby-exporter
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - args:
              - --extend.query-path=/queries/replica.yaml
              - --no-collector.stat_user_tables
              - --no-collector.statio_user_tables
              - --disable-default-metrics
              - --constantLabels=standby=true
              - --no-collector.database
              - --no-collector.locks
              - --no-collector.replication
              - --no-collector.roles
              - --no-collector.stat_bgwriter
              - --no-collector.stat_database
              - --no-collector.wal
              - --disable-settings-metrics
              - --no-collector.replication_slot
            env:
              - name: DATA_SOURCE_USER
                valueFrom:
                  secretKeyRef:
                    key: username
                    name: nx-postgresql-metrics-secret
              - name: DATA_SOURCE_PASS
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: nx-postgresql-metrics-secret
              - name: DATA_SOURCE_URI
                value: nx-postgresql-replica.nx-persistent.svc.cluster.local:5432/nx_seller_core?sslmode=disable&search_path=pg_catalog
            image: quay.io/prometheuscommunity/postgres-exporter:v0.17.1
            livenessProbe:
              failureThreshold: 6
              tcpSocket:
                port: metrics
            name: exporter
            ports:
              - containerPort: 9187
                name: metrics
                protocol: TCP
            readinessProbe:
              tcpSocket:
                port: metrics
            resources:
              limits:
                cpu: 500m
                memory: 128Mi
              requests:
                cpu: 10m
                memory: 32Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            startupProbe:
              failureThreshold: 120
              periodSeconds: 1
              tcpSocket:
                port: metrics
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /queries
                name: files-0
                readOnly: true
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        nodeSelector:
          node.kubernetes.io/pool: default
        securityContext:
          fsGroup: 65534
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 65534
          runAsNonRoot: true
          runAsUser: 65534
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 5
        topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: nx-postgresql-standby-exporter
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
        volumes:
          - configMap:
              name: nx-postgresql-metrics
            name: files-0
Job nx-persistent/nx-postgresql-metrics-init (not in staging):
  apiVersion: batch/v1
  kind: Job
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: postgresql-metrics-init
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-metrics-init
    namespace: nx-persistent
  spec:
    activeDeadlineSeconds: 900
    backoffLimit: 3
    template:
      metadata:
        annotations:
          checksum/files: 33b6545b5aa53a99905298a601b401eb306b636ecbcca0625611bdd3097d3c74
          checksum/login: 795f13c794cf676227589409e0e552dc97a805eaac12ccc0198d39fc908508b9
          checksum/primary-server: nx-postgresql-primary
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: postgresql-metrics-init
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - sh
              - /scripts/sql-job.sh
              - --file=role.sql
            env:
              - name: PGHOST
                value: nx-postgresql-primary.nx-persistent.svc.cluster.local
              - name: PGPORT
                value: "5432"
              - name: PGDATABASE
                value: nx_seller_core
              - name: CREDENTIALS
                value: /credentials
            image: postgres:17-alpine
            name: metrics-init
            resources:
              limits:
                cpu: 500m
                memory: 128Mi
              requests:
                cpu: 20m
                memory: 32Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /credentials/superuser
                name: superuser
                readOnly: true
              - mountPath: /credentials/metrics
                name: metrics
                readOnly: true
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        nodeSelector:
          node.kubernetes.io/pool: default
        restartPolicy: Never
        securityContext:
          fsGroup: 70
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 70
          runAsNonRoot: true
          runAsUser: 70
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 5
        volumes:
          - configMap:
              name: nx-postgresql-metrics-init
            name: scripts
          - name: superuser
            secret:
              defaultMode: 288
              secretName: nx-postgresql-superuser-secret
          - name: metrics
            secret:
              defaultMode: 288
              secretName: nx-postgresql-metrics-secret
RandomPassword nx-postgresql-metrics-secret-password (not in staging):
  keepers:
    version: "1"
  length: 32
  special: false
Secret nx-persistent/nx-postgresql-metrics-secret (not in staging):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-metrics-secret
    namespace: nx-persistent
  stringData:
    secret:
      dbname: postgres
      host: nx-postgresql-primary.nx-persistent.svc.cluster.local
      jdbc-uri: jdbc:postgresql://nx-postgresql-primary.nx-persistent.svc.cluster.local:5432/postgres?user=nx_metrics&password=generated-nx-postgresql-metrics-secret-password
      password: generated-nx-postgresql-metrics-secret-password
      pgpass: |
        nx-postgresql-primary.nx-persistent.svc.cluster.local:5432:postgres:nx_metrics:generated-nx-postgresql-metrics-secret-password
      port: "5432"
      uri: postgresql://nx_metrics:generated-nx-postgresql-metrics-secret-password@nx-postgresql-primary.nx-persistent.svc.cluster.local:5432/postgres
      username: nx_metrics
  type: Opaque
StatefulSet nx-persistent/nx-postgresql-primary:
  spec.template.metadata.annotations.checksum/files:
    staging: 387b1dc837ab9ae90be42e9b7267328b76efb207ff305d5532f4502fa37073c4
    other: 632713f36e0ad8059cfb2d9babcb646b8f57af727bfec35a61a8c5629857bb02
  spec.template.metadata.annotations.bana.data/tls-mode:
    other: offered
  spec.template.metadata.annotations.checksum/tls:
    other: <of the certificates>
  spec.template.spec.containers[postgresql].args[17]:
    staging: max_connections=100
    other: max_connections=160
  spec.template.spec.containers[postgresql].args[37]:
    staging: shared_preload_libraries=pg_stat_statements
    other: ssl=on
  spec.template.spec.containers[postgresql].args[39]:
    staging: max_slot_wal_keep_size=8GB
    other: ssl_cert_file=/tls/tls.crt
  spec.template.spec.containers[postgresql].args[41]:
    staging: wal_keep_size=512MB
    other: ssl_key_file=/tls/tls.key
  spec.template.spec.containers[postgresql].args[43]:
    staging: wal_compression=lz4
    other: shared_preload_libraries=pg_stat_statements
  spec.template.spec.containers[postgresql].args[45]:
    staging: tcp_keepalives_idle=60
    other: max_slot_wal_keep_size=8GB
  spec.template.spec.containers[postgresql].args[47]:
    staging: tcp_keepalives_interval=30
    other: wal_keep_size=512MB
  spec.template.spec.containers[postgresql].args[49]:
    staging: tcp_keepalives_count=8
    other: wal_compression=lz4
  spec.template.spec.containers[postgresql].args[51]:
    staging: tcp_user_timeout=5min
    other: tcp_keepalives_idle=60
  spec.template.spec.containers[postgresql].args[53]:
    staging: log_lock_waits=on
    other: tcp_keepalives_interval=30
  spec.template.spec.containers[postgresql].args[55]:
    staging: temp_file_limit=4GB
    other: tcp_keepalives_count=8
  spec.template.spec.containers[postgresql].args[56]:
    other: -c
  spec.template.spec.containers[postgresql].args[57]:
    other: tcp_user_timeout=5min
  spec.template.spec.containers[postgresql].args[58]:
    other: -c
  spec.template.spec.containers[postgresql].args[59]:
    other: log_lock_waits=on
  spec.template.spec.containers[postgresql].args[60]:
    other: -c
  spec.template.spec.containers[postgresql].args[61]:
    other: temp_file_limit=4GB
  spec.template.spec.containers[postgresql].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.initContainers[init-primary].args[17]:
    staging: max_connections=100
    other: max_connections=160
  spec.template.spec.initContainers[init-primary].args[37]:
    staging: shared_preload_libraries=pg_stat_statements
    other: ssl=on
  spec.template.spec.initContainers[init-primary].args[39]:
    staging: max_slot_wal_keep_size=8GB
    other: ssl_cert_file=/tls/tls.crt
  spec.template.spec.initContainers[init-primary].args[41]:
    staging: wal_keep_size=512MB
    other: ssl_key_file=/tls/tls.key
  spec.template.spec.initContainers[init-primary].args[43]:
    staging: wal_compression=lz4
    other: shared_preload_libraries=pg_stat_statements
  spec.template.spec.initContainers[init-primary].args[45]:
    staging: tcp_keepalives_idle=60
    other: max_slot_wal_keep_size=8GB
  spec.template.spec.initContainers[init-primary].args[47]:
    staging: tcp_keepalives_interval=30
    other: wal_keep_size=512MB
  spec.template.spec.initContainers[init-primary].args[49]:
    staging: tcp_keepalives_count=8
    other: wal_compression=lz4
  spec.template.spec.initContainers[init-primary].args[51]:
    staging: tcp_user_timeout=5min
    other: tcp_keepalives_idle=60
  spec.template.spec.initContainers[init-primary].args[53]:
    staging: log_lock_waits=on
    other: tcp_keepalives_interval=30
  spec.template.spec.initContainers[init-primary].args[55]:
    staging: temp_file_limit=4GB
    other: tcp_keepalives_count=8
  spec.template.spec.initContainers[init-primary].args[56]:
    other: -c
  spec.template.spec.initContainers[init-primary].args[57]:
    other: tcp_user_timeout=5min
  spec.template.spec.initContainers[init-primary].args[58]:
    other: -c
  spec.template.spec.initContainers[init-primary].args[59]:
    other: log_lock_waits=on
  spec.template.spec.initContainers[init-primary].args[60]:
    other: -c
  spec.template.spec.initContainers[init-primary].args[61]:
    other: temp_file_limit=4GB
  spec.template.spec.initContainers[init-primary].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[tls]:
    other:
      name: tls
      secret:
        defaultMode: 288
        secretName: nx-postgresql-tls
StatefulSet nx-persistent/nx-postgresql-replica:
  spec.template.metadata.annotations.checksum/files:
    staging: 75ad49995892f55ef354b2cd2d5ee5a4359d9c574308c0ba53cb7a3b0eb6aa16
    other: 4389c776a91e79b782cf62c957f7ab29a9bb0360f3074cb4abcb857df038c7a4
  spec.template.metadata.annotations.bana.data/tls-mode:
    other: offered
  spec.template.metadata.annotations.checksum/tls:
    other: <of the certificates>
  spec.template.spec.containers[postgresql].args[7]:
    staging: max_connections=100
    other: max_connections=160
  spec.template.spec.containers[postgresql].args[39]:
    staging: shared_preload_libraries=pg_stat_statements
    other: ssl=on
  spec.template.spec.containers[postgresql].args[41]:
    staging: max_slot_wal_keep_size=8GB
    other: ssl_cert_file=/tls/tls.crt
  spec.template.spec.containers[postgresql].args[43]:
    staging: wal_keep_size=512MB
    other: ssl_key_file=/tls/tls.key
  spec.template.spec.containers[postgresql].args[45]:
    staging: wal_compression=lz4
    other: shared_preload_libraries=pg_stat_statements
  spec.template.spec.containers[postgresql].args[47]:
    staging: tcp_keepalives_idle=60
    other: max_slot_wal_keep_size=8GB
  spec.template.spec.containers[postgresql].args[49]:
    staging: tcp_keepalives_interval=30
    other: wal_keep_size=512MB
  spec.template.spec.containers[postgresql].args[51]:
    staging: tcp_keepalives_count=8
    other: wal_compression=lz4
  spec.template.spec.containers[postgresql].args[53]:
    staging: tcp_user_timeout=5min
    other: tcp_keepalives_idle=60
  spec.template.spec.containers[postgresql].args[55]:
    staging: log_lock_waits=on
    other: tcp_keepalives_interval=30
  spec.template.spec.containers[postgresql].args[57]:
    staging: temp_file_limit=4GB
    other: tcp_keepalives_count=8
  spec.template.spec.containers[postgresql].args[59]:
    staging: primary_slot_name=nx_replica
    other: tcp_user_timeout=5min
  spec.template.spec.containers[postgresql].args[61]:
    staging: sync_replication_slots=on
    other: log_lock_waits=on
  spec.template.spec.containers[postgresql].args[63]:
    staging: primary_conninfo=host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 user=repl_user dbname=postgres application_name=nx-postgresql-replica-0 passfile=/var/run/postgresql/pgpass sslmode=prefer connect_timeout=5
    other: temp_file_limit=4GB
  spec.template.spec.containers[postgresql].args[64]:
    other: -c
  spec.template.spec.containers[postgresql].args[65]:
    other: primary_slot_name=nx_replica
  spec.template.spec.containers[postgresql].args[66]:
    other: -c
  spec.template.spec.containers[postgresql].args[67]:
    other: sync_replication_slots=on
  spec.template.spec.containers[postgresql].args[68]:
    other: -c
  spec.template.spec.containers[postgresql].args[69]:
    other: primary_conninfo=host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 user=repl_user dbname=postgres application_name=nx-postgresql-replica-0 passfile=/var/run/postgresql/pgpass sslmode=prefer connect_timeout=5
  spec.template.spec.containers[postgresql].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.initContainers[init-replica].args[7]:
    staging: max_connections=100
    other: max_connections=160
  spec.template.spec.initContainers[init-replica].args[39]:
    staging: shared_preload_libraries=pg_stat_statements
    other: ssl=on
  spec.template.spec.initContainers[init-replica].args[41]:
    staging: max_slot_wal_keep_size=8GB
    other: ssl_cert_file=/tls/tls.crt
  spec.template.spec.initContainers[init-replica].args[43]:
    staging: wal_keep_size=512MB
    other: ssl_key_file=/tls/tls.key
  spec.template.spec.initContainers[init-replica].args[45]:
    staging: wal_compression=lz4
    other: shared_preload_libraries=pg_stat_statements
  spec.template.spec.initContainers[init-replica].args[47]:
    staging: tcp_keepalives_idle=60
    other: max_slot_wal_keep_size=8GB
  spec.template.spec.initContainers[init-replica].args[49]:
    staging: tcp_keepalives_interval=30
    other: wal_keep_size=512MB
  spec.template.spec.initContainers[init-replica].args[51]:
    staging: tcp_keepalives_count=8
    other: wal_compression=lz4
  spec.template.spec.initContainers[init-replica].args[53]:
    staging: tcp_user_timeout=5min
    other: tcp_keepalives_idle=60
  spec.template.spec.initContainers[init-replica].args[55]:
    staging: log_lock_waits=on
    other: tcp_keepalives_interval=30
  spec.template.spec.initContainers[init-replica].args[57]:
    staging: temp_file_limit=4GB
    other: tcp_keepalives_count=8
  spec.template.spec.initContainers[init-replica].args[59]:
    staging: primary_slot_name=nx_replica
    other: tcp_user_timeout=5min
  spec.template.spec.initContainers[init-replica].args[61]:
    staging: sync_replication_slots=on
    other: log_lock_waits=on
  spec.template.spec.initContainers[init-replica].args[63]:
    staging: primary_conninfo=host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 user=repl_user dbname=postgres application_name=nx-postgresql-replica-0 passfile=/var/run/postgresql/pgpass sslmode=prefer connect_timeout=5
    other: temp_file_limit=4GB
  spec.template.spec.initContainers[init-replica].args[64]:
    other: -c
  spec.template.spec.initContainers[init-replica].args[65]:
    other: primary_slot_name=nx_replica
  spec.template.spec.initContainers[init-replica].args[66]:
    other: -c
  spec.template.spec.initContainers[init-replica].args[67]:
    other: sync_replication_slots=on
  spec.template.spec.initContainers[init-replica].args[68]:
    other: -c
  spec.template.spec.initContainers[init-replica].args[69]:
    other: primary_conninfo=host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 user=repl_user dbname=postgres application_name=nx-postgresql-replica-0 passfile=/var/run/postgresql/pgpass sslmode=prefer connect_timeout=5
  spec.template.spec.initContainers[init-replica].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[tls]:
    other:
      name: tls
      secret:
        defaultMode: 288
        secretName: nx-postgresql-tls
