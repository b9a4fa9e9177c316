ConfigMap nx-broker/nx-kafka (not in production):
  apiVersion: v1
  data:
    check.sh: components/stores/kafka/statefulset/check.sh 545ffcb9e39a
    cluster-id: AAAAAAAAQACAAAAAAAAAAA
    hanging.awk: components/stores/kafka/statefulset/hanging.awk 10f11ae59e67
    init.sh: components/stores/kafka/statefulset/init.sh b4e90cfb5536
    log4j2.yaml: components/stores/kafka/statefulset/log4j2.yaml 2e43c874fa2f
    logins: |
      required nx.local-production
      required nx.debezium
    logins.awk: components/stores/kafka/statefulset/logins.awk 66000e0bdcaf
    protocol.awk: components/stores/kafka/statefulset/protocol.awk 43ab83afd912
    quorum.sh: components/stores/kafka/statefulset/quorum.sh 766b8199cc18
    replication.sh: components/stores/kafka/statefulset/replication.sh 482280cb47ef
    request.sh: components/stores/kafka/statefulset/request.sh fe8aaf194a6e
    server.properties: |
      # Common to all brokers; init.sh adds the properties of each broker.

      # Fixed voters, by name. Controllers that only some nodes know could form separate clusters.
      controller.quorum.voters=0@nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9093,1@nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9093,2@nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9093
      controller.listener.names=CONTROLLER
      inter.broker.listener.name=INTERNAL
      listener.security.protocol.map=INTERNAL:PLAINTEXT,CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
      sasl.enabled.mechanisms=SCRAM-SHA-512

      log.dirs=/var/lib/kafka/data

      # Replication. min.insync.replicas must be equal on all controllers: the active controller's value applies to the
      # cluster.
      offsets.topic.replication.factor=3
      transaction.state.log.replication.factor=3
      transaction.state.log.min.isr=2
      default.replication.factor=3
      min.insync.replicas=2
      num.partitions=3

      # How long a replica waits for new records, and how often the controllers record that nothing has changed. By default each of
      # them does so twice a second, which keeps an idle cluster busy. New records are replicated at once.
      replica.fetch.wait.max.ms=2000
      metadata.max.idle.interval.ms=5000

      # The defaults, 3 threads per listener and 8 for requests, are for servers with many processors and disks. Idle threads wake up
      # several times a second.
      num.network.threads=1
      num.io.threads=4

      # Retention, per partition
      log.retention.hours=168
      log.retention.bytes=1073741824
      log.segment.bytes=1073741824
      log.roll.hours=24

      # Largest message of topics without a max.message.bytes of their own. replica.fetch.max.bytes and the consumers' fetch
      # limits stay: since Kafka 0.10.1 they still get a message that is larger, alone.
      message.max.bytes=34603008
      socket.request.max.bytes=104857600

      # Topics are declared, or created explicitly
      auto.create.topics.enable=false
    stop.sh: components/stores/kafka/statefulset/stop.sh 9bdeda93e174
    tool.sh: components/stores/kafka/statefulset/tool.sh 2fd6a6ecb52f
    unread-hours: |
      24
    unread.awk: components/stores/kafka/statefulset/unread.awk 31ae86cb0473
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: kafka
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka
    namespace: nx-broker
ConfigMap nx-broker/nx-kafka-jobs (not in production):
  apiVersion: v1
  binaryData:
    jobs.js.br: <the bundle>
  data:
    start.mjs: components/stores/kafka/statefulset/start.mjs 22e728fa1cfb
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka-jobs
    namespace: nx-broker
ConfigMap nx-broker/nx-kafka-metrics (in production only): null
Job nx-broker/nx-kafka-scram-init (not in production):
  apiVersion: batch/v1
  kind: Job
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: kafka-init
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka-scram-init
    namespace: nx-broker
  spec:
    activeDeadlineSeconds: 900
    backoffLimit: 3
    template:
      metadata:
        annotations:
          checksum/program: 95324f3b6989fc1b868bd4ba767e81e2f936249c7bd0a32f8f9c0f5f0f136de3
          checksum/user-nx.debezium: d3c7be811e4203d10ed2499d1004ce5236bc5d07a1d55c9cbbd50febf32df203
          checksum/user-nx.local-production: 6d3a1ebe30fcba0edc447aedb613ff13150378ff732f82dd2ad63a3a6103adcb
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-init
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - node
              - /program/start.mjs
              - users
            env:
              - name: CREDENTIALS
                value: /credentials
              - name: BOOTSTRAP
                value: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:29092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:29092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:29092
              - name: SCRIPTS
                value: /scripts
            image: local.bana/npm-node:26
            name: users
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
              - mountPath: /program
                name: program
                readOnly: true
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /credentials
                name: credentials
                readOnly: true
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        restartPolicy: Never
        securityContext:
          fsGroup: 1000
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 1000
          runAsNonRoot: true
          runAsUser: 1000
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 5
        volumes:
          - configMap:
              name: nx-kafka-jobs
            name: program
          - configMap:
              name: nx-kafka
            name: scripts
          - name: credentials
            secret:
              defaultMode: 288
              secretName: nx-kafka-scram-init
Kafka nx-broker/nx (in production only): null
KafkaNodePool nx-broker/controller (in production only): null
KafkaNodePool nx-broker/kafka (in production only): null
KafkaRebalance nx-broker/nx-kafka-rebalance (in production only): null
KafkaTopic nx-broker/nx-debezium-offsets (in production only): null
KafkaUser nx-broker/nx.debezium (in production only): null
KafkaUser nx-broker/nx.production (in production only): null
PersistentVolumeClaim nx-broker/data-nx-kafka-0 (not in production):
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pulumi.com/patchForce: "true"
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: data-nx-kafka-0
    namespace: nx-broker
  spec:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 2Gi
    storageClassName: csi-sc-vnpaycloud
PersistentVolumeClaim nx-broker/data-nx-kafka-1 (not in production):
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pulumi.com/patchForce: "true"
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: data-nx-kafka-1
    namespace: nx-broker
  spec:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 2Gi
    storageClassName: csi-sc-vnpaycloud
PersistentVolumeClaim nx-broker/data-nx-kafka-2 (not in production):
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pulumi.com/patchForce: "true"
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: data-nx-kafka-2
    namespace: nx-broker
  spec:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 2Gi
    storageClassName: csi-sc-vnpaycloud
PodDisruptionBudget nx-broker/nx-kafka (not in production):
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: kafka
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka
    namespace: nx-broker
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: kafka
RandomPassword nx-kafka-user-nx.local-production-password (not in production):
  keepers:
    version: "1"
  length: 32
  special: false
RandomPassword nx-kafka-user-nx.production-password (in production only): null
RandomUuid nx-kafka-cluster-id (not in production): {}
Secret nx-broker/nx-kafka-jaas (not in production):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: kafka
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka-jaas
    namespace: nx-broker
  stringData:
    secret:
      kafka_server_jaas.conf: components/stores/kafka/statefulset/kafka_server_jaas.conf c0618315ad4a
  type: Opaque
Secret nx-broker/nx-kafka-passwords (in production only): null
Secret nx-broker/nx-kafka-scram-init (not in production):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka-scram-init
    namespace: nx-broker
  stringData:
    secret:
      nx.debezium: generated-nx-kafka-user-nx.debezium-password
      nx.local-production: generated-nx-kafka-user-nx.local-production-password
  type: Opaque
Secret nx-broker/nx-kafka-user-nx.local-production (not in production):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka-user-nx.local-production
    namespace: nx-broker
  stringData:
    secret:
      bootstrap.servers: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9092
      password: generated-nx-kafka-user-nx.local-production-password
      sasl.jaas.config: org.apache.kafka.common.security.scram.ScramLoginModule required username="nx.local-production" password="generated-nx-kafka-user-nx.local-production-password";
      sasl.mechanism: SCRAM-SHA-512
      security.protocol: SASL_PLAINTEXT
      username: nx.local-production
  type: Opaque
Secret nx-broker/nx-kafka-user-nx.production (in production only): null
Secret nx-search/nx-kafka-user-nx.debezium:
  stringData.secret.bootstrap.servers:
    production: nx-kafka.nx-broker.svc.cluster.local:9092
    other: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9092
Service nx-broker/nx-kafka:
  spec.ports[internal]:
    other:
      name: internal
      port: 29092
      protocol: TCP
      targetPort: 29092
  spec.selector.strimzi.io/name:
    production: nx-kafka
  spec.selector.strimzi.io/pool-name:
    production: kafka
  spec.selector.app.kubernetes.io/name:
    other: kafka
Service nx-broker/nx-kafka-headless (not in production):
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: kafka
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka-headless
    namespace: nx-broker
  spec:
    clusterIP: None
    ports:
      - name: internal
        port: 29092
        protocol: TCP
        targetPort: 29092
      - name: client
        port: 9092
        protocol: TCP
        targetPort: 9092
      - name: controller
        port: 9093
        protocol: TCP
        targetPort: 9093
    publishNotReadyAddresses: true
    selector:
      app.kubernetes.io/name: kafka
StatefulSet nx-broker/nx-kafka (not in production):
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations:
      pulumi.com/waitFor: |-
        jsonpath=the end of the rollout
        {[?@=='StatefulSet'&&search($.metadata.annotations['pulumi.com/waitFor'],'rollout')&&($.status.observedGeneration==$.metadata.generation&&$.status.replicas==$.spec.replicas&&$.status.updatedReplicas==$.spec.replicas&&$.status.readyReplicas==$.spec.replicas||$.spec.replicas==0||$.metadata.labels['bana.data/given-up']=='true'),'apiVersion']}=StatefulSet
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: kafka
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka
    namespace: nx-broker
  spec:
    minReadySeconds: 10
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels:
        app.kubernetes.io/name: kafka
    serviceName: nx-kafka-headless
    template:
      metadata:
        annotations:
          checksum/files: 0d660e657050f5cb0ab831f4de450ee8d7c3bbabad1f44494d22f38ea2ee15f0
          checksum/jaas: c0618315ad4a3cc9f72845fbd86c4beaf27b115fd8a54fd6d73757728e0b4fb0
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - /opt/kafka/bin/kafka-server-start.sh
              - /config/server.properties
            env:
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: SCRIPTS
                value: /scripts
              - name: INTERNAL_PORT
                value: "29092"
              - name: KAFKA_OPTS
                value: -Djava.security.auth.login.config=/etc/kafka-jaas/kafka_server_jaas.conf -Dsun.net.inetaddr.ttl=5
              - name: KAFKA_HEAP_OPTS
                value: -Xmx384m -Xms384m
              - name: KAFKA_LOG4J_OPTS
                value: -Dlog4j2.configurationFile=/scripts/log4j2.yaml
              - name: EXTRA_ARGS
                value: -name kafkaServer
              - name: MIN_IN_SYNC
                value: "2"
              - name: SYNC_TIMEOUT
                value: "90"
              - name: HANDOVER_TIMEOUT
                value: "20"
              - name: SERVICE
                value: nx-kafka.nx-broker.svc.cluster.local
              - name: OTHER_SERVICE
                value: kubernetes.default.svc.cluster.local
            image: local.bana/maven-kafka:4.1.1
            lifecycle:
              preStop:
                exec:
                  command:
                    - sh
                    - /scripts/stop.sh
            livenessProbe:
              failureThreshold: 12
              periodSeconds: 10
              tcpSocket:
                port: client
              timeoutSeconds: 5
            name: kafka
            ports:
              - containerPort: 29092
                name: internal
                protocol: TCP
              - containerPort: 9092
                name: client
                protocol: TCP
              - containerPort: 9093
                name: controller
                protocol: TCP
            readinessProbe:
              exec:
                command:
                  - bash
                  - /scripts/replication.sh
                  - caught-up
              failureThreshold: 3
              periodSeconds: 10
              timeoutSeconds: 10
            resources:
              limits:
                cpu: "2"
                memory: 1Gi
              requests:
                cpu: 100m
                memory: 512Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            startupProbe:
              failureThreshold: 1800
              periodSeconds: 2
              tcpSocket:
                port: client
              timeoutSeconds: 3
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /var/lib/kafka/data
                name: data
              - mountPath: /config
                name: config
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /opt/kafka/logs
                name: logs
              - mountPath: /tmp
                name: tmp
              - mountPath: /etc/kafka-jaas
                name: jaas
                readOnly: true
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        initContainers:
          - command:
              - sh
              - /scripts/init.sh
            env:
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: SCRIPTS
                value: /scripts
              - name: INTERNAL_PORT
                value: "29092"
              - name: KAFKA_JVM_PERFORMANCE_OPTS
                value: -XX:+UseSerialGC -XX:TieredStopAtLevel=1
              - name: BROKER_LISTENERS
                value: INTERNAL:29092 CLIENT:9092
              - name: CONTROLLER_LISTENERS
                value: CONTROLLER:9093
              - name: CONTROLLERS
                value: "3"
              - name: DOMAIN
                value: nx-kafka-headless.nx-broker.svc.cluster.local
              - name: DATA
                value: /var/lib/kafka/data
              - name: PROPERTIES
                value: /config/server.properties
              - name: KAFKA_HOME
                value: /opt/kafka
            image: local.bana/maven-kafka:4.1.1
            name: kafka-init-config
            resources:
              limits:
                cpu: "2"
                memory: 1Gi
              requests:
                cpu: 100m
                memory: 512Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /var/lib/kafka/data
                name: data
              - mountPath: /config
                name: config
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /opt/kafka/logs
                name: logs
              - mountPath: /tmp
                name: tmp
        securityContext:
          fsGroup: 1000
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 1000
          runAsNonRoot: true
          runAsUser: 1000
          seccompProfile:
            type: RuntimeDefault
        shareProcessNamespace: true
        terminationGracePeriodSeconds: 180
        topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: kafka
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
        volumes:
          - emptyDir:
              sizeLimit: 8Mi
            name: config
          - configMap:
              name: nx-kafka
            name: scripts
          - name: jaas
            secret:
              defaultMode: 288
              secretName: nx-kafka-jaas
          - emptyDir:
              sizeLimit: 16Mi
            name: logs
          - emptyDir:
              sizeLimit: 64Mi
            name: tmp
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
              storage: 2Gi
          storageClassName: csi-sc-vnpaycloud
