ConfigMap nx-search/nx-debezium:
  data.connect-distributed.properties:
    staging: |
      # A worker of Kafka Connect. It reads secrets from files when it needs them; no configuration contains them.
      config.providers=env,secret
      config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
      config.providers.env.param.allowlist.pattern=POD_IP|DEBEZIUM_VERSION
      config.providers.secret.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
      config.providers.secret.param.allowed.paths=/credentials

      bootstrap.servers=nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9092
      group.id=nx-debezium
      # Another worker takes over the task of a lost one as soon as the group notices. By default it would wait five minutes for
      # the lost one's return.
      scheduled.rebalance.max.delay.ms=0

      # These topics are the connector's only state: its configuration, its offsets and its status.
      config.storage.topic=nx-debezium-configs
      config.storage.replication.factor=3
      offset.storage.topic=nx-debezium-offsets
      offset.storage.replication.factor=3
      offset.storage.partitions=5
      status.storage.topic=nx-debezium-status
      status.storage.replication.factor=3
      status.storage.partitions=5
      # With the heartbeat's interval, this is the resolution of capture/freshness.sql.
      offset.flush.interval.ms=5000
      # Each worker reads these topics all the time. A read waits this long for new records; by default an idle worker asks the brokers
      # twice a second for each topic.
      fetch.max.wait.ms=5000

      # The worker's own clients, then each kind of client of the connectors: none inherits these settings from another.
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

      # A broker on a lost node refuses no connection. By default each of the worker's many clients would wait 10 s for it, and then up to
      # 30 s, before it tries another one.
      socket.connection.setup.timeout.ms=2000
      socket.connection.setup.timeout.max.ms=10000
      admin.socket.connection.setup.timeout.ms=2000
      admin.socket.connection.setup.timeout.max.ms=10000
      producer.socket.connection.setup.timeout.ms=2000
      producer.socket.connection.setup.timeout.max.ms=10000

      # No change is lost or reordered while brokers restart.
      producer.acks=all
      producer.enable.idempotence=true
      # Connect's own limits are infinite: the task would wait for ever for a topic that was deleted, because it creates each
      # topic once. It fails instead, and creates the topic when it is restarted; uncommitted changes are sent again.
      producer.max.block.ms=60000
      producer.delivery.timeout.ms=60000
      producer.compression.type=gzip
      # In a backfill, requests cost the brokers more than events do: by default, each has only a few dozen events.
      producer.batch.size=131072
      producer.linger.ms=100
      # Makes events 8% larger than the default level. It also bounds what a batch of repetitive text expands to in a consumer.
      producer.compression.gzip.level=1
      # The largest event, before compression. The brokers' message.max.bytes is at least 1 MiB more.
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
      # Shorter than the pod's grace period, so that the task can commit its offsets.
      task.shutdown.graceful.timeout.ms=20000
    other: |
      # A worker of Kafka Connect. It reads secrets from files when it needs them; no configuration contains them.
      config.providers=env,secret
      config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
      config.providers.env.param.allowlist.pattern=POD_IP|DEBEZIUM_VERSION
      config.providers.secret.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
      config.providers.secret.param.allowed.paths=/credentials

      bootstrap.servers=nx-kafka.nx-broker.svc.cluster.local:9092
      group.id=nx-debezium
      # Another worker takes over the task of a lost one as soon as the group notices. By default it would wait five minutes for
      # the lost one's return.
      scheduled.rebalance.max.delay.ms=0

      # These topics are the connector's only state: its configuration, its offsets and its status.
      config.storage.topic=nx-debezium-configs
      config.storage.replication.factor=3
      offset.storage.topic=nx-debezium-offsets
      offset.storage.replication.factor=3
      offset.storage.partitions=5
      status.storage.topic=nx-debezium-status
      status.storage.replication.factor=3
      status.storage.partitions=5
      # With the heartbeat's interval, this is the resolution of capture/freshness.sql.
      offset.flush.interval.ms=5000
      # Each worker reads these topics all the time. A read waits this long for new records; by default an idle worker asks the brokers
      # twice a second for each topic.
      fetch.max.wait.ms=5000

      # The worker's own clients, then each kind of client of the connectors: none inherits these settings from another.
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

      # A broker on a lost node refuses no connection. By default each of the worker's many clients would wait 10 s for it, and then up to
      # 30 s, before it tries another one.
      socket.connection.setup.timeout.ms=2000
      socket.connection.setup.timeout.max.ms=10000
      admin.socket.connection.setup.timeout.ms=2000
      admin.socket.connection.setup.timeout.max.ms=10000
      producer.socket.connection.setup.timeout.ms=2000
      producer.socket.connection.setup.timeout.max.ms=10000

      # No change is lost or reordered while brokers restart.
      producer.acks=all
      producer.enable.idempotence=true
      # Connect's own limits are infinite: the task would wait for ever for a topic that was deleted, because it creates each
      # topic once. It fails instead, and creates the topic when it is restarted; uncommitted changes are sent again.
      producer.max.block.ms=60000
      producer.delivery.timeout.ms=60000
      producer.compression.type=gzip
      # In a backfill, requests cost the brokers more than events do: by default, each has only a few dozen events.
      producer.batch.size=131072
      producer.linger.ms=100
      # Makes events 8% larger than the default level. It also bounds what a batch of repetitive text expands to in a consumer.
      producer.compression.gzip.level=1
      # The largest event, before compression. The brokers' message.max.bytes is at least 1 MiB more.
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
      # Shorter than the pod's grace period, so that the task can commit its offsets.
      task.shutdown.graceful.timeout.ms=20000
Deployment nx-search/nx-debezium:
  spec.replicas:
    staging: 1
    other: 2
  spec.template.metadata.annotations.checksum/files:
    staging: 03e784de0a57203127df8d319b7d3239321f19cdc388981df5d9d5dd1c5a2742
    other: 2799d89a1b4a4397fd92e9492339b3bd5ff03944173bf81a06855ed695da94da
  spec.template.spec.containers[debezium].image:
    staging: debezium/connect:3.0.0.Final
    other: quay.io/debezium/connect:3.7.1.Final
Job nx-persistent/nx-postgresql-cdc-init:
  spec.template.metadata.annotations.checksum/primary-server:
    staging: nx-postgresql-primary
    other: nx-postgresql
  spec.template.spec.containers[cdc-init].env[DEBEZIUM_VERSION].value:
    staging: "3.0"
    other: "3.7"
Job nx-search/nx-debezium-init:
  spec.template.spec.containers[register].image:
    staging: debezium/connect:3.0.0.Final
    other: quay.io/debezium/connect:3.7.1.Final
PodDisruptionBudget nx-search/nx-debezium (not in staging):
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: debezium
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-debezium
    namespace: nx-search
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: debezium
    unhealthyPodEvictionPolicy: AlwaysAllow
