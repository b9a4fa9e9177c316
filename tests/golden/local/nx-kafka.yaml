ConfigMap nx-broker/nx-kafka:
  data.logins:
    staging: |
      required nx.staging
      required nx.debezium
    other: |
      required nx.local
      required nx.debezium
Job nx-broker/nx-kafka-scram-init:
  spec.template.metadata.annotations.checksum/user-nx.staging:
    staging: 85317eb0f9081f1955d2fddedb56fcd114aeffb1066b1ca9c29e7ecb303c7b16
  spec.template.metadata.annotations.checksum/user-nx.local:
    other: 8c2c4750dcd04f3ccab3528f309bcc555785e729766aa557a41a78a75985b332
  spec.template.spec.containers[users].image:
    staging: node:26-alpine
    other: local.bana/npm-node:26
  spec.template.spec.nodeSelector:
    staging:
      node.kubernetes.io/pool: default
PersistentVolumeClaim nx-broker/data-nx-kafka-0:
  spec.resources.requests.storage:
    staging: 10Gi
    other: 2Gi
PersistentVolumeClaim nx-broker/data-nx-kafka-1:
  spec.resources.requests.storage:
    staging: 10Gi
    other: 2Gi
PersistentVolumeClaim nx-broker/data-nx-kafka-2:
  spec.resources.requests.storage:
    staging: 10Gi
    other: 2Gi
RandomPassword nx-kafka-user-nx.local-password (not in staging):
  keepers:
    version: "1"
  length: 32
  special: false
RandomPassword nx-kafka-user-nx.staging-password (in staging only): null
Secret nx-broker/nx-kafka-scram-init:
  stringData.secret.nx.staging:
    staging: generated-nx-kafka-user-nx.staging-password
  stringData.secret.nx.local:
    other: generated-nx-kafka-user-nx.local-password
Secret nx-broker/nx-kafka-user-nx.local (not in staging):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka-user-nx.local
    namespace: nx-broker
  stringData:
    secret:
      bootstrap.servers: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9092
      password: generated-nx-kafka-user-nx.local-password
      sasl.jaas.config: org.apache.kafka.common.security.scram.ScramLoginModule required username="nx.local" password="generated-nx-kafka-user-nx.local-password";
      sasl.mechanism: SCRAM-SHA-512
      security.protocol: SASL_PLAINTEXT
      username: nx.local
  type: Opaque
Secret nx-broker/nx-kafka-user-nx.staging (in staging only): null
StatefulSet nx-broker/nx-kafka:
  spec.template.spec.containers[kafka].env[KAFKA_HEAP_OPTS].value:
    staging: -Xmx1024m -Xms1024m
    other: -Xmx384m -Xms384m
  spec.template.spec.containers[kafka].image:
    staging: apache/kafka:4.1.1
    other: local.bana/maven-kafka:4.1.1
  spec.template.spec.containers[kafka].resources.limits.cpu:
    staging: "1.5"
    other: "2"
  spec.template.spec.containers[kafka].resources.limits.memory:
    staging: 2Gi
    other: 1Gi
  spec.template.spec.containers[kafka].resources.requests.cpu:
    staging: 500m
    other: 100m
  spec.template.spec.containers[kafka].resources.requests.memory:
    staging: 1280Mi
    other: 512Mi
  spec.template.spec.initContainers[kafka-init-config].image:
    staging: apache/kafka:4.1.1
    other: local.bana/maven-kafka:4.1.1
  spec.template.spec.initContainers[kafka-init-config].resources.limits.cpu:
    staging: "1.5"
    other: "2"
  spec.template.spec.initContainers[kafka-init-config].resources.limits.memory:
    staging: 2Gi
    other: 1Gi
  spec.template.spec.initContainers[kafka-init-config].resources.requests.cpu:
    staging: 500m
    other: 100m
  spec.template.spec.initContainers[kafka-init-config].resources.requests.memory:
    staging: 1280Mi
    other: 512Mi
  spec.template.spec.nodeSelector:
    staging:
      node.kubernetes.io/pool: stateful
  spec.volumeClaimTemplates[0].spec.resources.requests.storage:
    staging: 10Gi
    other: 2Gi
