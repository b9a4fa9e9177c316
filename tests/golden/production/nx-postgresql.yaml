Cluster nx-persistent/nx-postgresql (not in staging):
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  metadata:
    annotations:
      bana-data-layer/backup-sidecar: ce958c676a97cf1ea3d666bd32b2d1a2cd276f7278ab647bdad821d863530e12
      bana.data/operators: ghcr.io/cloudnative-pg/cloudnative-pg:1.31.0 ghcr.io/cloudnative-pg/plugin-barman-cloud-sidecar:v0.15.1
      cnpg.io/hibernation: off
      cnpg.io/podPatch: '[{"op":"replace","path":"/spec/containers/0/startupProbe","value":{"httpGet":null,"exec":{"command":["sh","/projected/started.sh","nx-postgresql-rw","300"]},"periodSeconds":5,"timeoutSeconds":10,"failureThreshold":1000000}}]'
      pulumi.com/deletionPropagationPolicy: background
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql
    namespace: nx-persistent
  spec:
    affinity:
      enablePodAntiAffinity: true
      nodeSelector:
        node.kubernetes.io/pool: stateful
      podAntiAffinityType: required
      topologyKey: kubernetes.io/hostname
    bootstrap:
      initdb:
        dataChecksums: true
        database: nx_seller_core
        encoding: UTF8
        localeCType: C.UTF-8
        localeCollate: C.UTF-8
        owner: nx_seller_operator
        secret:
          name: nx-postgresql-app-verifier
    certificates:
      serverAltDNSNames:
        - nx-postgresql-primary
        - nx-postgresql-primary.nx-persistent
        - nx-postgresql-primary.nx-persistent.svc
        - nx-postgresql-primary.nx-persistent.svc.cluster.local
        - nx-postgresql-replica
        - nx-postgresql-replica.nx-persistent
        - nx-postgresql-replica.nx-persistent.svc
        - nx-postgresql-replica.nx-persistent.svc.cluster.local
        - nx-pgbouncer
        - nx-pgbouncer.nx-persistent
        - nx-pgbouncer.nx-persistent.svc
        - nx-pgbouncer.nx-persistent.svc.cluster.local
        - nx-pgbouncer-session
        - nx-pgbouncer-session.nx-persistent
        - nx-pgbouncer-session.nx-persistent.svc
        - nx-pgbouncer-session.nx-persistent.svc.cluster.local
    enablePDB: true
    enableSuperuserAccess: true
    ephemeralVolumesSizeLimit:
      shm: 1792Mi
      temporaryData: 1Gi
    imageName: ghcr.io/cloudnative-pg/postgresql:17.12-standard-trixie
    inheritedMetadata:
      labels:
        app.kubernetes.io/part-of: bana-data-layer
    instances: 3
    logLevel: info
    managed:
      services:
        disabledDefaultServices:
          - ro
          - r
    monitoring:
      customQueriesSecret:
        - key: metrics.yaml
          name: nx-postgresql-metrics
    plugins:
      - enabled: true
        isWALArchiver: true
        name: barman-cloud.cloudnative-pg.io
        parameters:
          barmanObjectName: nx-postgresql
          serverName: nx-postgresql
    postgresql:
      parameters:
        archive_timeout: 300s
        effective_cache_size: 1536MB
        effective_io_concurrency: "200"
        hot_standby_feedback: on
        log_lock_waits: on
        log_min_duration_statement: "1000"
        log_parameter_max_length: "0"
        log_statement: ddl
        maintenance_work_mem: 128MB
        max_connections: "100"
        max_replication_slots: "10"
        max_slot_wal_keep_size: 8GB
        max_wal_senders: "10"
        password_encryption: scram-sha-256
        pg_stat_statements.track: top
        random_page_cost: "1.1"
        shared_buffers: 512MB
        sync_replication_slots: on
        tcp_keepalives_count: "8"
        tcp_keepalives_idle: "60"
        tcp_keepalives_interval: "30"
        tcp_user_timeout: 5min
        temp_file_limit: 4GB
        timezone: Asia/Ho_Chi_Minh
        wal_compression: lz4
        wal_keep_size: 512MB
        wal_level: logical
        work_mem: 8MB
      synchronous:
        dataDurability: required
        failoverQuorum: true
        method: any
        number: 1
    primaryLease:
      leaseDurationSeconds: 7
      renewDeadlineSeconds: 4
      retryPeriodSeconds: 1
    primaryUpdateMethod: switchover
    primaryUpdateStrategy: unsupervised
    probes:
      liveness:
        failureThreshold: 30
        isolationCheck:
          connectionTimeout: 2000
          enabled: false
          requestTimeout: 2000
        periodSeconds: 3
        timeoutSeconds: 10
      readiness:
        failureThreshold: 3
        periodSeconds: 5
        timeoutSeconds: 5
    projectedVolumeTemplate:
      sources:
        - configMap:
            name: nx-postgresql-scripts
    replicationSlots:
      highAvailability:
        enabled: true
        synchronizeLogicalDecoding: true
    resources:
      limits:
        cpu: "2"
        memory: 4Gi
      requests:
        cpu: 500m
        memory: 1Gi
    smartShutdownTimeout: 1
    startDelay: 3600
    stopDelay: 120
    storage:
      resizeInUseVolumes: true
      size: 20Gi
      storageClass: csi-sc-vnpaycloud
    superuserSecret:
      name: nx-postgresql-superuser-verifier
    switchoverDelay: 60
    topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            cnpg.io/cluster: nx-postgresql
            cnpg.io/podRole: instance
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
ConfigMap nx-persistent/nx-pgbouncer (in staging only): null
ConfigMap nx-persistent/nx-postgresql-archive (not in staging):
  apiVersion: v1
  data:
    archive.py: components/stores/postgresql/cloudnative-pg/backup/archive/archive.py 1ae3e529d0da
    check_recovery.py: components/stores/postgresql/cloudnative-pg/backup/archive/check_recovery.py 0a3ce0c8f4cf
    download.py: components/stores/postgresql/cloudnative-pg/backup/archive/download.py b1722f062f85
    replay.sh: components/stores/postgresql/cloudnative-pg/backup/archive/replay.sh 88b0a5944304
    virtual-hosted.ini: components/stores/postgresql/cloudnative-pg/backup/virtual-hosted.ini eca14736fed5
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-archive
    namespace: nx-persistent
ConfigMap nx-persistent/nx-postgresql-init (not in staging):
  apiVersion: v1
  data:
    blockers.sql: components/stores/common/blockers.sql fc7dcf6dff12
    init.sql: components/stores/postgresql/cloudnative-pg/init.sql d4b9ff1237c3
    locks.sql: components/stores/common/locks.sql f2e0733c5413
    ownership.sql: components/stores/postgresql/ownership.sql abbcda0ba00d
    pooler-logins.sql: components/stores/postgresql/cloudnative-pg/pooler-logins.sql 8b8d40bc705f
    read-sequences.sql: components/stores/postgresql/problems/read-sequences.sql b77dd2b0e557
    sequence-use.sql: components/stores/postgresql/problems/sequence-use.sql 7bd3b12407b0
    sql-job.sh: components/stores/common/sql-job.sh 2b9759ad85c0
    unlogged.sql: components/stores/common/unlogged.sql 1588ac12f497
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-init
    namespace: nx-persistent
ConfigMap nx-persistent/nx-postgresql-initialized (in staging only): null
ConfigMap nx-persistent/nx-postgresql-scripts:
  data.adopt-passwords.sh:
    staging: components/stores/postgresql/statefulset/adopt-passwords.sh 7f34ef4553f3
  data.alive-replica.sh:
    staging: components/stores/postgresql/statefulset/alive-replica.sh 1529f9181d92
  data.alive.sh:
    staging: components/stores/postgresql/statefulset/alive.sh 8877485370d8
  data.bootstrap.sql:
    staging: components/stores/postgresql/statefulset/bootstrap.sql ccb5eb347f5b
  data.check.sh:
    staging: components/stores/postgresql/statefulset/check.sh 546302e404b7
    other: components/stores/postgresql/cloudnative-pg/check.sh ecca1d09d382
  data.common.sh:
    staging: components/stores/postgresql/statefulset/common.sh 7b59bff3a7e4
    other: components/stores/postgresql/cloudnative-pg/common.sh 96108e08efa3
  data.init-primary.sh:
    staging: components/stores/postgresql/statefulset/init-primary.sh 4d4bb0a22fbb
  data.init-replica.sh:
    staging: components/stores/postgresql/statefulset/init-replica.sh fbf8f7026ba2
  data.lost-commits.sql:
    staging: components/stores/postgresql/statefulset/lost-commits.sql 47b1793cadfb
  data.ownership.sql:
    staging: components/stores/postgresql/ownership.sql abbcda0ba00d
  data.pg_hba.conf:
    staging: components/stores/postgresql/statefulset/pg_hba.conf b62233d4fa9e
  data.prepare-replica.sh:
    staging: components/stores/postgresql/statefulset/prepare-replica.sh 37c2045b33a7
  data.promote.sh:
    staging: components/stores/postgresql/statefulset/promote.sh e9dbe669d883
  data.standby.sh:
    staging: components/stores/postgresql/statefulset/standby.sh 2ccf6aa2d67b
  data.start-primary.sh:
    staging: components/stores/postgresql/statefulset/start-primary.sh 3114799fa148
  data.start-replica.sh:
    staging: components/stores/postgresql/statefulset/start-replica.sh c0c83b8e8680
  data.stop.sh:
    staging: components/stores/postgresql/statefulset/stop.sh d04095065417
  data.unlogged.sql:
    staging: components/stores/common/unlogged.sql 1588ac12f497
  data.archive-problems.sql:
    other: components/stores/postgresql/cloudnative-pg/archive-problems.sql 457393406386
  data.check-pooler.sh:
    other: components/stores/postgresql/cloudnative-pg/check-pooler.sh 428dffc018c0
  data.database-problems.sql:
    other: components/stores/postgresql/cloudnative-pg/database-problems.sql 9598be2524e1
  data.drain-pooler.sh:
    other: components/stores/postgresql/drain-pooler.sh edeab621d5aa
  data.pooler.sh:
    other: components/stores/postgresql/problems/pooler.sh 22048cae69e8
  data.resume-command:
    other: kubectl patch pooler POOLER_NAME --namespace nx-persistent --type=merge --patch='{"metadata":{"annotations":{"bana.data/paused-until":null}},"spec":{"pgbouncer":{"paused":false}}}'
  data.started.sh:
    other: components/stores/postgresql/cloudnative-pg/started.sh dc5c977b9858
  data.virtual-hosted.ini:
    other: components/stores/postgresql/cloudnative-pg/backup/virtual-hosted.ini eca14736fed5
  data.waiting-clients.awk:
    other: components/stores/postgresql/problems/waiting-clients.awk 7ee95f4b2e83
  metadata.labels.app.kubernetes.io/name:
    staging: postgresql
ConfigMap nx-persistent/nx-postgresql-store-check (not in staging):
  apiVersion: v1
  data:
    check-object-store.py: components/stores/postgresql/cloudnative-pg/backup/check-object-store.py 5c4341f14e5b
    virtual-hosted.ini: components/stores/postgresql/cloudnative-pg/backup/virtual-hosted.ini eca14736fed5
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-store-check
    namespace: nx-persistent
ConfigMap nx-persistent/nx-postgresql-watchdog (not in staging):
  apiVersion: v1
  data:
    absent-replicas.sql: components/stores/postgresql/cloudnative-pg/watchdog/absent-replicas.sql 7b8dce8d5104
    absent_replicas.py: components/stores/postgresql/cloudnative-pg/watchdog/absent_replicas.py d31fd046f8d5
    api.py: components/stores/postgresql/cloudnative-pg/watchdog/api.py f39433cfe7ee
    hung_primary.py: components/stores/postgresql/cloudnative-pg/watchdog/hung_primary.py 00f15e2bbfe6
    lost_primary.py: components/stores/postgresql/cloudnative-pg/watchdog/lost_primary.py 0f5deb29454e
    lost_successor.py: components/stores/postgresql/cloudnative-pg/watchdog/lost_successor.py 0eb41fe4dfd5
    main.py: components/stores/postgresql/cloudnative-pg/watchdog/main.py 433979aac15e
    pause.py: components/stores/postgresql/cloudnative-pg/watchdog/pause.py 91098eafb2e1
    postgres.py: components/stores/postgresql/cloudnative-pg/watchdog/postgres.py 6064e3265911
    webhook.py: components/stores/postgresql/cloudnative-pg/watchdog/webhook.py 7508ff19a544
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-watchdog
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-watchdog
    namespace: nx-persistent
CronJob nx-persistent/nx-postgresql-drill (not in staging):
  apiVersion: batch/v1
  kind: CronJob
  metadata:
    annotations:
      bana-data-layer/cluster: nx-postgresql
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-drill
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-drill
    namespace: nx-persistent
  spec:
    concurrencyPolicy: Forbid
    failedJobsHistoryLimit: 1
    jobTemplate:
      metadata:
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-postgresql-drill
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        activeDeadlineSeconds: 14400
        backoffLimit: 0
        template:
          metadata:
            annotations: {}
            labels:
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: nx-postgresql-drill
              app.kubernetes.io/part-of: bana-data-layer
          spec:
            automountServiceAccountToken: false
            containers:
              - command:
                  - sh
                  - /scripts/replay.sh
                env:
                  - name: CLUSTER
                    value: nx-postgresql
                  - name: FOLDER
                    value: /volume/drill
                  - name: MAX_AGE
                    value: "1200"
                  - name: RESULT
                    value: /dev/termination-log
                image: ghcr.io/cloudnative-pg/postgresql:17.12-standard-trixie
                name: replay
                resources:
                  limits:
                    cpu: "1"
                    memory: 512Mi
                  requests:
                    cpu: 100m
                    memory: 128Mi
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
                  - mountPath: /volume
                    name: data
            dnsConfig:
              options:
                - name: ndots
                  value: "4"
            enableServiceLinks: false
            initContainers:
              - command:
                  - python3
                  - /scripts/download.py
                env:
                  - name: BUCKET
                    value: bana-production
                  - name: DIRECTORY
                    value: postgresql
                  - name: LOGIN
                    value: /login
                  - name: AWS_DEFAULT_REGION
                    value: us-east-1
                  - name: AWS_REQUEST_CHECKSUM_CALCULATION
                    value: when_required
                  - name: AWS_RESPONSE_CHECKSUM_VALIDATION
                    value: when_required
                  - name: ENDPOINT
                    value: https://s3.example.com
                  - name: CLUSTER
                    value: nx-postgresql
                  - name: FOLDER
                    value: /volume/drill
                  - name: MAX_AGE
                    value: "1200"
                  - name: RESULT
                    value: /dev/termination-log
                  - name: PARALLEL
                    value: "2"
                image: ghcr.io/cloudnative-pg/plugin-barman-cloud-sidecar:v0.15.1
                name: download
                resources:
                  limits:
                    cpu: "1"
                    memory: 512Mi
                  requests:
                    cpu: 100m
                    memory: 128Mi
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
                  - mountPath: /login
                    name: login
                    readOnly: true
                  - mountPath: /volume
                    name: data
            nodeSelector:
              node.kubernetes.io/pool: stateful
            restartPolicy: Never
            securityContext:
              fsGroup: 26
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 26
              runAsNonRoot: true
              runAsUser: 26
              seccompProfile:
                type: RuntimeDefault
            terminationGracePeriodSeconds: 5
            volumes:
              - configMap:
                  name: nx-postgresql-archive
                name: scripts
              - name: login
                secret:
                  defaultMode: 288
                  secretName: nx-object-store-credentials
              - ephemeral:
                  volumeClaimTemplate:
                    metadata:
                      labels:
                        app.kubernetes.io/managed-by: pulumi
                        app.kubernetes.io/name: nx-postgresql-drill
                        app.kubernetes.io/part-of: bana-data-layer
                    spec:
                      accessModes:
                        - ReadWriteOnce
                      resources:
                        requests:
                          storage: 20Gi
                      storageClassName: csi-sc-vnpaycloud
                name: data
    schedule: 0 4 * * 0
    startingDeadlineSeconds: 3600
    successfulJobsHistoryLimit: 1
    suspend: false
    timeZone: Etc/UTC
Database nx-persistent/nx-postgresql (not in staging):
  apiVersion: postgresql.cnpg.io/v1
  kind: Database
  metadata:
    annotations:
      pulumi.com/deletionPropagationPolicy: background
      pulumi.com/waitFor: jsonpath={.status.applied}=true
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql
    namespace: nx-persistent
    ownerReferences:
      - apiVersion: postgresql.cnpg.io/v1
        kind: Cluster
        name: nx-postgresql
  spec:
    cluster:
      name: nx-postgresql
    databaseReclaimPolicy: retain
    ensure: present
    extensions:
      - ensure: present
        name: pg_stat_statements
      - ensure: present
        name: pgcrypto
    name: nx_seller_core
    owner: nx_seller_operator
    schemas:
      - ensure: present
        name: public
        owner: nx_seller_operator
      - ensure: present
        name: pricing
        owner: nx_seller_operator
      - ensure: present
        name: allocation
        owner: nx_seller_operator
      - ensure: present
        name: inventory
        owner: nx_seller_operator
      - ensure: present
        name: finance
        owner: nx_seller_operator
      - ensure: present
        name: payment
        owner: nx_seller_operator
      - ensure: present
        name: sale
        owner: nx_seller_operator
Deployment nx-persistent/nx-pgbouncer (in staging only): null
Deployment nx-persistent/nx-postgresql-watchdog (not in staging):
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-watchdog
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-watchdog
    namespace: nx-persistent
  spec:
    replicas: 2
    selector:
      matchLabels:
        app.kubernetes.io/name: nx-postgresql-watchdog
    strategy:
      rollingUpdate:
        maxSurge: 0
        maxUnavailable: 1
      type: RollingUpdate
    template:
      metadata:
        annotations:
          checksum/files: 7f0064f824e3ce58cd5b0e77a5f4a11f0bbb926ae68569e9a982b6dd3150addb
          checksum/webhook: a89c4ce61122076ab7b280a0de0059f295f51ce460728d5c21c13ceb18a1c4a6
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-postgresql-watchdog
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: true
        containers:
          - command:
              - python3
              - /scripts/main.py
            env:
              - name: ACCOUNT
                value: /var/run/secrets/kubernetes.io/serviceaccount
              - name: NAMESPACE
                value: nx-persistent
              - name: PATIENCE
                value: "20"
              - name: SILENCE
                value: "10"
              - name: INTERVAL
                value: "1"
              - name: CLUSTER
                value: nx-postgresql
              - name: POOLER
                value: nx-postgresql-pooler
              - name: PRIMARY
                value: nx-postgresql-rw
              - name: PGUSER
                value: streaming_replica
              - name: PGDATABASE
                value: postgres
              - name: PGPORT
                value: "5432"
              - name: PGSSLMODE
                value: verify-ca
              - name: PGSSLROOTCERT
                value: /authority/ca.crt
              - name: PGSSLCERT
                value: /certificate/tls.crt
              - name: PGSSLKEY
                value: /certificate/tls.key
              - name: PORT
                value: "8080"
              - name: WEBHOOK
                value: /webhook
              - name: WEBHOOK_PORT
                value: "9443"
            image: ghcr.io/cloudnative-pg/plugin-barman-cloud-sidecar:v0.15.1
            lifecycle:
              preStop:
                exec:
                  command:
                    - python3
                    - -c
                    - import time; time.sleep(20)
            livenessProbe:
              periodSeconds: 30
              tcpSocket:
                port: probes
            name: watchdog
            ports:
              - containerPort: 8080
                name: probes
                protocol: TCP
              - containerPort: 9443
                name: webhook
                protocol: TCP
            readinessProbe:
              httpGet:
                path: /
                port: probes
              periodSeconds: 10
            resources:
              limits:
                cpu: 500m
                memory: 64Mi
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
              failureThreshold: 60
              periodSeconds: 2
              tcpSocket:
                port: probes
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /authority
                name: authority
                readOnly: true
              - mountPath: /certificate
                name: certificate
                readOnly: true
              - mountPath: /webhook
                name: webhook
                readOnly: true
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        nodeSelector:
          node.kubernetes.io/pool: default
        securityContext:
          fsGroup: 26
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 26
          runAsNonRoot: true
          runAsUser: 26
          seccompProfile:
            type: RuntimeDefault
        serviceAccountName: nx-postgresql-watchdog
        terminationGracePeriodSeconds: 25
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
                app.kubernetes.io/name: nx-postgresql-watchdog
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
        volumes:
          - configMap:
              name: nx-postgresql-watchdog
            name: scripts
          - name: authority
            secret:
              defaultMode: 288
              items:
                - key: ca.crt
                  path: ca.crt
              optional: true
              secretName: nx-postgresql-ca
          - name: certificate
            secret:
              defaultMode: 288
              items:
                - key: tls.crt
                  path: tls.crt
                - key: tls.key
                  path: tls.key
              optional: true
              secretName: nx-postgresql-replication
          - name: webhook
            secret:
              defaultMode: 288
              secretName: nx-postgresql-watchdog
Job nx-persistent/nx-postgresql-init (not in staging):
  apiVersion: batch/v1
  kind: Job
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: postgresql-init
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-init
    namespace: nx-persistent
  spec:
    activeDeadlineSeconds: 900
    backoffLimit: 3
    template:
      metadata:
        annotations:
          checksum/app: 7739f853d621f727861898ec47ed08dfade3c6fcf143e09f9aabd94fe66b506b
          checksum/files: 213b2b4378e0d993aded7a3e03ae9c5bc84d1bbe7826f9add880209f875f7925
          checksum/primary-server: nx-postgresql
          checksum/superuser: c76de97e579b11e8ee5abe2b50d1fb8fe56cdb4cf28aa294fec69ae6375fdf29
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: postgresql-init
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - sh
              - /scripts/sql-job.sh
              - --file=init.sql
            env:
              - name: PGHOST
                value: nx-postgresql-primary.nx-persistent.svc.cluster.local
              - name: PGPORT
                value: "5432"
              - name: PGDATABASE
                value: nx_seller_core
              - name: CREDENTIALS
                value: /credentials
              - name: AWAITED
                value: app
              - name: PAUSES
                value: "true"
            image: postgres:17-alpine
            name: init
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
              - mountPath: /credentials/app
                name: app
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
              name: nx-postgresql-init
            name: scripts
          - name: superuser
            secret:
              defaultMode: 288
              secretName: nx-postgresql-superuser-secret
          - name: app
            secret:
              defaultMode: 288
              secretName: nx-postgresql-app-secret
Job nx-persistent/nx-postgresql-store-check (not in staging):
  apiVersion: batch/v1
  kind: Job
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-store-check
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-store-check
    namespace: nx-persistent
  spec:
    activeDeadlineSeconds: 300
    backoffLimit: 0
    template:
      metadata:
        annotations:
          checksum/files: d9386398445523cab1d4acb83012b3480ce39bc9d9ec731b8a0a2ce7b87132f0
          checksum/owner: id-of-nx-postgresql-backups-owner
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-postgresql-store-check
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - python3
              - /scripts/check-object-store.py
            env:
              - name: BUCKET
                value: bana-production
              - name: DIRECTORY
                value: postgresql
              - name: LOGIN
                value: /login
              - name: AWS_DEFAULT_REGION
                value: us-east-1
              - name: AWS_REQUEST_CHECKSUM_CALCULATION
                value: when_required
              - name: AWS_RESPONSE_CHECKSUM_VALIDATION
                value: when_required
              - name: ENDPOINT
                value: https://s3.example.com
              - name: SETTING
                value: bana-data-layer:objectStore.path
              - name: OWNER
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.annotations['checksum/owner']
            image: ghcr.io/cloudnative-pg/plugin-barman-cloud-sidecar:v0.15.1
            name: store-check
            resources:
              limits:
                cpu: "1"
                memory: 128Mi
              requests:
                cpu: 50m
                memory: 64Mi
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
              - mountPath: /login
                name: login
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
          fsGroup: 26
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 26
          runAsNonRoot: true
          runAsUser: 26
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 5
        volumes:
          - configMap:
              name: nx-postgresql-store-check
            name: scripts
          - name: login
            secret:
              defaultMode: 288
              secretName: nx-object-store-credentials
ObjectStore nx-persistent/nx-postgresql (not in staging):
  apiVersion: barmancloud.cnpg.io/v1
  kind: ObjectStore
  metadata:
    annotations:
      bana-data-layer/max-backup-age-hours: "26"
      bana-data-layer/max-wal-age-minutes: "15"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql
    namespace: nx-persistent
  spec:
    configuration:
      data:
        compression: gzip
        immediateCheckpoint: true
        jobs: 2
      destinationPath: s3://bana-production/postgresql
      endpointURL: https://s3.example.com
      s3Credentials:
        accessKeyId:
          key: accessKeyId
          name: nx-object-store-credentials
        secretAccessKey:
          key: secretAccessKey
          name: nx-object-store-credentials
      wal:
        compression: gzip
        maxParallel: 2
    instanceSidecarConfiguration:
      env:
        - name: AWS_DEFAULT_REGION
          value: us-east-1
        - name: AWS_REQUEST_CHECKSUM_CALCULATION
          value: when_required
        - name: AWS_RESPONSE_CHECKSUM_VALIDATION
          value: when_required
      resources:
        limits:
          cpu: "1"
          memory: 512Mi
        requests:
          cpu: 100m
          memory: 128Mi
      retentionPolicyIntervalSeconds: 1800
    retentionPolicy: 30d
PersistentVolumeClaim nx-persistent/data-nx-postgresql-primary-0 (in staging only): null
PersistentVolumeClaim nx-persistent/data-nx-postgresql-replica-0 (in staging only): null
PodDisruptionBudget nx-persistent/nx-postgresql-pooler (not in staging):
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-pooler
    namespace: nx-persistent
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        cnpg.io/poolerName: nx-postgresql-pooler
    unhealthyPodEvictionPolicy: AlwaysAllow
PodDisruptionBudget nx-persistent/nx-postgresql-pooler-session (not in staging):
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-pooler-session
    namespace: nx-persistent
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        cnpg.io/poolerName: nx-postgresql-pooler-session
    unhealthyPodEvictionPolicy: AlwaysAllow
PodDisruptionBudget nx-persistent/nx-postgresql-watchdog (not in staging):
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-watchdog
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-watchdog
    namespace: nx-persistent
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: nx-postgresql-watchdog
    unhealthyPodEvictionPolicy: AlwaysAllow
Pooler nx-persistent/nx-postgresql-pooler (not in staging):
  apiVersion: postgresql.cnpg.io/v1
  kind: Pooler
  metadata:
    annotations:
      pulumi.com/deletionPropagationPolicy: background
      pulumi.com/waitFor: jsonpath={.status.image}
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-pooler
    namespace: nx-persistent
  spec:
    cluster:
      name: nx-postgresql
    deploymentStrategy:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
      type: RollingUpdate
    instances: 2
    pgbouncer:
      image: ghcr.io/cloudnative-pg/pgbouncer:1.26.1
      parameters:
        default_pool_size: "20"
        dns_max_ttl: "5"
        idle_transaction_timeout: "0"
        ignore_startup_parameters: search_path
        log_connections: "0"
        log_disconnections: "0"
        max_client_conn: "200"
        max_db_connections: "50"
        max_prepared_statements: "200"
        max_user_connections: "29"
        min_pool_size: "5"
        query_wait_timeout: "120"
        reserve_pool_size: "5"
        server_connect_timeout: "5"
        server_lifetime: "30"
        server_login_retry: "1"
        server_reset_query: DISCARD ALL
        server_reset_query_always: "1"
        tcp_keepcnt: "3"
        tcp_keepidle: "5"
        tcp_keepintvl: "2"
        tcp_user_timeout: "30000"
      poolMode: transaction
    template:
      metadata:
        labels:
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        containers:
          - lifecycle:
              preStop:
                exec:
                  command:
                    - sh
                    - /scripts/drain-pooler.sh
                    - timeout
                    - "6"
                    - psql
                    - --no-psqlrc
                    - --no-align
            livenessProbe:
              failureThreshold: 6
              periodSeconds: 10
              tcpSocket:
                port: pgbouncer
              timeoutSeconds: 5
            name: pgbouncer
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
            volumeMounts:
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /credentials
                name: login
                readOnly: true
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        nodeSelector:
          node.kubernetes.io/pool: stateful
        terminationGracePeriodSeconds: 120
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
                cnpg.io/poolerName: nx-postgresql-pooler
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
          - labelSelector:
              matchLabels:
                cnpg.io/poolerName: nx-postgresql-pooler
            maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
        volumes:
          - configMap:
              name: nx-postgresql-scripts
            name: scripts
          - name: login
            secret:
              secretName: nx-postgresql-app-secret
    type: rw
Pooler nx-persistent/nx-postgresql-pooler-session (not in staging):
  apiVersion: postgresql.cnpg.io/v1
  kind: Pooler
  metadata:
    annotations:
      pulumi.com/deletionPropagationPolicy: background
      pulumi.com/waitFor: jsonpath={.status.image}
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-pooler-session
    namespace: nx-persistent
  spec:
    cluster:
      name: nx-postgresql
    deploymentStrategy:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
      type: RollingUpdate
    instances: 2
    pgbouncer:
      image: ghcr.io/cloudnative-pg/pgbouncer:1.26.1
      parameters:
        default_pool_size: "10"
        dns_max_ttl: "5"
        idle_transaction_timeout: "0"
        ignore_startup_parameters: search_path
        log_connections: "0"
        log_disconnections: "0"
        max_client_conn: "200"
        max_db_connections: "10"
        max_prepared_statements: "200"
        max_user_connections: "10"
        min_pool_size: "0"
        query_wait_timeout: "120"
        reserve_pool_size: "0"
        server_connect_timeout: "5"
        server_lifetime: "30"
        server_login_retry: "1"
        server_reset_query: DISCARD ALL
        server_reset_query_always: "1"
        tcp_keepcnt: "3"
        tcp_keepidle: "5"
        tcp_keepintvl: "2"
        tcp_user_timeout: "300000"
      poolMode: session
    template:
      metadata:
        labels:
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        containers:
          - lifecycle:
              preStop:
                sleep:
                  seconds: 5
            livenessProbe:
              failureThreshold: 6
              periodSeconds: 10
              tcpSocket:
                port: pgbouncer
              timeoutSeconds: 5
            name: pgbouncer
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
            volumeMounts:
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /credentials
                name: login
                readOnly: true
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        nodeSelector:
          node.kubernetes.io/pool: stateful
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
                cnpg.io/poolerName: nx-postgresql-pooler-session
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
          - labelSelector:
              matchLabels:
                cnpg.io/poolerName: nx-postgresql-pooler-session
            maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
        volumes:
          - configMap:
              name: nx-postgresql-scripts
            name: scripts
          - name: login
            secret:
              secretName: nx-postgresql-app-secret
    type: rw
RandomId nx-postgresql-backups-owner (not in staging):
  byteLength: 8
RandomPassword nx-postgresql-replication-secret-password (in staging only): null
Role nx-persistent/nx-postgresql-watchdog (not in staging):
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-watchdog
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-watchdog
    namespace: nx-persistent
  rules:
    - apiGroups:
        - postgresql.cnpg.io
      resources:
        - clusters
      verbs:
        - list
    - apiGroups:
        - coordination.k8s.io
      resources:
        - leases
      verbs:
        - get
    - apiGroups:
        - ""
      resources:
        - pods
      verbs:
        - get
        - delete
Role nx-persistent/nx-postgresql-watchdog-pause (not in staging):
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-watchdog
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-watchdog-pause
    namespace: nx-persistent
  rules:
    - apiGroups:
        - postgresql.cnpg.io
      resourceNames:
        - nx-postgresql-pooler
      resources:
        - poolers
      verbs:
        - get
        - patch
    - apiGroups:
        - ""
      resources:
        - pods
      verbs:
        - list
RoleBinding nx-persistent/nx-postgresql-watchdog (not in staging):
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-watchdog
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-watchdog
    namespace: nx-persistent
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: nx-postgresql-watchdog
  subjects:
    - kind: ServiceAccount
      name: nx-postgresql-watchdog
      namespace: nx-persistent
RoleBinding nx-persistent/nx-postgresql-watchdog-pause (not in staging):
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-watchdog
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-watchdog-pause
    namespace: nx-persistent
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: nx-postgresql-watchdog-pause
  subjects:
    - kind: ServiceAccount
      name: nx-postgresql-watchdog
      namespace: nx-persistent
ScheduledBackup nx-persistent/nx-postgresql (not in staging):
  apiVersion: postgresql.cnpg.io/v1
  kind: ScheduledBackup
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql
    namespace: nx-persistent
  spec:
    backupOwnerReference: cluster
    cluster:
      name: nx-postgresql
    immediate: true
    method: plugin
    pluginConfiguration:
      name: barman-cloud.cloudnative-pg.io
    schedule: 0 0 2 * * *
    suspend: false
    target: prefer-standby
Secret nx-persistent/nx-postgresql-app-secret:
  metadata.labels.cnpg.io/reload:
    other: "true"
  type:
    staging: Opaque
    other: kubernetes.io/basic-auth
Secret nx-persistent/nx-postgresql-app-verifier (not in staging):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
      cnpg.io/reload: "true"
    name: nx-postgresql-app-verifier
    namespace: nx-persistent
  stringData:
    secret:
      password: SCRAM-SHA-256$4096:TZioUL+KBcOJnU+bwkT9kQ==$ezqCcWO00xzaKiLOwhazumTy2qxDYzgnghRMqwgz1Bg=:SH3DqnV5/xjP/RihxRpuPipZpzyAMmz9MtIaFaUonO8=
      username: nx_seller_operator
  type: kubernetes.io/basic-auth
Secret nx-persistent/nx-postgresql-metrics (not in staging):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-metrics
    namespace: nx-persistent
  stringData:
    secret:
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
  type: Opaque
Secret nx-persistent/nx-postgresql-replication-secret (in staging only): null
Secret nx-persistent/nx-postgresql-superuser-secret:
  metadata.labels.cnpg.io/reload:
    other: "true"
  type:
    staging: Opaque
    other: kubernetes.io/basic-auth
Secret nx-persistent/nx-postgresql-superuser-verifier (not in staging):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
      cnpg.io/reload: "true"
    name: nx-postgresql-superuser-verifier
    namespace: nx-persistent
  stringData:
    secret:
      password: SCRAM-SHA-256$4096:sWHonUeyJe8r1W+uV+fSLw==$1vzUzq41EDFHBCxgB+RI89VOtg/tsbM5Qpj/fTtq0Xc=:Oaah7AKcPRpAoT5pyOT0ZlMkRzFwPgqIJGqP1uRgqAY=
      username: postgres
  type: kubernetes.io/basic-auth
Secret nx-persistent/nx-postgresql-watchdog (not in staging):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-watchdog
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-watchdog
    namespace: nx-persistent
  stringData:
    secret:
      path: /8adbd890b68a00613ea7338eb50ad0cd9a500913b5c5b35d0aec3e932d5d491c
      tls.crt: <certificate>
      tls.key: <key>
  type: Opaque
Service nx-persistent/nx-pgbouncer:
  metadata.labels.app.kubernetes.io/name:
    staging: pgbouncer
  metadata.labels.cnpg.io/poolerName:
    other: nx-postgresql-pooler
  spec.ports[pgbouncer].targetPort:
    staging: 6432
    other: 5432
  spec.selector.app.kubernetes.io/name:
    staging: pgbouncer
  spec.selector.cnpg.io/poolerName:
    other: nx-postgresql-pooler
Service nx-persistent/nx-pgbouncer-session (not in staging):
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
      cnpg.io/poolerName: nx-postgresql-pooler-session
    name: nx-pgbouncer-session
    namespace: nx-persistent
  spec:
    ports:
      - name: pgbouncer
        port: 5432
        protocol: TCP
        targetPort: 5432
    selector:
      cnpg.io/poolerName: nx-postgresql-pooler-session
    type: ClusterIP
Service nx-persistent/nx-postgresql-primary:
  metadata.labels.app.kubernetes.io/component:
    staging: primary
  metadata.labels.app.kubernetes.io/name:
    staging: postgresql
  metadata.labels.cnpg.io/cluster:
    other: nx-postgresql
  metadata.labels.cnpg.io/instanceRole:
    other: primary
  metadata.labels.cnpg.io/podRole:
    other: instance
  spec.selector.app.kubernetes.io/component:
    staging: primary
  spec.selector.app.kubernetes.io/name:
    staging: postgresql
  spec.selector.cnpg.io/cluster:
    other: nx-postgresql
  spec.selector.cnpg.io/instanceRole:
    other: primary
  spec.selector.cnpg.io/podRole:
    other: instance
Service nx-persistent/nx-postgresql-primary-headless (in staging only): null
Service nx-persistent/nx-postgresql-replica:
  metadata.labels.app.kubernetes.io/component:
    staging: replica
  metadata.labels.app.kubernetes.io/name:
    staging: postgresql
  metadata.labels.cnpg.io/cluster:
    other: nx-postgresql
  metadata.labels.cnpg.io/instanceRole:
    other: replica
  metadata.labels.cnpg.io/podRole:
    other: instance
  spec.selector.app.kubernetes.io/component:
    staging: replica
  spec.selector.app.kubernetes.io/name:
    staging: postgresql
  spec.selector.cnpg.io/cluster:
    other: nx-postgresql
  spec.selector.cnpg.io/instanceRole:
    other: replica
  spec.selector.cnpg.io/podRole:
    other: instance
Service nx-persistent/nx-postgresql-replica-headless (in staging only): null
Service nx-persistent/nx-postgresql-watchdog (not in staging):
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-watchdog
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-watchdog
    namespace: nx-persistent
  spec:
    ports:
      - name: webhook
        port: 443
        protocol: TCP
        targetPort: 9443
    selector:
      app.kubernetes.io/name: nx-postgresql-watchdog
    type: ClusterIP
ServiceAccount nx-persistent/nx-postgresql-watchdog (not in staging):
  apiVersion: v1
  automountServiceAccountToken: false
  kind: ServiceAccount
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-watchdog
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-watchdog
    namespace: nx-persistent
StatefulSet nx-persistent/nx-postgresql-primary (in staging only): null
StatefulSet nx-persistent/nx-postgresql-replica (in staging only): null
ValidatingWebhookConfiguration nx-postgresql-watchdog (not in staging):
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-watchdog
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-watchdog
  webhooks:
    - admissionReviewVersions:
        - v1
      clientConfig:
        caBundle: PGNlcnRpZmljYXRlPg==
        service:
          name: nx-postgresql-watchdog
          namespace: nx-persistent
          path: /8adbd890b68a00613ea7338eb50ad0cd9a500913b5c5b35d0aec3e932d5d491c
          port: 443
      failurePolicy: Ignore
      matchConditions:
        - expression: request.namespace == 'nx-persistent' && has(oldObject.status) && has(oldObject.status.currentPrimary) && has(oldObject.status.targetPrimary) && has(object.status) && has(object.status.targetPrimary) && oldObject.status.targetPrimary == oldObject.status.currentPrimary && object.status.targetPrimary != oldObject.status.currentPrimary && object.status.targetPrimary != 'pending'
          name: planned-switchover
      name: pause.switchover.bana.data
      rules:
        - apiGroups:
            - postgresql.cnpg.io
          apiVersions:
            - v1
          operations:
            - UPDATE
          resources:
            - clusters/status
      sideEffects: NoneOnDryRun
      timeoutSeconds: 15
