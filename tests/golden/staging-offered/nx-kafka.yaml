ConfigMap nx-broker/nx-kafka:
  data.logins:
    staging: |
      required nx.staging
      required nx.debezium
    other: |
      required nx.staging
      required nx.debezium
      optional nx.search-worker
      optional reports
  data.server.properties:
    staging: |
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
    other: |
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
      allow.everyone.if.no.acl.found=true
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      super.users=User:ANONYMOUS
  data.client-acls:
    other: |
      reports	PREFIXED	TOPIC	nx_seller_core.sale.	DESCRIBE
      reports	PREFIXED	TOPIC	nx_seller_core.sale.	DESCRIBE_CONFIGS
      reports	PREFIXED	TOPIC	nx_seller_core.sale.	READ
      reports	PREFIXED	TOPIC	reports.	CREATE
      reports	PREFIXED	TOPIC	reports.	DESCRIBE
      reports	PREFIXED	TOPIC	reports.	DESCRIBE_CONFIGS
      reports	PREFIXED	TOPIC	reports.	WRITE
      reports	PREFIXED	GROUP	reports.	DESCRIBE
      reports	PREFIXED	GROUP	reports.	READ
      reports	PREFIXED	TRANSACTIONAL_ID	reports.	DESCRIBE
      reports	PREFIXED	TRANSACTIONAL_ID	reports.	WRITE
  data.tools.properties:
    other: |
      security.protocol=SSL
      ssl.truststore.location=/tls/ca.crt
      ssl.truststore.type=PEM
  data.unrestricted-users:
    other: |
      nx.staging
      nx.debezium
      nx.search-worker
Deployment nx-broker/nx-kafka-exporter (not in staging):
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      pulumi.com/waitFor: |-
        jsonpath=the end of the rollout
        {[?@=='Deployment'&&search($.metadata.annotations['pulumi.com/waitFor'],'rollout')&&($.status.observedGeneration==$.metadata.generation&&$.status.replicas==$.spec.replicas&&$.status.updatedReplicas==$.spec.replicas&&$.status.readyReplicas==$.spec.replicas||$.spec.replicas==0||$.metadata.labels['bana.data/given-up']=='true'),'apiVersion']}=Deployment
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-kafka-exporter
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka-exporter
    namespace: nx-broker
  spec:
    replicas: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: nx-kafka-exporter
    template:
      metadata:
        annotations: {}
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-kafka-exporter
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - args:
              - --kafka.server=nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:29092
              - --kafka.server=nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:29092
              - --kafka.server=nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:29092
              - --kafka.version=3.3.1
            image: danielqsj/kafka-exporter:v1.9.0
            livenessProbe:
              failureThreshold: 6
              tcpSocket:
                port: metrics
            name: exporter
            ports:
              - containerPort: 9308
                name: metrics
                protocol: TCP
            readinessProbe:
              tcpSocket:
                port: metrics
            resources:
              limits:
                cpu: 500m
                memory: 128Mi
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
              failureThreshold: 120
              periodSeconds: 1
              tcpSocket:
                port: metrics
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts: []
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        nodeSelector:
          node.kubernetes.io/pool: default
        securityContext:
          fsGroup: 65534
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 65534
          runAsNonRoot: true
          runAsUser: 65534
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 5
        topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: nx-kafka-exporter
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
        volumes: []
Job nx-broker/nx-kafka-acls (not in staging):
  apiVersion: batch/v1
  kind: Job
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: kafka-init
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka-acls
    namespace: nx-broker
  spec:
    activeDeadlineSeconds: 900
    backoffLimit: 3
    template:
      metadata:
        annotations:
          checksum/files: 4ad9fa6e7b76c7bf598b94981d9f0bea40bded6ca0e883c3a8d8a62fad8bba9f
          checksum/program: 95324f3b6989fc1b868bd4ba767e81e2f936249c7bd0a32f8f9c0f5f0f136de3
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
              - acls
            env:
              - name: BOOTSTRAP
                value: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:29092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:29092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:29092
              - name: SCRIPTS
                value: /scripts
            image: node:26-alpine
            name: acls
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
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        nodeSelector:
          node.kubernetes.io/pool: default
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
Job nx-broker/nx-kafka-scram-init:
  spec.template.metadata.annotations.checksum/user-nx.search-worker:
    other: 8f46b9135433df520a1a54be52926353352a444d33c7b8ebc03b51c538a9df45
  spec.template.metadata.annotations.checksum/user-reports:
    other: 7f995dfb4e5a1b068b50092847aa75619a86cb99e3edc19e18d769d345ed5772
RandomPassword nx-kafka-user-nx.search-worker-password (not in staging):
  keepers:
    version: "1"
  length: 32
  special: false
RandomPassword nx-kafka-user-reports-password (not in staging):
  keepers:
    version: "1"
  length: 32
  special: false
Secret nx-broker/nx-kafka-scram-init:
  stringData.secret.nx.search-worker:
    other: generated-nx-kafka-user-nx.search-worker-password
  stringData.secret.reports:
    other: generated-nx-kafka-user-reports-password
Secret nx-broker/nx-kafka-user-reports (not in staging):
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
      bootstrap.servers: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9092
      password: generated-nx-kafka-user-reports-password
      sasl.jaas.config: org.apache.kafka.common.security.scram.ScramLoginModule required username="reports" password="generated-nx-kafka-user-reports-password";
      sasl.mechanism: SCRAM-SHA-512
      security.protocol: SASL_PLAINTEXT
      username: reports
  type: Opaque
Secret nx-search/nx-kafka-user-nx.search-worker (not in staging):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-kafka-user-nx.search-worker
    namespace: nx-search
  stringData:
    secret:
      bootstrap.servers: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9092
      password: generated-nx-kafka-user-nx.search-worker-password
      sasl.jaas.config: org.apache.kafka.common.security.scram.ScramLoginModule required username="nx.search-worker" password="generated-nx-kafka-user-nx.search-worker-password";
      sasl.mechanism: SCRAM-SHA-512
      security.protocol: SASL_PLAINTEXT
      username: nx.search-worker
  type: Opaque
Service nx-broker/nx-kafka:
  spec.ports[internal-tls]:
    other:
      name: internal-tls
      port: 29094
      protocol: TCP
      targetPort: 29094
  spec.ports[client-tls]:
    other:
      name: client-tls
      port: 9094
      protocol: TCP
      targetPort: 9094
Service nx-broker/nx-kafka-headless:
  spec.ports[internal-tls]:
    other:
      name: internal-tls
      port: 29094
      protocol: TCP
      targetPort: 29094
  spec.ports[client-tls]:
    other:
      name: client-tls
      port: 9094
      protocol: TCP
      targetPort: 9094
  spec.ports[controller-tls]:
    other:
      name: controller-tls
      port: 9095
      protocol: TCP
      targetPort: 9095
StatefulSet nx-broker/nx-kafka:
  spec.template.metadata.annotations.checksum/files:
    staging: 0d660e657050f5cb0ab831f4de450ee8d7c3bbabad1f44494d22f38ea2ee15f0
    other: 5fb11a97558cfc127006be1acbf25e7f2da1e987367287bdd3fb27174c33eea8
  spec.template.metadata.annotations.bana.data/tls-mode:
    other: offered
  spec.template.metadata.annotations.checksum/tls:
    other: <of the certificates>
  spec.template.spec.containers[kafka].ports[internal-tls]:
    other:
      containerPort: 29094
      name: internal-tls
      protocol: TCP
  spec.template.spec.containers[kafka].ports[client-tls]:
    other:
      containerPort: 9094
      name: client-tls
      protocol: TCP
  spec.template.spec.containers[kafka].ports[controller-tls]:
    other:
      containerPort: 9095
      name: controller-tls
      protocol: TCP
  spec.template.spec.containers[kafka].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.initContainers[kafka-init-config].env[BROKER_LISTENERS].value:
    staging: INTERNAL:29092 CLIENT:9092
    other: INTERNAL:29092 INTERNAL_TLS:29094 CLIENT:9092 CLIENT_TLS:9094
  spec.template.spec.initContainers[kafka-init-config].env[CONTROLLER_LISTENERS].value:
    staging: CONTROLLER:9093
    other: CONTROLLER:9093 CONTROLLER_TLS:9095
  spec.template.spec.initContainers[kafka-init-config].env[TLS_PROPERTIES]:
    other:
      name: TLS_PROPERTIES
      value: |
        controller.listener.names=CONTROLLER,CONTROLLER_TLS
        controller.quorum.voters=0@nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9093,1@nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9093,2@nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9093
        inter.broker.listener.name=INTERNAL
        listener.security.protocol.map=INTERNAL:PLAINTEXT,CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT,INTERNAL_TLS:SSL,CLIENT_TLS:SASL_SSL,CONTROLLER_TLS:SSL
        ssl.keystore.location=/tls/tls-combined.pem
        ssl.keystore.type=PEM
        ssl.truststore.location=/tls/ca.crt
        ssl.truststore.type=PEM
  spec.template.spec.initContainers[kafka-init-config].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[tls]:
    other:
      name: tls
      secret:
        defaultMode: 288
        secretName: nx-kafka-tls
