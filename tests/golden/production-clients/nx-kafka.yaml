Kafka nx-broker/nx:
  spec.kafka.config.offsets.retention.minutes:
    other: "20160"
  spec.kafka.listeners[client].networkPolicyPeers[2]:
    other:
      namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: analytics
  spec.kafka.template.bootstrapService.metadata.annotations.checksum/pools:
    production: c1b6c606e82235256976e269f26bdd45c0a8a117174e3be540891cc8154957a3
    other: fbb0f7e2eecc3c27df68ca77d27b5cbdca905f5148b816ca65b4b3e983f152bd
KafkaNodePool nx-broker/kafka:
  spec.resources.limits.cpu:
    production: "1.5"
KafkaUser nx-broker/reports (not in production):
  apiVersion: kafka.strimzi.io/v1
  kind: KafkaUser
  metadata:
    annotations:
      pulumi.com/waitFor: condition=Ready
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
      strimzi.io/cluster: nx
    name: reports
    namespace: nx-broker
  spec:
    authentication:
      password:
        valueFrom:
          secretKeyRef:
            key: reports
            name: nx-kafka-passwords
      type: scram-sha-512
    authorization:
      acls:
        - operations:
            - Describe
            - DescribeConfigs
            - Read
          resource:
            name: nx_seller_core.sale.
            patternType: prefix
            type: topic
          type: allow
        - operations:
            - Create
            - Describe
            - DescribeConfigs
            - Write
          resource:
            name: reports.
            patternType: prefix
            type: topic
          type: allow
        - operations:
            - Describe
            - Read
          resource:
            name: reports.
            patternType: prefix
            type: group
          type: allow
        - operations:
            - Describe
            - Write
          resource:
            name: reports.
            patternType: prefix
            type: transactionalId
          type: allow
      type: simple
    template:
      secret:
        metadata:
          annotations:
            checksum/password: 7f995dfb4e5a1b068b50092847aa75619a86cb99e3edc19e18d769d345ed5772
RandomPassword nx-kafka-user-reports-password (not in production):
  keepers:
    version: "1"
  length: 32
  special: false
Secret nx-broker/nx-kafka-passwords:
  stringData.secret.reports:
    other: generated-nx-kafka-user-reports-password
Secret nx-broker/nx-kafka-user-reports (not in production):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka-user-reports
    namespace: nx-broker
  stringData:
    secret:
      bootstrap.servers: nx-kafka.nx-broker.svc.cluster.local:9092
      password: generated-nx-kafka-user-reports-password
      sasl.jaas.config: org.apache.kafka.common.security.scram.ScramLoginModule required username="reports" password="generated-nx-kafka-user-reports-password";
      sasl.mechanism: SCRAM-SHA-512
      security.protocol: SASL_PLAINTEXT
      username: reports
  type: Opaque
