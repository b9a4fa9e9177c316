ConfigMap nx-search/nx-debezium:
  data.connect-distributed.properties:
    production-clients: |
      # Configures a Kafka Connect worker. The worker reads secrets from files when it needs them, so no configuration contains a secret.
      config.providers=env,secret
      config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
      config.providers.env.param.allowlist.pattern=POD_IP|DEBEZIUM_VERSION
      config.providers.secret.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
      config.providers.secret.param.allowed.paths=/credentials

      bootstrap.servers=nx-kafka.nx-broker.svc.cluster.local:9092
      group.id=nx-debezium
      # When a worker is lost, another worker takes over its task immediately. By default, the group would wait five minutes for it to return.
      scheduled.rebalance.max.delay.ms=0

      # With `enabled`, the task writes its events and its offset in Kafka transactions. A task that starts fences all earlier ones at the brokers,
      # so that a worker that was frozen or cut off cannot deliver old events after its successor's. With `preparing`, only the topic of
      # configurations gets transactions. Kafka allows a change between these two values in one step.
      exactly.once.source.support=enabled
      # Kafka Connect ignores this line. The next preview reads it, to say when the mode changes.
      bana.fencing=true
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
    other: |
      # Configures a Kafka Connect worker. The worker reads secrets from files when it needs them, so no configuration contains a secret.
      config.providers=env,secret
      config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
      config.providers.env.param.allowlist.pattern=POD_IP|DEBEZIUM_VERSION
      config.providers.secret.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
      config.providers.secret.param.allowed.paths=/credentials

      bootstrap.servers=nx-kafka.nx-broker.svc.cluster.local:9094
      group.id=nx-debezium
      # When a worker is lost, another worker takes over its task immediately. By default, the group would wait five minutes for it to return.
      scheduled.rebalance.max.delay.ms=0

      # With `enabled`, the task writes its events and its offset in Kafka transactions. A task that starts fences all earlier ones at the brokers,
      # so that a worker that was frozen or cut off cannot deliver old events after its successor's. With `preparing`, only the topic of
      # configurations gets transactions. Kafka allows a change between these two values in one step.
      exactly.once.source.support=enabled
      # Kafka Connect ignores this line. The next preview reads it, to say when the mode changes.
      bana.fencing=true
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
      security.protocol=SASL_SSL
      sasl.mechanism=SCRAM-SHA-512
      sasl.jaas.config=${secret:/credentials/kafka:sasl.jaas.config}
      admin.security.protocol=SASL_SSL
      admin.sasl.mechanism=SCRAM-SHA-512
      admin.sasl.jaas.config=${secret:/credentials/kafka:sasl.jaas.config}
      producer.security.protocol=SASL_SSL
      producer.sasl.mechanism=SCRAM-SHA-512
      producer.sasl.jaas.config=${secret:/credentials/kafka:sasl.jaas.config}
      consumer.security.protocol=SASL_SSL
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
      ssl.truststore.location=/tls/ca.crt
      ssl.truststore.type=PEM
      admin.ssl.truststore.location=/tls/ca.crt
      admin.ssl.truststore.type=PEM
      producer.ssl.truststore.location=/tls/ca.crt
      producer.ssl.truststore.type=PEM
      consumer.ssl.truststore.location=/tls/ca.crt
      consumer.ssl.truststore.type=PEM
  data.connector.json:
    production-clients: |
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
    other: |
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
        "poll.interval.ms": "50",
        "producer.override.linger.ms": "50",
        "database.sslmode": "${secret:/credentials/postgresql:sslmode}",
        "database.sslrootcert": "/tls/ca.crt"
      }
Deployment nx-search/nx-debezium:
  spec.template.metadata.annotations.checksum/files:
    production-clients: 408819e81fcbffb73d4955967fdfdc2c1341bd5936c668d3a90f5a76a9f89712
    other: 70262666ab3ab69de7a2135381ae8c048d26c4bb70b126f6f711c1d26a616ae9
  spec.template.spec.containers[debezium].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[tls]:
    other:
      configMap:
        name: nx-tls-ca
      name: tls
Job nx-search/nx-debezium-init:
  spec.template.metadata.annotations.checksum/connector:
    production-clients: 0b75e24d7d97347021bc3e2b12affdeb528b1aefa82baf383a01f47aec688eb1
    other: dd2da1071e812301e4162c3fd7ff2965d1f397b1b7be84287a1fc027294bac72
Secret nx-search/nx-debezium-postgresql-secret:
  stringData.secret.sslmode:
    production-clients: prefer
    other: verify-full
