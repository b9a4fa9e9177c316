ConfigMap nx-persistent/nx-postgresql-search-init (not in production-clients):
  apiVersion: v1
  data:
    blockers.sql: components/stores/common/blockers.sql fc7dcf6dff12
    describe.sql: components/stores/search/database/describe.sql 988ebea1fc9d
    functions.sql: components/stores/search/database/functions.sql 911a4d7ad824
    locks.sql: components/stores/common/locks.sql f2e0733c5413
    reading.sql: components/stores/search/database/reading.sql 88548a10d00e
    rights.sql: components/stores/search/database/rights.sql 6ab5f0a59fd8
    search.sql: components/stores/search/database/search.sql 26502b645213
    sql-job.sh: components/stores/common/sql-job.sh 2b9759ad85c0
    unlogged.sql: components/stores/common/unlogged.sql 1588ac12f497
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-search-init
    namespace: nx-persistent
ConfigMap nx-search/nx-search-worker (not in production-clients):
  apiVersion: v1
  data:
    config.json: |
      {
        "collections": [
          {
            "name": "brands",
            "documents": "sale.brands",
            "schema": {
              "fields": [
                {
                  "name": "title",
                  "type": "string"
                }
              ]
            },
            "links": []
          }
        ],
        "comparisonHour": 2,
        "postgresql": {
          "host": "nx-postgresql-primary.nx-persistent.svc.cluster.local",
          "port": 5432,
          "database": "nx_seller_core",
          "logName": "nx-postgresql",
          "connections": 3
        },
        "kafka": {
          "brokers": [
            "nx-kafka.nx-broker.svc.cluster.local:9094"
          ],
          "usesTls": true,
          "mechanism": "SCRAM-SHA-512",
          "topicPrefix": "nx_seller_core"
        },
        "typesense": {
          "nodes": [
            "http://nx-typesense-0.nx-typesense-headless.nx-search.svc.cluster.local:8108",
            "http://nx-typesense-1.nx-typesense-headless.nx-search.svc.cluster.local:8108",
            "http://nx-typesense-2.nx-typesense-headless.nx-search.svc.cluster.local:8108"
          ],
          "memoryLimit": 2147483648
        },
        "metricsPort": 9464
      }
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-search-worker
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-search-worker
    namespace: nx-search
ConfigMap nx-search/nx-search-worker-program (not in production-clients):
  apiVersion: v1
  binaryData:
    worker.js.br: <the bundle>
  data:
    start.mjs: components/stores/search/start.mjs 82fb8d15cb57
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-search-worker
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-search-worker-program
    namespace: nx-search
Deployment nx-search/nx-search-worker (not in production-clients):
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      pulumi.com/waitFor: |-
        jsonpath=the end of the rollout
        {[?@=='Deployment'&&search($.metadata.annotations['pulumi.com/waitFor'],'rollout')&&($.status.observedGeneration==$.metadata.generation&&$.status.replicas==$.spec.replicas&&$.status.updatedReplicas==$.spec.replicas&&$.status.readyReplicas==$.spec.replicas||$.spec.replicas==0||$.metadata.labels['bana.data/given-up']=='true'),'apiVersion']}=Deployment
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-search-worker
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-search-worker
    namespace: nx-search
  spec:
    replicas: 2
    selector:
      matchLabels:
        app.kubernetes.io/name: nx-search-worker
    strategy:
      rollingUpdate:
        maxSurge: 0
        maxUnavailable: 100%
      type: RollingUpdate
    template:
      metadata:
        annotations:
          checksum/api-key: 53c7d92e6d2bc7a198ddd6db2d29cc1c4d046a7d9e87551e3ed10cdbb8baed85
          checksum/files: 859acfcdbdf0c8025318583986d5eadd861971f5e20f372b10f84a54cb3bb865
          checksum/kafka-user: 8f46b9135433df520a1a54be52926353352a444d33c7b8ebc03b51c538a9df45
          checksum/search-user: d4cc7afc6439d728f866fa534342bc51e21cb8510e0b0eb61d5aef7b9b9cae19
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-search-worker
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - node
              - /program/start.mjs
              - work
            env:
              - name: CONFIG
                value: /config/config.json
              - name: CREDENTIALS
                value: /credentials
              - name: KEYS
                value: /sockets/keys
              - name: NODE_OPTIONS
                value: --max-semi-space-size=4
              - name: NODE_EXTRA_CA_CERTS
                value: /tls/ca.crt
              - name: PGSSLMODE
                value: verify-full
            image: node:26-alpine
            livenessProbe:
              failureThreshold: 6
              httpGet:
                path: /metrics
                port: metrics
              periodSeconds: 10
              timeoutSeconds: 10
            name: worker
            ports:
              - containerPort: 9464
                name: metrics
                protocol: TCP
            readinessProbe:
              httpGet:
                path: /metrics
                port: metrics
              periodSeconds: 10
              timeoutSeconds: 10
            resources:
              limits:
                cpu: "1"
                memory: 512Mi
              requests:
                cpu: 50m
                memory: 128Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            startupProbe:
              failureThreshold: 120
              httpGet:
                path: /metrics
                port: metrics
              periodSeconds: 1
              timeoutSeconds: 10
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /program
                name: program
                readOnly: true
              - mountPath: /config
                name: config
                readOnly: true
              - mountPath: /sockets
                name: sockets
              - mountPath: /credentials/postgresql
                name: postgresql
                readOnly: true
              - mountPath: /credentials/kafka
                name: kafka
                readOnly: true
              - mountPath: /tls
                name: tls
                readOnly: true
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        initContainers:
          - command:
              - node
              - /program/start.mjs
              - keys
            env:
              - name: CONFIG
                value: /config/config.json
              - name: CREDENTIALS
                value: /credentials
              - name: KEYS
                value: /sockets/keys
              - name: NODE_OPTIONS
                value: --max-semi-space-size=4
              - name: NODE_EXTRA_CA_CERTS
                value: /tls/ca.crt
              - name: PGSSLMODE
                value: verify-full
            image: node:26-alpine
            livenessProbe:
              exec:
                command:
                  - test
                  - -S
                  - /sockets/keys
              periodSeconds: 60
              timeoutSeconds: 10
            name: keys
            readinessProbe:
              exec:
                command:
                  - test
                  - -S
                  - /sockets/keys
              periodSeconds: 60
              timeoutSeconds: 10
            resources:
              limits:
                cpu: 500m
                memory: 128Mi
              requests:
                cpu: 10m
                memory: 64Mi
            restartPolicy: Always
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            startupProbe:
              exec:
                command:
                  - test
                  - -S
                  - /sockets/keys
              failureThreshold: 120
              periodSeconds: 1
              timeoutSeconds: 10
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /program
                name: program
                readOnly: true
              - mountPath: /config
                name: config
                readOnly: true
              - mountPath: /sockets
                name: sockets
              - mountPath: /credentials/typesense
                name: typesense
                readOnly: true
              - mountPath: /tls
                name: tls
                readOnly: true
        nodeSelector:
          node.kubernetes.io/pool: default
        securityContext:
          fsGroup: 1000
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 1000
          runAsNonRoot: true
          runAsUser: 1000
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 5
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
                app.kubernetes.io/name: nx-search-worker
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
        volumes:
          - configMap:
              name: nx-search-worker-program
            name: program
          - configMap:
              name: nx-search-worker
            name: config
          - name: postgresql
            secret:
              defaultMode: 288
              secretName: nx-search-worker-postgresql-secret
          - name: kafka
            secret:
              defaultMode: 288
              secretName: nx-kafka-user-nx.search-worker
          - name: typesense
            secret:
              defaultMode: 288
              items:
                - key: TYPESENSE_API_KEY
                  path: key
              secretName: nx-typesense-secret
          - emptyDir:
              medium: Memory
              sizeLimit: 1Mi
            name: sockets
          - configMap:
              name: nx-tls-ca
            name: tls
Job nx-persistent/nx-postgresql-search-init (not in production-clients):
  apiVersion: batch/v1
  kind: Job
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-search-init
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-search-init
    namespace: nx-persistent
  spec:
    activeDeadlineSeconds: 900
    backoffLimit: 3
    template:
      metadata:
        annotations:
          checksum/files: db29127324a8c6fa2c57671192a5130f511fa09571dccf553e6fdb009e1d2928
          checksum/primary-server: nx-postgresql
          checksum/search-user: d4cc7afc6439d728f866fa534342bc51e21cb8510e0b0eb61d5aef7b9b9cae19
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-postgresql-search-init
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - sh
              - /scripts/sql-job.sh
              - --file=search.sql
            env:
              - name: PGHOST
                value: nx-postgresql-primary.nx-persistent.svc.cluster.local
              - name: PGPORT
                value: "5432"
              - name: PGDATABASE
                value: nx_seller_core
              - name: CREDENTIALS
                value: /credentials
              - name: READABLE
                value: '{"sale.brands":null}'
              - name: CONNECTIONS
                value: "7"
            image: postgres:17-alpine
            name: search-init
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
              - mountPath: /credentials/search
                name: search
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
              name: nx-postgresql-search-init
            name: scripts
          - name: superuser
            secret:
              defaultMode: 288
              secretName: nx-postgresql-superuser-secret
          - name: search
            secret:
              defaultMode: 288
              secretName: nx-postgresql-search-secret
PodDisruptionBudget nx-search/nx-search-worker (not in production-clients):
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-search-worker
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-search-worker
    namespace: nx-search
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: nx-search-worker
    unhealthyPodEvictionPolicy: AlwaysAllow
RandomPassword nx-postgresql-search-secret-password (not in production-clients):
  keepers:
    version: "1"
  length: 32
  special: false
Secret nx-persistent/nx-postgresql-search-secret (not in production-clients):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-search-secret
    namespace: nx-persistent
  stringData:
    secret:
      dbname: nx_seller_core
      host: nx-postgresql-primary.nx-persistent.svc.cluster.local
      jdbc-uri: jdbc:postgresql://nx-postgresql-primary.nx-persistent.svc.cluster.local:5432/nx_seller_core?user=search_user&password=generated-nx-postgresql-search-secret-password
      password: generated-nx-postgresql-search-secret-password
      pgpass: |
        nx-postgresql-primary.nx-persistent.svc.cluster.local:5432:nx_seller_core:search_user:generated-nx-postgresql-search-secret-password
      port: "5432"
      uri: postgresql://search_user:generated-nx-postgresql-search-secret-password@nx-postgresql-primary.nx-persistent.svc.cluster.local:5432/nx_seller_core
      username: search_user
  type: Opaque
Secret nx-search/nx-search-worker-postgresql-secret (not in production-clients):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-search-worker
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-search-worker-postgresql-secret
    namespace: nx-search
  stringData:
    secret:
      password: generated-nx-postgresql-search-secret-password
      username: search_user
  type: Opaque
