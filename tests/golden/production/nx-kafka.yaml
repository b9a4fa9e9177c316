ConfigMap nx-broker/nx-kafka (in staging only): null
ConfigMap nx-broker/nx-kafka-jobs (in staging only): null
ConfigMap nx-broker/nx-kafka-metrics (not in staging):
  apiVersion: v1
  data:
    cruise-control-metrics.yaml: components/stores/kafka/strimzi/cruise-control-metrics.yaml 8da64af530b6
    kafka-metrics.yaml: components/stores/kafka/strimzi/kafka-metrics.yaml 4ffeaa3db23e
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka-metrics
    namespace: nx-broker
Job nx-broker/nx-kafka-scram-init (in staging only): null
Kafka nx-broker/nx (not in staging):
  apiVersion: kafka.strimzi.io/v1
  kind: Kafka
  metadata:
    annotations:
      pulumi.com/waitFor: condition=Ready
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx
    namespace: nx-broker
  spec:
    cruiseControl:
      autoRebalance:
        - mode: add-brokers
          template:
            name: nx-kafka-rebalance
        - mode: remove-brokers
          template:
            name: nx-kafka-rebalance
      config:
        anomaly.detection.goals: com.linkedin.kafka.cruisecontrol.analyzer.goals.RackAwareDistributionGoal,com.linkedin.kafka.cruisecontrol.analyzer.goals.MinTopicLeadersPerBrokerGoal,com.linkedin.kafka.cruisecontrol.analyzer.goals.ReplicaCapacityGoal,com.linkedin.kafka.cruisecontrol.analyzer.goals.DiskCapacityGoal
        default.goals: com.linkedin.kafka.cruisecontrol.analyzer.goals.RackAwareDistributionGoal,com.linkedin.kafka.cruisecontrol.analyzer.goals.MinTopicLeadersPerBrokerGoal,com.linkedin.kafka.cruisecontrol.analyzer.goals.ReplicaCapacityGoal,com.linkedin.kafka.cruisecontrol.analyzer.goals.DiskCapacityGoal,com.linkedin.kafka.cruisecontrol.analyzer.goals.CpuCapacityGoal,com.linkedin.kafka.cruisecontrol.analyzer.goals.ReplicaDistributionGoal,com.linkedin.kafka.cruisecontrol.analyzer.goals.DiskUsageDistributionGoal,com.linkedin.kafka.cruisecontrol.analyzer.goals.CpuUsageDistributionGoal,com.linkedin.kafka.cruisecontrol.analyzer.goals.TopicReplicaDistributionGoal,com.linkedin.kafka.cruisecontrol.analyzer.goals.LeaderReplicaDistributionGoal
        hard.goals: com.linkedin.kafka.cruisecontrol.analyzer.goals.RackAwareDistributionGoal,com.linkedin.kafka.cruisecontrol.analyzer.goals.ReplicaCapacityGoal,com.linkedin.kafka.cruisecontrol.analyzer.goals.DiskCapacityGoal,com.linkedin.kafka.cruisecontrol.analyzer.goals.CpuCapacityGoal
      livenessProbe:
        failureThreshold: 30
      metricsConfig:
        type: jmxPrometheusExporter
        valueFrom:
          configMapKeyRef:
            key: cruise-control-metrics.yaml
            name: nx-kafka-metrics
      resources:
        limits:
          cpu: "1"
          memory: 1Gi
        requests:
          cpu: 100m
          memory: 768Mi
      template:
        cruiseControlContainer:
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            runAsNonRoot: true
            seccompProfile:
              type: RuntimeDefault
        pod:
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                  - matchExpressions:
                      - key: node.kubernetes.io/pool
                        operator: In
                        values:
                          - stateful
          enableServiceLinks: false
          tolerations:
            - effect: NoExecute
              key: node.kubernetes.io/not-ready
              operator: Exists
              tolerationSeconds: 10
            - effect: NoExecute
              key: node.kubernetes.io/unreachable
              operator: Exists
              tolerationSeconds: 10
    entityOperator:
      template:
        pod:
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                  - matchExpressions:
                      - key: node.kubernetes.io/pool
                        operator: In
                        values:
                          - stateful
          enableServiceLinks: false
          tolerations:
            - effect: NoExecute
              key: node.kubernetes.io/not-ready
              operator: Exists
              tolerationSeconds: 10
            - effect: NoExecute
              key: node.kubernetes.io/unreachable
              operator: Exists
              tolerationSeconds: 10
        topicOperatorContainer:
          env:
            - name: STRIMZI_USE_FINALIZERS
              value: "false"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            seccompProfile:
              type: RuntimeDefault
        userOperatorContainer:
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            seccompProfile:
              type: RuntimeDefault
      topicOperator:
        resources:
          limits:
            cpu: 500m
            memory: 512Mi
          requests:
            cpu: 50m
            memory: 384Mi
        startupProbe:
          failureThreshold: 30
      userOperator:
        livenessProbe:
          failureThreshold: 30
        resources:
          limits:
            cpu: 500m
            memory: 512Mi
          requests:
            cpu: 50m
            memory: 384Mi
        secretPrefix: strimzi-user-
    kafka:
      authorization:
        type: simple
      config:
        auto.create.topics.enable: false
        default.replication.factor: 3
        log.retention.bytes: 1073741824
        log.retention.hours: 168
        log.roll.hours: 24
        log.segment.bytes: 1073741824
        message.max.bytes: 34603008
        min.insync.replicas: 2
        num.partitions: 3
        offsets.topic.replication.factor: 3
        socket.request.max.bytes: 104857600
        transaction.state.log.min.isr: 2
        transaction.state.log.replication.factor: 3
      listeners:
        - authentication:
            type: scram-sha-512
          name: client
          networkPolicyPeers:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: nx-backend
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: nx-search
          port: 9092
          tls: false
          type: internal
      metadataVersion: 4.2-IV1
      metricsConfig:
        type: jmxPrometheusExporter
        valueFrom:
          configMapKeyRef:
            key: kafka-metrics.yaml
            name: nx-kafka-metrics
      rack:
        topologyKey: topology.kubernetes.io/zone
        type: topology-label
      template:
        bootstrapService:
          metadata:
            annotations:
              checksum/pools: c1b6c606e82235256976e269f26bdd45c0a8a117174e3be540891cc8154957a3
        podDisruptionBudget:
          maxUnavailable: 1
      version: 4.2.0
    kafkaExporter:
      resources:
        limits:
          cpu: 500m
          memory: 128Mi
        requests:
          cpu: 10m
          memory: 32Mi
      template:
        container:
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            seccompProfile:
              type: RuntimeDefault
        pod:
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                  - matchExpressions:
                      - key: node.kubernetes.io/pool
                        operator: In
                        values:
                          - stateful
          enableServiceLinks: false
          tolerations:
            - effect: NoExecute
              key: node.kubernetes.io/not-ready
              operator: Exists
              tolerationSeconds: 10
            - effect: NoExecute
              key: node.kubernetes.io/unreachable
              operator: Exists
              tolerationSeconds: 10
KafkaNodePool nx-broker/controller (not in staging):
  apiVersion: kafka.strimzi.io/v1
  kind: KafkaNodePool
  metadata:
    annotations:
      strimzi.io/next-node-ids: "[100-199]"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
      strimzi.io/cluster: nx
    name: controller
    namespace: nx-broker
  spec:
    jvmOptions:
      -Xms: 512m
      -Xmx: 512m
    replicas: 3
    resources:
      limits:
        cpu: "1"
        memory: 1Gi
      requests:
        cpu: 100m
        memory: 768Mi
    roles:
      - controller
    storage:
      type: jbod
      volumes:
        - class: csi-sc-vnpaycloud
          deleteClaim: false
          id: 0
          kraftMetadata: shared
          size: 5Gi
          type: persistent-claim
    template:
      initContainer:
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
              - ALL
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
      kafkaContainer:
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
              - ALL
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
      pod:
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                - matchExpressions:
                    - key: node.kubernetes.io/pool
                      operator: In
                      values:
                        - stateful
        enableServiceLinks: false
        topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                strimzi.io/name: nx-kafka
                strimzi.io/pool-name: controller
            maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
          - labelSelector:
              matchLabels:
                strimzi.io/name: nx-kafka
                strimzi.io/pool-name: controller
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
KafkaNodePool nx-broker/kafka (not in staging):
  apiVersion: kafka.strimzi.io/v1
  kind: KafkaNodePool
  metadata:
    annotations:
      strimzi.io/next-node-ids: "[0-99]"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
      strimzi.io/cluster: nx
    name: kafka
    namespace: nx-broker
  spec:
    jvmOptions:
      -Xms: 1024m
      -Xmx: 1024m
    replicas: 3
    resources:
      limits:
        cpu: "1.5"
        memory: 2Gi
      requests:
        cpu: 500m
        memory: 1280Mi
    roles:
      - broker
    storage:
      type: jbod
      volumes:
        - class: csi-sc-vnpaycloud
          deleteClaim: false
          id: 0
          kraftMetadata: shared
          size: 10Gi
          type: persistent-claim
    template:
      initContainer:
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
              - ALL
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
      kafkaContainer:
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
              - ALL
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
      pod:
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                - matchExpressions:
                    - key: node.kubernetes.io/pool
                      operator: In
                      values:
                        - stateful
        enableServiceLinks: false
        topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                strimzi.io/name: nx-kafka
                strimzi.io/pool-name: kafka
            maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
          - labelSelector:
              matchLabels:
                strimzi.io/name: nx-kafka
                strimzi.io/pool-name: kafka
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
KafkaRebalance nx-broker/nx-kafka-rebalance (not in staging):
  apiVersion: kafka.strimzi.io/v1
  kind: KafkaRebalance
  metadata:
    annotations:
      strimzi.io/rebalance-template: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
      strimzi.io/cluster: nx
    name: nx-kafka-rebalance
    namespace: nx-broker
  spec: {}
KafkaTopic nx-broker/nx-debezium-offsets (not in staging):
  apiVersion: kafka.strimzi.io/v1
  kind: KafkaTopic
  metadata:
    annotations:
      pulumi.com/patchForce: "true"
      pulumi.com/waitFor: condition=Ready
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
      strimzi.io/cluster: nx
    name: nx-debezium-offsets
    namespace: nx-broker
  spec:
    config:
      cleanup.policy: compact
      delete.retention.ms: "86400000"
      segment.bytes: "2097152"
    partitions: 5
    replicas: 3
KafkaUser nx-broker/nx.debezium (not in staging):
  apiVersion: kafka.strimzi.io/v1
  kind: KafkaUser
  metadata:
    annotations:
      pulumi.com/waitFor: condition=Ready
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
      strimzi.io/cluster: nx
    name: nx.debezium
    namespace: nx-broker
  spec:
    authentication:
      password:
        valueFrom:
          secretKeyRef:
            key: nx.debezium
            name: nx-kafka-passwords
      type: scram-sha-512
    authorization:
      acls:
        - operations:
            - Create
            - Describe
            - DescribeConfigs
            - Write
          resource:
            name: nx_seller_core.
            patternType: prefix
            type: topic
          type: allow
        - operations:
            - Create
            - Describe
            - DescribeConfigs
            - Write
          resource:
            name: __debezium-heartbeat.nx_seller_core
            patternType: literal
            type: topic
          type: allow
        - operations:
            - Create
            - Describe
            - DescribeConfigs
            - Read
            - Write
          resource:
            name: nx-debezium-configs
            patternType: literal
            type: topic
          type: allow
        - operations:
            - Create
            - Describe
            - DescribeConfigs
            - Read
            - Write
          resource:
            name: nx-debezium-offsets
            patternType: literal
            type: topic
          type: allow
        - operations:
            - Create
            - Describe
            - DescribeConfigs
            - Read
            - Write
          resource:
            name: nx-debezium-status
            patternType: literal
            type: topic
          type: allow
        - operations:
            - Describe
            - Read
          resource:
            name: nx-debezium
            patternType: literal
            type: group
          type: allow
        - operations:
            - Describe
            - Write
          resource:
            name: nx-debezium-nx-debezium-0
            patternType: literal
            type: transactionalId
          type: allow
        - operations:
            - Describe
            - Write
          resource:
            name: connect-cluster-nx-debezium
            patternType: literal
            type: transactionalId
          type: allow
      type: simple
    template:
      secret:
        metadata:
          annotations:
            checksum/password: d3c7be811e4203d10ed2499d1004ce5236bc5d07a1d55c9cbbd50febf32df203
KafkaUser nx-broker/nx.production (not in staging):
  apiVersion: kafka.strimzi.io/v1
  kind: KafkaUser
  metadata:
    annotations:
      pulumi.com/waitFor: condition=Ready
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
      strimzi.io/cluster: nx
    name: nx.production
    namespace: nx-broker
  spec:
    authentication:
      password:
        valueFrom:
          secretKeyRef:
            key: nx.production
            name: nx-kafka-passwords
      type: scram-sha-512
    authorization:
      acls:
        - operations:
            - Create
            - Describe
            - DescribeConfigs
            - Read
            - Write
          resource:
            name: nx.
            patternType: prefix
            type: topic
          type: allow
        - operations:
            - Describe
            - DescribeConfigs
            - Read
          resource:
            name: nx_seller_core.
            patternType: prefix
            type: topic
          type: allow
        - operations:
            - Describe
            - Read
          resource:
            name: nx.
            patternType: prefix
            type: group
          type: allow
        - operations:
            - Describe
            - Write
          resource:
            name: nx.
            patternType: prefix
            type: transactionalId
          type: allow
      type: simple
    template:
      secret:
        metadata:
          annotations:
            checksum/password: ff7b0d65b7240e5696cc2de92eba029993eadab14ad1607d9f3c17d6106912ef
PersistentVolumeClaim nx-broker/data-nx-kafka-0 (in staging only): null
PersistentVolumeClaim nx-broker/data-nx-kafka-1 (in staging only): null
PersistentVolumeClaim nx-broker/data-nx-kafka-2 (in staging only): null
PodDisruptionBudget nx-broker/nx-kafka (in staging only): null
RandomPassword nx-kafka-user-nx.production-password (not in staging):
  keepers:
    version: "1"
  length: 32
  special: false
RandomPassword nx-kafka-user-nx.staging-password (in staging only): null
RandomUuid nx-kafka-cluster-id (in staging only): null
Secret nx-broker/nx-kafka-jaas (in staging only): null
Secret nx-broker/nx-kafka-passwords (not in staging):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka-passwords
    namespace: nx-broker
  stringData:
    secret:
      nx.debezium: generated-nx-kafka-user-nx.debezium-password
      nx.production: generated-nx-kafka-user-nx.production-password
  type: Opaque
Secret nx-broker/nx-kafka-scram-init (in staging only): null
Secret nx-broker/nx-kafka-user-nx.production (not in staging):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka-user-nx.production
    namespace: nx-broker
  stringData:
    secret:
      bootstrap.servers: nx-kafka.nx-broker.svc.cluster.local:9092
      password: generated-nx-kafka-user-nx.production-password
      sasl.jaas.config: org.apache.kafka.common.security.scram.ScramLoginModule required username="nx.production" password="generated-nx-kafka-user-nx.production-password";
      sasl.mechanism: SCRAM-SHA-512
      security.protocol: SASL_PLAINTEXT
      username: nx.production
  type: Opaque
Secret nx-broker/nx-kafka-user-nx.staging (in staging only): null
Secret nx-search/nx-kafka-user-nx.debezium:
  stringData.secret.bootstrap.servers:
    staging: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9092
    other: nx-kafka.nx-broker.svc.cluster.local:9092
Service nx-broker/nx-kafka:
  spec.ports[internal]:
    staging:
      name: internal
      port: 29092
      protocol: TCP
      targetPort: 29092
  spec.selector.app.kubernetes.io/name:
    staging: kafka
  spec.selector.strimzi.io/name:
    other: nx-kafka
  spec.selector.strimzi.io/pool-name:
    other: kafka
Service nx-broker/nx-kafka-headless (in staging only): null
StatefulSet nx-broker/nx-kafka (in staging only): null
