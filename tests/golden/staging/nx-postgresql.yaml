ConfigMap nx-persistent/nx-pgbouncer:
  apiVersion: v1
  data:
    check.sh: components/stores/postgresql/statefulset/pooler/check.sh 42df2fde3896
    drain-pooler.sh: components/stores/postgresql/drain-pooler.sh edeab621d5aa
    login.sh: components/stores/postgresql/statefulset/pooler/login.sh a6c19ad09e09
    logs-in.sh: components/stores/postgresql/statefulset/pooler/logs-in.sh c2fc707b3674
    pgbouncer.ini: |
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
    pooler.sh: components/stores/postgresql/problems/pooler.sh 22048cae69e8
    start.sh: components/stores/postgresql/statefulset/pooler/start.sh cacdbaa69909
    stop.sh: components/stores/postgresql/statefulset/pooler/stop.sh c007047cf3f7
    waiting-clients.awk: components/stores/postgresql/problems/waiting-clients.awk 7ee95f4b2e83
    write-userlist.sh: components/stores/postgresql/statefulset/pooler/write-userlist.sh d01d57a41eee
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: pgbouncer
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-pgbouncer
    namespace: nx-persistent
ConfigMap nx-persistent/nx-postgresql-initialized:
  apiVersion: v1
  data:
    initialized: "true"
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: postgresql
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-initialized
    namespace: nx-persistent
ConfigMap nx-persistent/nx-postgresql-scripts:
  apiVersion: v1
  data:
    adopt-passwords.sh: components/stores/postgresql/statefulset/adopt-passwords.sh 7f34ef4553f3
    alive-replica.sh: components/stores/postgresql/statefulset/alive-replica.sh 1529f9181d92
    alive.sh: components/stores/postgresql/statefulset/alive.sh 8877485370d8
    bootstrap.sql: components/stores/postgresql/statefulset/bootstrap.sql ccb5eb347f5b
    check.sh: components/stores/postgresql/statefulset/check.sh 546302e404b7
    common.sh: components/stores/postgresql/statefulset/common.sh 7b59bff3a7e4
    damaged-pages.sql: components/stores/postgresql/problems/damaged-pages.sql c946d08a3478
    init-primary.sh: components/stores/postgresql/statefulset/init-primary.sh 4d4bb0a22fbb
    init-replica.sh: components/stores/postgresql/statefulset/init-replica.sh fbf8f7026ba2
    late-replicas.sql: components/stores/postgresql/problems/late-replicas.sql 73b4d7e1d364
    lock-queues.sql: components/stores/postgresql/problems/lock-queues.sql 2ab56b73766e
    lost-commits.sql: components/stores/postgresql/statefulset/lost-commits.sql 47b1793cadfb
    old-transactions.sql: components/stores/postgresql/problems/old-transactions.sql fab936cf5bc5
    ownership.sql: components/stores/postgresql/ownership.sql abbcda0ba00d
    pg_hba.conf: components/stores/postgresql/statefulset/pg_hba.conf b62233d4fa9e
    prepare-replica.sh: components/stores/postgresql/statefulset/prepare-replica.sh 37c2045b33a7
    primary-problems.sql: components/stores/postgresql/problems/primary-problems.sql 089c07e02221
    problems.sh: components/stores/postgresql/problems/problems.sh 1c3634be0ed6
    promote.sh: components/stores/postgresql/statefulset/promote.sh e9dbe669d883
    read-sequences.sql: components/stores/postgresql/problems/read-sequences.sql b77dd2b0e557
    rules.sql: |
      -- The rules that the check shares with the metrics. rules.ts fills in the thresholds, which the alerts use too.
      select
        $$interval '30 seconds'$$ as long_lock_wait,
        $$interval '300 seconds'$$ as long_replay_lag,
        $$0.75$$ as high_sequence_use,

        -- For a row of pg_locks and pg_stat_activity. CREATE INDEX CONCURRENTLY waits for virtual transaction IDs, and it and VACUUM wait for a
        -- lock in this mode, without holding up any read or write.
        $$backend_type = 'client backend' and locktype <> 'virtualxid' and mode <> 'ShareUpdateExclusiveLock'$$ as holds_up_work,

        -- For a row of pg_stat_activity. Dumps, Debezium's snapshots, maintenance and waits for an advisory lock take long by design.
        $$backend_type = 'client backend' and pg_catalog.now() - xact_start >
          case when application_name in ('pg_dump', 'pg_restore') or usename = 'cdc_user' or wait_event = 'advisory'
                 or pid in (select pid from pg_catalog.pg_stat_progress_vacuum union all select pid from pg_catalog.pg_stat_progress_create_index)
               then interval '12 hours' else interval '1 hour' end$$ as is_old_transaction,

        -- The replicas that have WAL left to replay. Logical replication, such as Debezium's, is connected to a database.
        $$pg_catalog.pg_stat_replication as replica join pg_catalog.pg_stat_activity using (pid)
          where datid is null and replay_lsn < sent_lsn$$ as replaying_replicas,

        -- For a row of pg_database: the kind, the age and autovacuum's setting of each counter.
        $$(values ('transaction', pg_catalog.age(datfrozenxid), 'autovacuum_freeze_max_age'),
                  ('multixact', pg_catalog.mxid_age(datminmxid), 'autovacuum_multixact_freeze_max_age'))$$ as id_counters,
        -- Autovacuum lets the age reach its setting by design.
        $$least(greatest(500e6, 1.25 * pg_catalog.current_setting(setting)::bigint), 1500e6)$$ as high_id_age,

        -- damaged-pages.sql explains this rule.
        $$pg_catalog.pg_stat_database as damaged
          left join pg_catalog.pg_database as database on database.oid = damaged.datid and datallowconn
          join pg_catalog.pg_stat_database as recorded on recorded.datname = coalesce(database.datname, 'postgres')
          where damaged.checksum_last_failure > coalesce(recorded.stats_reset, '-infinity')$$ as damaged_databases
      \gset
    sequences.sql: components/stores/postgresql/problems/sequences.sql 876117a1ac3f
    session.sql: components/stores/postgresql/problems/session.sql 4a62bddeec5a
    sort-order.sql: components/stores/postgresql/problems/sort-order.sql cbccb96b0f66
    standby.sh: components/stores/postgresql/statefulset/standby.sh 2ccf6aa2d67b
    start-primary.sh: components/stores/postgresql/statefulset/start-primary.sh 3114799fa148
    start-replica.sh: components/stores/postgresql/statefulset/start-replica.sh c0c83b8e8680
    stop.sh: components/stores/postgresql/statefulset/stop.sh d04095065417
    transaction-ids.sql: components/stores/postgresql/problems/transaction-ids.sql 8b93901a06e1
    unlogged.sql: components/stores/common/unlogged.sql 1588ac12f497
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: postgresql
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-scripts
    namespace: nx-persistent
Deployment nx-persistent/nx-pgbouncer:
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      pulumi.com/waitFor: |-
        jsonpath=the end of the rollout
        {[?@=='Deployment'&&search($.metadata.annotations['pulumi.com/waitFor'],'rollout')&&($.status.observedGeneration==$.metadata.generation&&$.status.replicas==$.spec.replicas&&$.status.updatedReplicas==$.spec.replicas&&$.status.readyReplicas==$.spec.replicas||$.spec.replicas==0||$.metadata.labels['bana.data/given-up']=='true'),'apiVersion']}=Deployment
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: pgbouncer
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-pgbouncer
    namespace: nx-persistent
  spec:
    progressDeadlineSeconds: 1800
    replicas: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: pgbouncer
    strategy:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
      type: RollingUpdate
    template:
      metadata:
        annotations:
          checksum/app: 7739f853d621f727861898ec47ed08dfade3c6fcf143e09f9aabd94fe66b506b
          checksum/files: 79f9b8b7eb483af16bdfc8e581eb107f4b4f1b617cbfa80d709c86fb42f18d15
          checksum/superuser: c76de97e579b11e8ee5abe2b50d1fb8fe56cdb4cf28aa294fec69ae6375fdf29
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: pgbouncer
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - sh
              - /etc/pgbouncer/start.sh
              - pgbouncer
              - /etc/pgbouncer/pgbouncer.ini
            env:
              - name: CREDENTIALS
                value: /credentials
              - name: USERLIST
                value: /run/pgbouncer/userlist.txt
              - name: LISTEN_PORT
                value: "6432"
              - name: DATABASE
                value: nx_seller_core
              - name: PRIMARY_HOST
                value: nx-postgresql-primary.nx-persistent.svc.cluster.local
              - name: PRIMARY_PORT
                value: "5432"
            image: ghcr.io/icoretech/pgbouncer-docker:1.24.1
            lifecycle:
              preStop:
                exec:
                  command:
                    - sh
                    - /etc/pgbouncer/stop.sh
                    - /run/pgbouncer/pgbouncer.pid
            livenessProbe:
              failureThreshold: 6
              periodSeconds: 10
              tcpSocket:
                port: pgbouncer
              timeoutSeconds: 5
            name: pgbouncer
            ports:
              - containerPort: 6432
                name: pgbouncer
                protocol: TCP
            readinessProbe:
              failureThreshold: 3
              periodSeconds: 5
              tcpSocket:
                port: pgbouncer
              timeoutSeconds: 3
            resources:
              limits:
                cpu: 500m
                memory: 512Mi
              requests:
                cpu: 100m
                memory: 256Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            startupProbe:
              exec:
                command:
                  - sh
                  - /etc/pgbouncer/logs-in.sh
              failureThreshold: 900
              periodSeconds: 2
              timeoutSeconds: 15
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /etc/pgbouncer
                name: config
                readOnly: true
              - mountPath: /run/pgbouncer
                name: run
              - mountPath: /credentials/superuser
                name: superuser
                readOnly: true
              - mountPath: /credentials/app
                name: app
                readOnly: true
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        initContainers:
          - command:
              - sh
              - /etc/pgbouncer/write-userlist.sh
            env:
              - name: CREDENTIALS
                value: /credentials
              - name: USERLIST
                value: /run/pgbouncer/userlist.txt
              - name: LISTEN_PORT
                value: "6432"
              - name: DATABASE
                value: nx_seller_core
              - name: PRIMARY_HOST
                value: nx-postgresql-primary.nx-persistent.svc.cluster.local
              - name: PRIMARY_PORT
                value: "5432"
            image: ghcr.io/icoretech/pgbouncer-docker:1.24.1
            name: write-userlist
            resources:
              limits:
                cpu: 500m
                memory: 512Mi
              requests:
                cpu: 100m
                memory: 256Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /etc/pgbouncer
                name: config
                readOnly: true
              - mountPath: /run/pgbouncer
                name: run
              - mountPath: /credentials/superuser
                name: superuser
                readOnly: true
              - mountPath: /credentials/app
                name: app
                readOnly: true
        nodeSelector:
          node.kubernetes.io/pool: stateful
        securityContext:
          fsGroup: 70
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 70
          runAsNonRoot: true
          runAsUser: 70
          seccompProfile:
            type: RuntimeDefault
        shareProcessNamespace: true
        terminationGracePeriodSeconds: 90
        tolerations:
          - effect: NoExecute
            key: node.kubernetes.io/not-ready
            operator: Exists
            tolerationSeconds: 10
          - effect: NoExecute
            key: node.kubernetes.io/unreachable
            operator: Exists
            tolerationSeconds: 10
        topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: pgbouncer
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
        volumes:
          - configMap:
              name: nx-pgbouncer
            name: config
          - emptyDir:
              medium: Memory
              sizeLimit: 4Mi
            name: run
          - name: superuser
            secret:
              defaultMode: 288
              secretName: nx-postgresql-superuser-secret
          - name: app
            secret:
              defaultMode: 288
              secretName: nx-postgresql-app-secret
PersistentVolumeClaim nx-persistent/data-nx-postgresql-primary-0:
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pulumi.com/patchForce: "true"
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: data-nx-postgresql-primary-0
    namespace: nx-persistent
  spec:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 20Gi
    storageClassName: csi-sc-vnpaycloud
PersistentVolumeClaim nx-persistent/data-nx-postgresql-replica-0:
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pulumi.com/patchForce: "true"
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: data-nx-postgresql-replica-0
    namespace: nx-persistent
  spec:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 20Gi
    storageClassName: csi-sc-vnpaycloud
RandomPassword nx-postgresql-app-secret-password:
  keepers:
    version: "1"
  length: 32
  special: false
RandomPassword nx-postgresql-replication-secret-password:
  keepers:
    version: "1"
  length: 32
  special: false
RandomPassword nx-postgresql-superuser-secret-password:
  keepers:
    version: "1"
  length: 32
  special: false
Secret nx-persistent/nx-postgresql-app-secret:
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-app-secret
    namespace: nx-persistent
  stringData:
    secret:
      dbname: nx_seller_core
      host: nx-pgbouncer.nx-persistent.svc.cluster.local
      jdbc-uri: jdbc:postgresql://nx-pgbouncer.nx-persistent.svc.cluster.local:5432/nx_seller_core?user=nx_seller_operator&password=generated-nx-postgresql-app-secret-password
      password: generated-nx-postgresql-app-secret-password
      pgpass: |
        nx-pgbouncer.nx-persistent.svc.cluster.local:5432:nx_seller_core:nx_seller_operator:generated-nx-postgresql-app-secret-password
      port: "5432"
      uri: postgresql://nx_seller_operator:generated-nx-postgresql-app-secret-password@nx-pgbouncer.nx-persistent.svc.cluster.local:5432/nx_seller_core
      username: nx_seller_operator
  type: Opaque
Secret nx-persistent/nx-postgresql-replication-secret:
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-replication-secret
    namespace: nx-persistent
  stringData:
    secret:
      dbname: nx_seller_core
      host: nx-postgresql-primary.nx-persistent.svc.cluster.local
      jdbc-uri: jdbc:postgresql://nx-postgresql-primary.nx-persistent.svc.cluster.local:5432/nx_seller_core?user=repl_user&password=generated-nx-postgresql-replication-secret-password
      password: generated-nx-postgresql-replication-secret-password
      pgpass: |
        nx-postgresql-primary.nx-persistent.svc.cluster.local:5432:nx_seller_core:repl_user:generated-nx-postgresql-replication-secret-password
      port: "5432"
      uri: postgresql://repl_user:generated-nx-postgresql-replication-secret-password@nx-postgresql-primary.nx-persistent.svc.cluster.local:5432/nx_seller_core
      username: repl_user
  type: Opaque
Secret nx-persistent/nx-postgresql-superuser-secret:
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-superuser-secret
    namespace: nx-persistent
  stringData:
    secret:
      dbname: nx_seller_core
      host: nx-postgresql-primary.nx-persistent.svc.cluster.local
      jdbc-uri: jdbc:postgresql://nx-postgresql-primary.nx-persistent.svc.cluster.local:5432/nx_seller_core?user=postgres&password=generated-nx-postgresql-superuser-secret-password
      password: generated-nx-postgresql-superuser-secret-password
      pgpass: |
        nx-postgresql-primary.nx-persistent.svc.cluster.local:5432:nx_seller_core:postgres:generated-nx-postgresql-superuser-secret-password
      port: "5432"
      uri: postgresql://postgres:generated-nx-postgresql-superuser-secret-password@nx-postgresql-primary.nx-persistent.svc.cluster.local:5432/nx_seller_core
      username: postgres
  type: Opaque
Service nx-persistent/nx-pgbouncer:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: pgbouncer
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-pgbouncer
    namespace: nx-persistent
  spec:
    ports:
      - name: pgbouncer
        port: 5432
        protocol: TCP
        targetPort: 6432
    selector:
      app.kubernetes.io/name: pgbouncer
    type: ClusterIP
Service nx-persistent/nx-postgresql-primary:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/component: primary
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: postgresql
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-primary
    namespace: nx-persistent
  spec:
    ports:
      - name: postgresql
        port: 5432
        protocol: TCP
        targetPort: 5432
    selector:
      app.kubernetes.io/component: primary
      app.kubernetes.io/name: postgresql
    type: ClusterIP
Service nx-persistent/nx-postgresql-primary-headless:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/instance: nx-postgresql-primary
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: postgresql
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-primary-headless
    namespace: nx-persistent
  spec:
    clusterIP: None
    ports:
      - name: postgresql
        port: 5432
        protocol: TCP
        targetPort: 5432
    publishNotReadyAddresses: true
    selector:
      app.kubernetes.io/instance: nx-postgresql-primary
      app.kubernetes.io/name: postgresql
Service nx-persistent/nx-postgresql-replica:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/component: replica
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: postgresql
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-replica
    namespace: nx-persistent
  spec:
    ports:
      - name: postgresql
        port: 5432
        protocol: TCP
        targetPort: 5432
    selector:
      app.kubernetes.io/component: replica
      app.kubernetes.io/name: postgresql
    type: ClusterIP
Service nx-persistent/nx-postgresql-replica-headless:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/instance: nx-postgresql-replica
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: postgresql
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-replica-headless
    namespace: nx-persistent
  spec:
    clusterIP: None
    ports:
      - name: postgresql
        port: 5432
        protocol: TCP
        targetPort: 5432
    publishNotReadyAddresses: true
    selector:
      app.kubernetes.io/instance: nx-postgresql-replica
      app.kubernetes.io/name: postgresql
StatefulSet nx-persistent/nx-postgresql-primary:
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations:
      pulumi.com/waitFor: |-
        jsonpath=the end of the rollout
        {[?@=='StatefulSet'&&search($.metadata.annotations['pulumi.com/waitFor'],'rollout')&&($.status.observedGeneration==$.metadata.generation&&$.status.replicas==$.spec.replicas&&$.status.updatedReplicas==$.spec.replicas&&$.status.readyReplicas==$.spec.replicas||$.spec.replicas==0||$.metadata.labels['bana.data/given-up']=='true'),'apiVersion']}=StatefulSet
    labels:
      app.kubernetes.io/instance: nx-postgresql-primary
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: postgresql
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-primary
    namespace: nx-persistent
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: Parallel
    replicas: 1
    selector:
      matchLabels:
        app.kubernetes.io/instance: nx-postgresql-primary
        app.kubernetes.io/name: postgresql
    serviceName: nx-postgresql-primary-headless
    template:
      metadata:
        annotations:
          checksum/files: 387b1dc837ab9ae90be42e9b7267328b76efb207ff305d5532f4502fa37073c4
          checksum/nx-seller-operator: 7739f853d621f727861898ec47ed08dfade3c6fcf143e09f9aabd94fe66b506b
          checksum/postgres: c76de97e579b11e8ee5abe2b50d1fb8fe56cdb4cf28aa294fec69ae6375fdf29
          checksum/repl-user: 59982f57b0ac60b36b9231a5a714b71bf8c557660a70ade153e5d18b006e3ccf
        labels:
          app.kubernetes.io/component: primary
          app.kubernetes.io/instance: nx-postgresql-primary
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: postgresql
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - args:
              - -c
              - wal_level=logical
              - -c
              - max_wal_senders=10
              - -c
              - max_replication_slots=10
              - -c
              - hot_standby=on
              - -c
              - shared_buffers=512MB
              - -c
              - effective_cache_size=1536MB
              - -c
              - work_mem=8MB
              - -c
              - maintenance_work_mem=128MB
              - -c
              - max_connections=100
              - -c
              - random_page_cost=1.1
              - -c
              - effective_io_concurrency=200
              - -c
              - log_statement=ddl
              - -c
              - log_min_duration_statement=1000
              - -c
              - password_encryption=scram-sha-256
              - -c
              - timezone=Asia/Ho_Chi_Minh
              - -c
              - log_parameter_max_length=0
              - -c
              - listen_addresses=*
              - -c
              - hba_file=/scripts/pg_hba.conf
              - -c
              - shared_preload_libraries=pg_stat_statements
              - -c
              - max_slot_wal_keep_size=8GB
              - -c
              - wal_keep_size=512MB
              - -c
              - wal_compression=lz4
              - -c
              - tcp_keepalives_idle=60
              - -c
              - tcp_keepalives_interval=30
              - -c
              - tcp_keepalives_count=8
              - -c
              - tcp_user_timeout=5min
              - -c
              - log_lock_waits=on
              - -c
              - temp_file_limit=4GB
            command:
              - sh
              - /scripts/start-primary.sh
            env:
              - name: PGDATA
                value: /var/lib/postgresql/data/pgdata
              - name: CREDENTIALS
                value: /credentials
              - name: APP_DATABASE
                value: nx_seller_core
            image: postgres:17-alpine
            lifecycle:
              preStop:
                exec:
                  command:
                    - sh
                    - /scripts/stop.sh
            livenessProbe:
              exec:
                command:
                  - sh
                  - /scripts/alive.sh
              failureThreshold: 3
              periodSeconds: 20
              timeoutSeconds: 10
            name: postgresql
            ports:
              - containerPort: 5432
                name: postgresql
                protocol: TCP
            readinessProbe:
              exec:
                command:
                  - pg_isready
                  - --quiet
                  - --host=/var/run/postgresql
              failureThreshold: 3
              periodSeconds: 5
              timeoutSeconds: 5
            resources:
              limits:
                cpu: "2"
                memory: 4Gi
              requests:
                cpu: 500m
                memory: 1Gi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            startupProbe:
              exec:
                command:
                  - sh
                  - /scripts/alive.sh
              failureThreshold: 1800
              periodSeconds: 2
              timeoutSeconds: 5
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /var/lib/postgresql/data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /var/run/postgresql
                name: run
              - mountPath: /dev/shm
                name: shm
              - mountPath: /tmp
                name: tmp
              - mountPath: /credentials/superuser
                name: superuser
                readOnly: true
              - mountPath: /credentials/app
                name: app
                readOnly: true
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        initContainers:
          - args:
              - -c
              - wal_level=logical
              - -c
              - max_wal_senders=10
              - -c
              - max_replication_slots=10
              - -c
              - hot_standby=on
              - -c
              - shared_buffers=512MB
              - -c
              - effective_cache_size=1536MB
              - -c
              - work_mem=8MB
              - -c
              - maintenance_work_mem=128MB
              - -c
              - max_connections=100
              - -c
              - random_page_cost=1.1
              - -c
              - effective_io_concurrency=200
              - -c
              - log_statement=ddl
              - -c
              - log_min_duration_statement=1000
              - -c
              - password_encryption=scram-sha-256
              - -c
              - timezone=Asia/Ho_Chi_Minh
              - -c
              - log_parameter_max_length=0
              - -c
              - listen_addresses=*
              - -c
              - hba_file=/scripts/pg_hba.conf
              - -c
              - shared_preload_libraries=pg_stat_statements
              - -c
              - max_slot_wal_keep_size=8GB
              - -c
              - wal_keep_size=512MB
              - -c
              - wal_compression=lz4
              - -c
              - tcp_keepalives_idle=60
              - -c
              - tcp_keepalives_interval=30
              - -c
              - tcp_keepalives_count=8
              - -c
              - tcp_user_timeout=5min
              - -c
              - log_lock_waits=on
              - -c
              - temp_file_limit=4GB
            command:
              - sh
              - /scripts/init-primary.sh
            env:
              - name: PGDATA
                value: /var/lib/postgresql/data/pgdata
              - name: CREDENTIALS
                value: /credentials
              - name: APP_DATABASE
                value: nx_seller_core
              - name: FORMER_PRIMARY_HOST
                value: nx-postgresql-replica-headless.nx-persistent.svc.cluster.local
              - name: FORMER_PRIMARY_PORT
                value: "5432"
              - name: REPLICATION_SLOT
                value: nx_replica
              - name: OTHER_SERVER_LOST
                value: "false"
              - name: HAD_DATABASE
                value: /initialized/initialized
            image: postgres:17-alpine
            name: init-primary
            resources:
              limits:
                cpu: "2"
                memory: 4Gi
              requests:
                cpu: 500m
                memory: 1Gi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /var/lib/postgresql/data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /var/run/postgresql
                name: run
              - mountPath: /dev/shm
                name: shm
              - mountPath: /tmp
                name: tmp
              - mountPath: /initialized
                name: initialized
                readOnly: true
              - mountPath: /credentials/superuser
                name: superuser
                readOnly: true
              - mountPath: /credentials/app
                name: app
                readOnly: true
              - mountPath: /credentials/replication
                name: replication
                readOnly: true
        nodeSelector:
          node.kubernetes.io/pool: stateful
        securityContext:
          fsGroup: 70
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 70
          runAsNonRoot: true
          runAsUser: 70
          seccompProfile:
            type: RuntimeDefault
        shareProcessNamespace: true
        terminationGracePeriodSeconds: 120
        topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: postgresql
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
        volumes:
          - emptyDir:
              medium: Memory
              sizeLimit: 16Mi
            name: run
          - emptyDir:
              medium: Memory
              sizeLimit: 1792Mi
            name: shm
          - emptyDir:
              sizeLimit: 64Mi
            name: tmp
          - configMap:
              name: nx-postgresql-scripts
            name: scripts
          - name: superuser
            secret:
              defaultMode: 288
              secretName: nx-postgresql-superuser-secret
          - name: app
            secret:
              defaultMode: 288
              secretName: nx-postgresql-app-secret
          - name: replication
            secret:
              defaultMode: 288
              secretName: nx-postgresql-replication-secret
          - configMap:
              name: nx-postgresql-initialized
              optional: true
            name: initialized
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates:
      - metadata:
          annotations:
            pulumi.com/patchForce: "true"
            pulumi.com/skipAwait: "true"
          labels:
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/part-of: bana-data-layer
          name: data
        spec:
          accessModes:
            - ReadWriteOnce
          resources:
            requests:
              storage: 20Gi
          storageClassName: csi-sc-vnpaycloud
StatefulSet nx-persistent/nx-postgresql-replica:
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations:
      pulumi.com/waitFor: |-
        jsonpath=the end of the rollout
        {[?@=='StatefulSet'&&search($.metadata.annotations['pulumi.com/waitFor'],'rollout')&&($.status.observedGeneration==$.metadata.generation&&$.status.replicas==$.spec.replicas&&$.status.updatedReplicas==$.spec.replicas&&$.status.readyReplicas==$.spec.replicas||$.spec.replicas==0||$.metadata.labels['bana.data/given-up']=='true'),'apiVersion']}=StatefulSet
    labels:
      app.kubernetes.io/instance: nx-postgresql-replica
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: postgresql
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-replica
    namespace: nx-persistent
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: Parallel
    replicas: 1
    selector:
      matchLabels:
        app.kubernetes.io/instance: nx-postgresql-replica
        app.kubernetes.io/name: postgresql
    serviceName: nx-postgresql-replica-headless
    template:
      metadata:
        annotations:
          checksum/files: 75ad49995892f55ef354b2cd2d5ee5a4359d9c574308c0ba53cb7a3b0eb6aa16
          checksum/repl-user: 59982f57b0ac60b36b9231a5a714b71bf8c557660a70ade153e5d18b006e3ccf
        labels:
          app.kubernetes.io/component: replica
          app.kubernetes.io/instance: nx-postgresql-replica
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: postgresql
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - args:
              - -c
              - hot_standby=on
              - -c
              - hot_standby_feedback=on
              - -c
              - shared_buffers=512MB
              - -c
              - max_connections=100
              - -c
              - wal_level=logical
              - -c
              - max_wal_senders=10
              - -c
              - max_replication_slots=10
              - -c
              - effective_cache_size=1536MB
              - -c
              - work_mem=8MB
              - -c
              - maintenance_work_mem=128MB
              - -c
              - random_page_cost=1.1
              - -c
              - effective_io_concurrency=200
              - -c
              - log_statement=ddl
              - -c
              - log_min_duration_statement=1000
              - -c
              - password_encryption=scram-sha-256
              - -c
              - timezone=Asia/Ho_Chi_Minh
              - -c
              - log_parameter_max_length=0
              - -c
              - listen_addresses=*
              - -c
              - hba_file=/scripts/pg_hba.conf
              - -c
              - shared_preload_libraries=pg_stat_statements
              - -c
              - max_slot_wal_keep_size=8GB
              - -c
              - wal_keep_size=512MB
              - -c
              - wal_compression=lz4
              - -c
              - tcp_keepalives_idle=60
              - -c
              - tcp_keepalives_interval=30
              - -c
              - tcp_keepalives_count=8
              - -c
              - tcp_user_timeout=5min
              - -c
              - log_lock_waits=on
              - -c
              - temp_file_limit=4GB
              - -c
              - primary_slot_name=nx_replica
              - -c
              - sync_replication_slots=on
              - -c
              - primary_conninfo=host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 user=repl_user dbname=postgres application_name=nx-postgresql-replica-0 passfile=/var/run/postgresql/pgpass sslmode=prefer connect_timeout=5
            command:
              - sh
              - /scripts/start-replica.sh
            env:
              - name: PGDATA
                value: /var/lib/postgresql/data/pgdata
              - name: CREDENTIALS
                value: /credentials
              - name: APP_DATABASE
                value: nx_seller_core
              - name: PRIMARY_HOST
                value: nx-postgresql-primary.nx-persistent.svc.cluster.local
              - name: PRIMARY_PORT
                value: "5432"
              - name: REPLICATION_SLOT
                value: nx_replica
            image: postgres:17-alpine
            lifecycle:
              preStop:
                exec:
                  command:
                    - sh
                    - /scripts/stop.sh
            livenessProbe:
              exec:
                command:
                  - sh
                  - /scripts/alive-replica.sh
              failureThreshold: 3
              periodSeconds: 10
              timeoutSeconds: 20
            name: postgresql
            ports:
              - containerPort: 5432
                name: postgresql
                protocol: TCP
            readinessProbe:
              exec:
                command:
                  - pg_isready
                  - --quiet
                  - --host=/var/run/postgresql
              failureThreshold: 3
              periodSeconds: 5
              timeoutSeconds: 5
            resources:
              limits:
                cpu: "1"
                memory: 2Gi
              requests:
                cpu: 250m
                memory: 512Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            startupProbe:
              exec:
                command:
                  - sh
                  - /scripts/alive.sh
              failureThreshold: 1800
              periodSeconds: 2
              timeoutSeconds: 5
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /var/lib/postgresql/data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /var/run/postgresql
                name: run
              - mountPath: /dev/shm
                name: shm
              - mountPath: /tmp
                name: tmp
              - mountPath: /credentials/replication
                name: replication
                readOnly: true
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        initContainers:
          - args:
              - -c
              - hot_standby=on
              - -c
              - hot_standby_feedback=on
              - -c
              - shared_buffers=512MB
              - -c
              - max_connections=100
              - -c
              - wal_level=logical
              - -c
              - max_wal_senders=10
              - -c
              - max_replication_slots=10
              - -c
              - effective_cache_size=1536MB
              - -c
              - work_mem=8MB
              - -c
              - maintenance_work_mem=128MB
              - -c
              - random_page_cost=1.1
              - -c
              - effective_io_concurrency=200
              - -c
              - log_statement=ddl
              - -c
              - log_min_duration_statement=1000
              - -c
              - password_encryption=scram-sha-256
              - -c
              - timezone=Asia/Ho_Chi_Minh
              - -c
              - log_parameter_max_length=0
              - -c
              - listen_addresses=*
              - -c
              - hba_file=/scripts/pg_hba.conf
              - -c
              - shared_preload_libraries=pg_stat_statements
              - -c
              - max_slot_wal_keep_size=8GB
              - -c
              - wal_keep_size=512MB
              - -c
              - wal_compression=lz4
              - -c
              - tcp_keepalives_idle=60
              - -c
              - tcp_keepalives_interval=30
              - -c
              - tcp_keepalives_count=8
              - -c
              - tcp_user_timeout=5min
              - -c
              - log_lock_waits=on
              - -c
              - temp_file_limit=4GB
              - -c
              - primary_slot_name=nx_replica
              - -c
              - sync_replication_slots=on
              - -c
              - primary_conninfo=host=nx-postgresql-primary.nx-persistent.svc.cluster.local port=5432 user=repl_user dbname=postgres application_name=nx-postgresql-replica-0 passfile=/var/run/postgresql/pgpass sslmode=prefer connect_timeout=5
            command:
              - sh
              - /scripts/init-replica.sh
            env:
              - name: PGDATA
                value: /var/lib/postgresql/data/pgdata
              - name: CREDENTIALS
                value: /credentials
              - name: APP_DATABASE
                value: nx_seller_core
              - name: PRIMARY_HOST
                value: nx-postgresql-primary.nx-persistent.svc.cluster.local
              - name: PRIMARY_PORT
                value: "5432"
              - name: REPLICATION_SLOT
                value: nx_replica
            image: postgres:17-alpine
            name: init-replica
            resources:
              limits:
                cpu: "1"
                memory: 2Gi
              requests:
                cpu: 250m
                memory: 512Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /var/lib/postgresql/data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /var/run/postgresql
                name: run
              - mountPath: /dev/shm
                name: shm
              - mountPath: /tmp
                name: tmp
              - mountPath: /credentials/replication
                name: replication
                readOnly: true
        nodeSelector:
          node.kubernetes.io/pool: stateful
        securityContext:
          fsGroup: 70
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 70
          runAsNonRoot: true
          runAsUser: 70
          seccompProfile:
            type: RuntimeDefault
        shareProcessNamespace: true
        terminationGracePeriodSeconds: 120
        topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: postgresql
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
        volumes:
          - emptyDir:
              medium: Memory
              sizeLimit: 16Mi
            name: run
          - emptyDir:
              medium: Memory
              sizeLimit: 768Mi
            name: shm
          - emptyDir:
              sizeLimit: 64Mi
            name: tmp
          - configMap:
              name: nx-postgresql-scripts
            name: scripts
          - name: replication
            secret:
              defaultMode: 288
              secretName: nx-postgresql-replication-secret
    updateStrategy:
      type: RollingUpdate
    volumeClaimTemplates:
      - metadata:
          annotations:
            pulumi.com/patchForce: "true"
            pulumi.com/skipAwait: "true"
          labels:
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/part-of: bana-data-layer
          name: data
        spec:
          accessModes:
            - ReadWriteOnce
          resources:
            requests:
              storage: 20Gi
          storageClassName: csi-sc-vnpaycloud
