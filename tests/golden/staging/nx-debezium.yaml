ConfigMap nx-persistent/nx-postgresql-cdc-init:
  apiVersion: v1
  data:
    blockers.sql: components/stores/common/blockers.sql fc7dcf6dff12
    catalog.sql: components/stores/debezium/capture/in-statement/catalog.sql 101d39b304ea
    cdc.sql: components/stores/debezium/capture/cdc.sql b18e9914d5c0
    connector-caches.sql: components/stores/debezium/capture/after-commit/connector-caches.sql 92552ea549fb
    declaration.sql: components/stores/debezium/capture/in-statement/declaration.sql 79b1acf30b1a
    dispatcher.sql: components/stores/debezium/capture/in-statement/dispatcher.sql e6b5d4204338
    exclusions.sql: components/stores/debezium/capture/after-commit/exclusions.sql dc88f9ebffc5
    existing-tables.sql: components/stores/debezium/capture/install/existing-tables.sql e26f0a2c9aaf
    follow.sql: components/stores/debezium/capture/after-commit/follow.sql 26391744955d
    former-names.sql: components/stores/debezium/capture/after-commit/former-names.sql 8030b6b41688
    freshness.sql: components/stores/debezium/capture/after-commit/freshness.sql f6de1982c17d
    gaps.sql: components/stores/debezium/capture/after-commit/gaps.sql d99d5fa63ec4
    heartbeat.sql: components/stores/debezium/capture/after-commit/heartbeat.sql 0b124e641aae
    interrupted-copy.sql: components/stores/debezium/capture/after-commit/interrupted-copy.sql b3a5b95d0237
    journal.sql: components/stores/debezium/capture/in-statement/journal.sql d0d2776a7244
    known-tables.sql: components/stores/debezium/capture/after-commit/known-tables.sql ae38217bae0d
    limits.sql: components/stores/debezium/capture/status/limits.sql 3d673f6eb5b4
    locks.sql: components/stores/common/locks.sql f2e0733c5413
    lost-worker.sql: components/stores/debezium/capture/after-commit/lost-worker.sql a93aaa40576f
    messages.sql: components/stores/debezium/capture/status/messages.sql 2e0f2b87458a
    migration-locks.sql: components/stores/debezium/capture/after-commit/migration-locks.sql a08e63144294
    notices.sql: components/stores/debezium/capture/after-commit/notices.sql b10d80d504da
    obstacles.sql: components/stores/debezium/capture/in-statement/obstacles.sql cc02c9e88181
    pending-commits.sql: components/stores/debezium/capture/after-commit/pending-commits.sql 2873d9c79ca2
    problems.sql: components/stores/debezium/capture/status/problems.sql bf4ea39ec2ec
    publication.sql: components/stores/debezium/capture/install/publication.sql 6356f40621f9
    read-journal.sql: components/stores/debezium/capture/after-commit/read-journal.sql b49f0f3e249b
    read-rights.sql: components/stores/debezium/capture/in-statement/read-rights.sql b838d211c007
    repairs.sql: components/stores/debezium/capture/after-commit/repairs.sql aaa02b563974
    replica-identity.sql: components/stores/debezium/capture/in-statement/replica-identity.sql bb80dbf89e25
    reports.sql: components/stores/debezium/capture/status/reports.sql 30b75cd88a89
    requests.sql: components/stores/debezium/capture/after-commit/requests.sql fe77fc15a685
    returned-schemas.sql: components/stores/debezium/capture/in-statement/returned-schemas.sql ec1b2c2af32e
    routes.sql: components/stores/debezium/capture/in-statement/routes.sql efd13bd8fdb7
    shape.sql: components/stores/debezium/capture/in-statement/shape.sql 4c67560af9fb
    signals.sql: components/stores/debezium/capture/after-commit/signals.sql c1d03042b428
    snapshots.sql: components/stores/debezium/capture/after-commit/snapshots.sql 2804c6c5f84b
    sql-job.sh: components/stores/common/sql-job.sh 2b9759ad85c0
    stale-slot.sql: components/stores/debezium/capture/after-commit/stale-slot.sql 188d0c8e31c5
    statement-text.sql: components/stores/debezium/capture/in-statement/statement-text.sql 0fbfdf6ee1c9
    topic-names.sql: components/stores/debezium/capture/in-statement/topic-names.sql ed7e1e64fe39
    types.sql: components/stores/debezium/capture/in-statement/types.sql 08047f7f2754
    unlogged.sql: components/stores/common/unlogged.sql 1588ac12f497
    upgrade-journal.sql: components/stores/debezium/capture/install/upgrade-journal.sql 758ecd0e9b6d
    upgrade-state.sql: components/stores/debezium/capture/install/upgrade-state.sql aa52f462f758
    upgrade-tables.sql: components/stores/debezium/capture/install/upgrade-tables.sql d3e30b24981e
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-cdc-init
    namespace: nx-persistent
ConfigMap nx-search/nx-debezium:
  apiVersion: v1
  data:
    check.sh: components/stores/debezium/check.sh 08ec331fc01d
    connect-distributed.properties: |
      # Configures a Kafka Connect worker. The worker reads secrets from files when it needs them, so no configuration contains a secret.
      config.providers=env,secret
      config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
      config.providers.env.param.allowlist.pattern=POD_IP|DEBEZIUM_VERSION
      config.providers.secret.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
      config.providers.secret.param.allowed.paths=/credentials

      bootstrap.servers=nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9092
      group.id=nx-debezium
      # When a worker is lost, another worker takes over its task immediately. By default, the group would wait five minutes for it to return.
      scheduled.rebalance.max.delay.ms=0

      # With `enabled`, the task writes its events and its offset in Kafka transactions. A task that starts fences all earlier ones at the brokers,
      # so that a worker that was frozen or cut off cannot deliver old events after its successor's. With `preparing`, only the topic of
      # configurations gets transactions. Kafka allows a change between these two values in one step.
      exactly.once.source.support=preparing
      # Kafka Connect ignores this line. The next preview reads it, to say when the mode changes.
      bana.fencing=false
      # After fencing was turned off, the worker would otherwise resume from the offset of an aborted transaction, and skip its events.
      isolation.level=read_committed

      # These topics are the connector's only state: its configuration, its offsets and its status.
      config.storage.topic=nx-debezium-configs
      config.storage.replication.factor=3
      offset.storage.topic=nx-debezium-offsets
      offset.storage.replication.factor=3
      offset.storage.partitions=5
      offset.storage.delete.retention.ms=86400000
      offset.storage.segment.bytes=2097152
      status.storage.topic=nx-debezium-status
      status.storage.replication.factor=3
      status.storage.partitions=5
      # Without fencing, this interval adds to the delay of events that capture's freshness.sql measures.
      offset.flush.interval.ms=5000
      # Each worker polls these topics continuously, and a fetch waits this long for new records. With the default, an idle worker would send two
      # requests a second for each topic.
      fetch.max.wait.ms=5000

      # The worker's own clients and each kind of connector client need their own copy of these settings, because none are inherited.
      security.protocol=SASL_PLAINTEXT
      sasl.mechanism=SCRAM-SHA-512
      sasl.jaas.config=${secret:/credentials/kafka:sasl.jaas.config}
      admin.security.protocol=SASL_PLAINTEXT
      admin.sasl.mechanism=SCRAM-SHA-512
      admin.sasl.jaas.config=${secret:/credentials/kafka:sasl.jaas.config}
      producer.security.protocol=SASL_PLAINTEXT
      producer.sasl.mechanism=SCRAM-SHA-512
      producer.sasl.jaas.config=${secret:/credentials/kafka:sasl.jaas.config}
      consumer.security.protocol=SASL_PLAINTEXT
      consumer.sasl.mechanism=SCRAM-SHA-512
      consumer.sasl.jaas.config=${secret:/credentials/kafka:sasl.jaas.config}

      # A connection to a broker on a lost node hangs instead of being refused. By default, each of the worker's many clients would wait 10 s, and
      # later up to 30 s, before trying another broker.
      socket.connection.setup.timeout.ms=2000
      socket.connection.setup.timeout.max.ms=10000
      admin.socket.connection.setup.timeout.ms=2000
      admin.socket.connection.setup.timeout.max.ms=10000
      producer.socket.connection.setup.timeout.ms=2000
      producer.socket.connection.setup.timeout.max.ms=10000
      consumer.socket.connection.setup.timeout.ms=2000
      consumer.socket.connection.setup.timeout.max.ms=10000
      # An open connection to such a broker hangs too, and delays the worker that takes over the task. The worker's own clients retry after this
      # timeout, which must exceed fetch.max.wait.ms.
      request.timeout.ms=10000
      # The admin client notices that timeout only when something wakes it, such as this refresh. Otherwise it sleeps for default.api.timeout.ms,
      # a minute. That cannot be shorter, because a starting worker exits when it runs out.
      metadata.max.age.ms=10000
      # A fenced task fails at its start if the worker cannot read its configuration in this time, so it must outlast both of the above.
      worker.sync.timeout.ms=30000
      # The task's admin client would inherit the short timeout. It keeps Kafka's default, because the task fails if it cannot create a topic.
      admin.request.timeout.ms=30000

      # These settings prevent lost or reordered changes while brokers restart.
      producer.acks=all
      producer.enable.idempotence=true
      # Kafka Connect's default timeouts are infinite, and a task creates each topic only once, so it would wait forever for a deleted topic. With
      # these timeouts, the task fails instead. After its restart, it creates the topic and resends the uncommitted changes.
      producer.max.block.ms=60000
      producer.delivery.timeout.ms=60000
      producer.compression.type=gzip
      # During a backfill, the brokers' load depends mostly on the number of requests. By default, a request has only a few dozen events.
      producer.batch.size=131072
      producer.linger.ms=100
      # This level makes events 8% larger than the default does. It also limits how far a batch of repetitive text expands in a consumer.
      producer.compression.gzip.level=1
      # This is the maximum size of an event before compression. The brokers' message.max.bytes is at least 1 MiB higher.
      producer.max.request.size=33554432
      producer.buffer.memory=34603008

      key.converter=org.apache.kafka.connect.json.JsonConverter
      key.converter.schemas.enable=false
      value.converter=org.apache.kafka.connect.json.JsonConverter
      value.converter.schemas.enable=false

      listeners=http://0.0.0.0:8083
      rest.advertised.host.name=${env:POD_IP}
      plugin.path=/kafka/connect
      # Plugins are found by their manifests. By default every start would scan all classes of the image's dozen connectors.
      plugin.discovery=service_load
      # This is shorter than the pod's grace period, so that the task can commit its offsets.
      task.shutdown.graceful.timeout.ms=20000
    connector.json: |
      {
        "connector.class": "io.debezium.connector.postgresql.PostgresConnector",
        "tasks.max": "1",
        "database.hostname": "nx-postgresql-primary.nx-persistent.svc.cluster.local",
        "database.port": "5432",
        "database.dbname": "nx_seller_core",
        "bana.log": "nx-postgresql",
        "database.user": "${secret:/credentials/postgresql:username}",
        "database.password": "${secret:/credentials/postgresql:password}",
        "database.initial.statements": "select debezium.free_slot()",
        "status.update.interval.ms": "5000",
        "plugin.name": "pgoutput",
        "publication.name": "nx_cdc",
        "publication.autocreate.mode": "disabled",
        "slot.name": "nx_debezium",
        "topic.prefix": "nx_seller_core",
        "table.include.list": "debezium\\.snapshot_start,pricing\\..*,allocation\\..*,inventory\\..*,finance\\..*,sale\\..*,debezium\\.snapshot_end",
        "driver.hideUnprivilegedObjects": "true",
        "driver.autosave": "always",
        "driver.cleanupSavepoints": "true",
        "snapshot.mode": "initial",
        "internal.log.position.check.enable": "false",
        "snapshot.select.statement.overrides": "debezium.snapshot_start",
        "snapshot.select.statement.overrides.debezium.snapshot_start": "select * from debezium.snapshot_start where (select debezium.note_start())",
        "snapshot.isolation.mode": "read_committed",
        "heartbeat.interval.ms": "5000",
        "heartbeat.action.query": "select debezium.beat(), debezium.follow('${env:DEBEZIUM_VERSION}', 'nx_seller_core', false)",
        "signal.data.collection": "debezium.signal",
        "tombstones.on.delete": "true",
        "skipped.operations": "none",
        "decimal.handling.mode": "string",
        "value.converter": "org.apache.kafka.connect.json.JsonConverter",
        "value.converter.schemas.enable": "false",
        "value.converter.replace.null.with.default": "false",
        "transforms": "mark,fill",
        "transforms.mark.type": "org.apache.kafka.connect.transforms.InsertHeader",
        "transforms.mark.header": "nulls",
        "transforms.mark.value.literal": "kept",
        "transforms.mark.predicate": "tombstone",
        "transforms.mark.negate": "true",
        "transforms.fill.type": "io.debezium.transforms.HeaderToValue",
        "transforms.fill.headers": "nulls",
        "transforms.fill.fields": "source.nulls",
        "transforms.fill.operation": "move",
        "predicates": "tombstone",
        "predicates.tombstone.type": "org.apache.kafka.connect.transforms.predicates.RecordIsTombstone",
        "interval.handling.mode": "string",
        "max.queue.size.in.bytes": "33554432",
        "max.queue.size": "8192",
        "max.batch.size": "2048",
        "topic.creation.default.replication.factor": "3",
        "topic.creation.default.partitions": "3",
        "topic.creation.default.compression.type": "producer",
        "transaction.boundary": "interval",
        "transaction.boundary.interval.ms": "250",
        "poll.interval.ms": "50"
      }
    health.sh: components/stores/debezium/health.sh d3fe53074fb1
    log4j.properties: components/stores/debezium/log4j.properties f76ca60e4c6f
    probe.sh: components/stores/debezium/probe.sh 5940dfd0aecf
    ready.sh: components/stores/debezium/ready.sh 32c4f20cce50
    register.sh: components/stores/debezium/register.sh ea3d3ce1bd0e
    restart-failed.sh: components/stores/debezium/restart-failed.sh 660890846696
    start.sh: components/stores/debezium/start.sh 6053574fdd84
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: debezium
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-debezium
    namespace: nx-search
Deployment nx-search/nx-debezium:
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      pulumi.com/waitFor: |-
        jsonpath=the end of the rollout
        {[?@=='Deployment'&&search($.metadata.annotations['pulumi.com/waitFor'],'rollout')&&($.status.observedGeneration==$.metadata.generation&&$.status.replicas==$.spec.replicas&&$.status.updatedReplicas==$.spec.replicas&&$.status.readyReplicas==$.spec.replicas||$.spec.replicas==0||$.metadata.labels['bana.data/given-up']=='true'),'apiVersion']}=Deployment
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: debezium
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-debezium
    namespace: nx-search
  spec:
    progressDeadlineSeconds: 1800
    replicas: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: debezium
    strategy:
      rollingUpdate:
        maxSurge: 0
        maxUnavailable: 100%
      type: RollingUpdate
    template:
      metadata:
        annotations:
          checksum/cdc-user: 7c0a1bc89bca02b9047b3f773c2a0a0dd27feebd4aa59f5f79b132d19ba35b12
          checksum/files: a9eecf5630be8f5f4b80114f87164fc449d070a94e4253b3696f8756709d8737
          checksum/kafka-user: d3c7be811e4203d10ed2499d1004ce5236bc5d07a1d55c9cbbd50febf32df203
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: debezium
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - sh
              - /etc/debezium/start.sh
              - /kafka/bin/connect-distributed.sh
              - /etc/debezium/connect-distributed.properties
            env:
              - name: POD_IP
                valueFrom:
                  fieldRef:
                    fieldPath: status.podIP
              - name: KAFKA_HEAP_OPTS
                value: -Xms640m -Xmx640m
              - name: KAFKA_JVM_PERFORMANCE_OPTS
                value: -XX:+UseSerialGC -Djava.awt.headless=true
              - name: KAFKA_LOG4J_OPTS
                value: -Dlog4j.configuration=file:/etc/debezium/log4j.properties
              - name: KAFKA_OPTS
                value: -Dsun.net.inetaddr.ttl=5 -XX:+ExitOnOutOfMemoryError
              - name: WORKER
                value: http://localhost:8083
              - name: CONNECTOR
                value: nx-debezium
              - name: STATE
                value: /tmp
              - name: LOGS
                value: /kafka/logs
              - name: SOCKETS
                value: /proc/net
              - name: DATABASE_PORT
                value: "5432"
              - name: PROCESS
                value: /tmp/worker.pid
              - name: CONTAINER_LOG
                value: /proc/1/fd/1
            image: quay.io/debezium/connect:3.8.0.Final
            livenessProbe:
              failureThreshold: 12
              httpGet:
                path: /
                port: http
              periodSeconds: 10
              timeoutSeconds: 10
            name: debezium
            ports:
              - containerPort: 8083
                name: http
                protocol: TCP
            readinessProbe:
              exec:
                command:
                  - sh
                  - /etc/debezium/probe.sh
              failureThreshold: 2
              periodSeconds: 10
              timeoutSeconds: 30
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
              failureThreshold: 450
              httpGet:
                path: /
                port: http
              periodSeconds: 2
              timeoutSeconds: 5
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /etc/debezium
                name: config
                readOnly: true
              - mountPath: /credentials/postgresql
                name: postgresql
                readOnly: true
              - mountPath: /credentials/kafka
                name: kafka
                readOnly: true
              - mountPath: /kafka/logs
                name: logs
              - mountPath: /tmp
                name: tmp
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        nodeSelector:
          node.kubernetes.io/pool: stateful
        securityContext:
          fsGroup: 1001
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 1001
          runAsNonRoot: true
          runAsUser: 1001
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 60
        tolerations:
          - effect: NoExecute
            key: node.kubernetes.io/not-ready
            operator: Exists
          - effect: NoExecute
            key: node.kubernetes.io/unreachable
            operator: Exists
        topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: debezium
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
        volumes:
          - configMap:
              name: nx-debezium
            name: config
          - name: postgresql
            secret:
              defaultMode: 288
              secretName: nx-debezium-postgresql-secret
          - name: kafka
            secret:
              defaultMode: 288
              secretName: nx-kafka-user-nx.debezium
          - emptyDir:
              sizeLimit: 16Mi
            name: logs
          - emptyDir:
              sizeLimit: 128Mi
            name: tmp
Job nx-persistent/nx-postgresql-cdc-init:
  apiVersion: batch/v1
  kind: Job
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: postgresql-cdc-init
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-cdc-init
    namespace: nx-persistent
  spec:
    activeDeadlineSeconds: 900
    backoffLimit: 3
    template:
      metadata:
        annotations:
          checksum/cdc-user: 7c0a1bc89bca02b9047b3f773c2a0a0dd27feebd4aa59f5f79b132d19ba35b12
          checksum/files: ff61c3be8c2ba87e72968a082366fdd0c3edc29cb32064376f33a09395f83b29
          checksum/primary-server: nx-postgresql-primary
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: postgresql-cdc-init
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - sh
              - /scripts/sql-job.sh
              - --file=cdc.sql
            env:
              - name: PGHOST
                value: nx-postgresql-primary.nx-persistent.svc.cluster.local
              - name: PGPORT
                value: "5432"
              - name: PGDATABASE
                value: nx_seller_core
              - name: CREDENTIALS
                value: /credentials
              - name: CAPTURED_SCHEMAS
                value: pricing allocation inventory finance sale
              - name: CAPTURED
                value: pricing allocation inventory finance sale
              - name: DEBEZIUM_VERSION
                value: "3.8"
              - name: PUBLICATION
                value: nx_cdc
              - name: SLOT
                value: nx_debezium
              - name: APP_USER
                value: nx_seller_operator
            image: postgres:17-alpine
            name: cdc-init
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
              - mountPath: /credentials/cdc
                name: cdc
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
              name: nx-postgresql-cdc-init
            name: scripts
          - name: superuser
            secret:
              defaultMode: 288
              secretName: nx-postgresql-superuser-secret
          - name: cdc
            secret:
              defaultMode: 288
              secretName: nx-postgresql-cdc-secret
Job nx-search/nx-debezium-init:
  apiVersion: batch/v1
  kind: Job
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-debezium-init
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-debezium-init
    namespace: nx-search
  spec:
    activeDeadlineSeconds: 900
    backoffLimit: 3
    template:
      metadata:
        annotations:
          checksum/connector: 0b75e24d7d97347021bc3e2b12affdeb528b1aefa82baf383a01f47aec688eb1
          checksum/script: 1d70661cd1381bdf525b1d9330e7e93a06f8d8b76bd660c8310a2fc466b6822c
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-debezium-init
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - sh
              - /etc/debezium/register.sh
            env:
              - name: WORKER
                value: http://nx-debezium.nx-search.svc.cluster.local:8083
              - name: CONNECTOR
                value: nx-debezium
              - name: CONFIGURATION
                value: /etc/debezium/connector.json
            image: quay.io/debezium/connect:3.8.0.Final
            name: register
            resources:
              limits:
                cpu: 200m
                memory: 64Mi
              requests:
                cpu: 20m
                memory: 16Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /etc/debezium
                name: config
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
          fsGroup: 1001
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 1001
          runAsNonRoot: true
          runAsUser: 1001
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 5
        volumes:
          - configMap:
              name: nx-debezium
            name: config
RandomPassword nx-postgresql-cdc-secret-password:
  keepers:
    version: "1"
  length: 32
  special: false
Secret nx-persistent/nx-postgresql-cdc-secret:
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-cdc-secret
    namespace: nx-persistent
  stringData:
    secret:
      dbname: nx_seller_core
      host: nx-postgresql-primary.nx-persistent.svc.cluster.local
      jdbc-uri: jdbc:postgresql://nx-postgresql-primary.nx-persistent.svc.cluster.local:5432/nx_seller_core?user=cdc_user&password=generated-nx-postgresql-cdc-secret-password
      password: generated-nx-postgresql-cdc-secret-password
      pgpass: |
        nx-postgresql-primary.nx-persistent.svc.cluster.local:5432:nx_seller_core:cdc_user:generated-nx-postgresql-cdc-secret-password
      port: "5432"
      uri: postgresql://cdc_user:generated-nx-postgresql-cdc-secret-password@nx-postgresql-primary.nx-persistent.svc.cluster.local:5432/nx_seller_core
      username: cdc_user
  type: Opaque
Secret nx-search/nx-debezium-postgresql-secret:
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: debezium
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-debezium-postgresql-secret
    namespace: nx-search
  stringData:
    secret:
      password: generated-nx-postgresql-cdc-secret-password
      sslmode: prefer
      username: cdc_user
  type: Opaque
Service nx-search/nx-debezium:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: debezium
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-debezium
    namespace: nx-search
  spec:
    ports:
      - name: http
        port: 8083
        protocol: TCP
        targetPort: 8083
    publishNotReadyAddresses: true
    selector:
      app.kubernetes.io/name: debezium
    type: ClusterIP
