ConfigMap nx-search/nx-debezium:
  data.connector.json:
    staging: |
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
        "table.include.list": "debezium\\.snapshot_start,public\\..*,pricing\\..*,allocation\\..*,inventory\\..*,finance\\..*,payment\\..*,sale\\..*,debezium\\.snapshot_end",
        "driver.hideUnprivilegedObjects": "true",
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
        "interval.handling.mode": "string",
        "max.queue.size.in.bytes": "33554432",
        "max.queue.size": "8192",
        "max.batch.size": "2048",
        "topic.creation.default.replication.factor": "3",
        "topic.creation.default.partitions": "3",
        "topic.creation.default.compression.type": "producer",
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
        "table.include.list": "debezium\\.snapshot_start,public\\..*,pricing\\..*,allocation\\..*,inventory\\..*,finance\\..*,payment\\..*,sale\\..*,debezium\\.snapshot_end",
        "driver.hideUnprivilegedObjects": "true",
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
        "interval.handling.mode": "string",
        "max.queue.size.in.bytes": "31876710",
        "max.queue.size": "8192",
        "max.batch.size": "2048",
        "topic.creation.default.replication.factor": "3",
        "topic.creation.default.partitions": "3",
        "topic.creation.default.compression.type": "producer",
        "poll.interval.ms": "50"
      }
Deployment nx-search/nx-debezium:
  spec.template.spec.containers[debezium].env[KAFKA_HEAP_OPTS].value:
    staging: -Xms640m -Xmx640m
    other: -Xms608m -Xmx608m
  spec.template.spec.containers[debezium].image:
    staging: debezium/connect:3.0.0.Final
    other: local.bana/maven-debezium-connect:3.0
  spec.template.spec.containers[debezium].resources.limits.cpu:
    staging: "1"
    other: "2"
  spec.template.spec.containers[debezium].resources.limits.memory:
    staging: 2Gi
    other: 1Gi
  spec.template.spec.containers[debezium].resources.requests.cpu:
    staging: 250m
    other: 100m
  spec.template.spec.nodeSelector:
    staging:
      node.kubernetes.io/pool: stateful
Job nx-persistent/nx-postgresql-cdc-init:
  spec.template.spec.containers[cdc-init].image:
    staging: postgres:17-alpine
    other: local.bana/debian-postgresql:17
  spec.template.spec.nodeSelector:
    staging:
      node.kubernetes.io/pool: default
Job nx-search/nx-debezium-init:
  spec.template.metadata.annotations.checksum/connector:
    staging: d5ef4ce1c106e1fb5956775174e81f6b54aae3c0f8eb66af991b5be7365e6496
    other: 4582239f7f4857b20ca692a084c2b35c79a11479fecadaa4fcee03f1e9d63410
  spec.template.spec.containers[register].image:
    staging: debezium/connect:3.0.0.Final
    other: local.bana/maven-debezium-connect:3.0
  spec.template.spec.nodeSelector:
    staging:
      node.kubernetes.io/pool: default
