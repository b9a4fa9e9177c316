ConfigMap nx-broker/nx-redis:
  apiVersion: v1
  data:
    alive.sh: components/stores/redis/node/alive.sh 41ee93519f03
    check.awk: components/stores/redis/admin/check.awk 7a8b2455aa43
    check.sh: components/stores/redis/admin/check.sh 89cd574efc1a
    cli.sh: components/stores/redis/admin/cli.sh 721cccbe542f
    cluster-init.sh: components/stores/redis/job/cluster-init.sh 4efb1e56d254
    cluster.sh: components/stores/redis/plan/cluster.sh 11e6d306b7f5
    common.sh: components/stores/redis/common.sh 5c903f620015
    configure.sh: components/stores/redis/admin/configure.sh b00bebadd94a
    connections.sh: components/stores/redis/admin/connections.sh a9ba90b417ba
    disconnect.sh: components/stores/redis/admin/disconnect.sh 33cd74d901bb
    evictable.lua: components/stores/redis/admin/evictable.lua 74058cc97ef7
    hosts: |
      nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local
    logins.sh: components/stores/redis/logins/logins.sh 0629a4a0cd71
    masters: |
      3
    memory-percent: |
      85
    min-replicas-to-write: |
      0
    node.sh: components/stores/redis/node/node.sh d11ef5af41f3
    placement.awk: components/stores/redis/plan/placement.awk a9e6fc8a1e7f
    plan-cluster.awk: components/stores/redis/plan/plan-cluster.awk 4b34c0ecba15
    ready.sh: components/stores/redis/node/ready.sh 485cc553aba4
    rejoin.sh: components/stores/redis/node/rejoin.sh 1dcb37329db5
    replicas-per-master: |
      0
    spread.sh: components/stores/redis/node/spread.sh 2b864e9ef928
    start.sh: components/stores/redis/node/start.sh 09856ea6ecb6
    stop.sh: components/stores/redis/node/stop.sh 64b472eb9a25
    take-over.sh: components/stores/redis/admin/take-over.sh 3fc4c30dc75c
    tend.awk: components/stores/redis/node/tend.awk ac6dcce0b818
    tend.sh: components/stores/redis/node/tend.sh ee5bb7de915b
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: redis
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis
    namespace: nx-broker
Job nx-broker/nx-redis-cluster-init:
  apiVersion: batch/v1
  kind: Job
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-redis-cluster-init
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis-cluster-init
    namespace: nx-broker
  spec:
    activeDeadlineSeconds: 900
    backoffLimit: 3
    template:
      metadata:
        annotations:
          checksum/files: bc7fca3737dd0c68703e2d3ae3bb16e1e33367fbb0c619a67f4bda10701928c5
          checksum/password: cf7bbce50b2a00d9113022c623202627e3eb5133df590111e329dbbf0832f616
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-redis-cluster-init
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - sh
              - /scripts/cluster-init.sh
            env:
              - name: PORT
                value: "6379"
              - name: CREDENTIALS
                value: /credentials
            image: redis:7-alpine
            name: cluster-init
            resources:
              limits:
                cpu: 500m
                memory: 128Mi
              requests:
                cpu: 50m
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
              - mountPath: /credentials
                name: credentials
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
          fsGroup: 999
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 999
          runAsNonRoot: true
          runAsUser: 999
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 30
        volumes:
          - configMap:
              name: nx-redis
            name: scripts
          - name: credentials
            secret:
              defaultMode: 288
              secretName: nx-redis-secret
PersistentVolumeClaim nx-broker/data-nx-redis-0:
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pulumi.com/patchForce: "true"
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: data-nx-redis-0
    namespace: nx-broker
  spec:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 5Gi
    storageClassName: csi-sc-vnpaycloud
PersistentVolumeClaim nx-broker/data-nx-redis-1:
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pulumi.com/patchForce: "true"
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: data-nx-redis-1
    namespace: nx-broker
  spec:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 5Gi
    storageClassName: csi-sc-vnpaycloud
PersistentVolumeClaim nx-broker/data-nx-redis-2:
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pulumi.com/patchForce: "true"
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: data-nx-redis-2
    namespace: nx-broker
  spec:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 5Gi
    storageClassName: csi-sc-vnpaycloud
PodDisruptionBudget nx-broker/nx-redis:
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: redis
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis
    namespace: nx-broker
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: redis
RandomPassword nx-redis-password:
  keepers:
    version: "1"
  length: 32
  special: false
Secret nx-broker/nx-redis-secret:
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: redis
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis-secret
    namespace: nx-broker
  stringData:
    secret:
      REDIS_PASSWORD: generated-nx-redis-password
      host: nx-redis.nx-broker.svc.cluster.local
      password: generated-nx-redis-password
      port: "6379"
      uri: redis://default:generated-nx-redis-password@nx-redis.nx-broker.svc.cluster.local:6379
      username: default
  type: Opaque
Service nx-broker/nx-redis:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: redis
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis
    namespace: nx-broker
  spec:
    ports:
      - name: redis
        port: 6379
        protocol: TCP
        targetPort: 6379
      - name: cluster-bus
        port: 16379
        protocol: TCP
        targetPort: 16379
    selector:
      app.kubernetes.io/name: redis
    type: ClusterIP
Service nx-broker/nx-redis-headless:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: redis
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis-headless
    namespace: nx-broker
  spec:
    clusterIP: None
    ports:
      - name: redis
        port: 6379
        protocol: TCP
        targetPort: 6379
      - name: cluster-bus
        port: 16379
        protocol: TCP
        targetPort: 16379
    publishNotReadyAddresses: true
    selector:
      app.kubernetes.io/name: redis
StatefulSet nx-broker/nx-redis:
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations:
      pulumi.com/waitFor: |-
        jsonpath=the end of the rollout
        {[?@=='StatefulSet'&&search($.metadata.annotations['pulumi.com/waitFor'],'rollout')&&($.status.observedGeneration==$.metadata.generation&&$.status.replicas==$.spec.replicas&&$.status.updatedReplicas==$.spec.replicas&&$.status.readyReplicas==$.spec.replicas||$.spec.replicas==0||$.metadata.labels['bana.data/given-up']=='true'),'apiVersion']}=StatefulSet
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: redis
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis
    namespace: nx-broker
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: Parallel
    replicas: 3
    selector:
      matchLabels:
        app.kubernetes.io/name: redis
    serviceName: nx-redis-headless
    template:
      metadata:
        annotations:
          checksum/files: d07d67515db97be36f84814f20188102b0d41e2122f2d3368b85fda292fdfe44
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: redis
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - args:
              - --cluster-enabled
              - yes
              - --cluster-config-file
              - /data/nodes.conf
              - --cluster-node-timeout
              - "5000"
              - --appendonly
              - yes
              - --appendfsync
              - everysec
              - --maxmemory
              - 256mb
              - --maxmemory-policy
              - noeviction
              - --dir
              - /data
              - --port
              - "6379"
              - --save
              - ""
              - --cluster-require-full-coverage
              - no
              - --cluster-allow-replica-migration
              - no
              - --cluster-announce-ip
              - $(POD_IP)
              - --cluster-announce-hostname
              - $(POD_NAME).nx-redis-headless.nx-broker.svc.cluster.local
              - --cluster-preferred-endpoint-type
              - hostname
              - --syslog-ident
              - $(ZONE)/$(NODE_NAME)
              - --maxmemory-clients
              - 25%
            command:
              - sh
              - /scripts/start.sh
            env:
              - name: PORT
                value: "6379"
              - name: CREDENTIALS
                value: /credentials
              - name: DATA
                value: /data
              - name: RUN
                value: /run/redis
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
              - name: POD_IP
                valueFrom:
                  fieldRef:
                    fieldPath: status.podIP
              - name: NODE_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: spec.nodeName
              - name: ZONE
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['topology.kubernetes.io/zone']
            image: redis:7-alpine
            lifecycle:
              preStop:
                exec:
                  command:
                    - sh
                    - /scripts/stop.sh
            livenessProbe:
              exec:
                command:
                  - sh
                  - /scripts/alive.sh
              failureThreshold: 2
              periodSeconds: 60
              timeoutSeconds: 10
            name: redis
            ports:
              - containerPort: 6379
                name: redis
                protocol: TCP
              - containerPort: 16379
                name: cluster-bus
                protocol: TCP
            readinessProbe:
              exec:
                command:
                  - sh
                  - /scripts/ready.sh
              failureThreshold: 2
              periodSeconds: 10
              timeoutSeconds: 15
            resources:
              limits:
                cpu: "1"
                memory: 512Mi
              requests:
                cpu: 100m
                memory: 384Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            startupProbe:
              exec:
                command:
                  - sh
                  - /scripts/alive.sh
              failureThreshold: 3600
              periodSeconds: 1
              timeoutSeconds: 5
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /credentials
                name: credentials
                readOnly: true
              - mountPath: /run/redis
                name: run
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        nodeSelector:
          node.kubernetes.io/pool: stateful
        securityContext:
          fsGroup: 999
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 999
          runAsNonRoot: true
          runAsUser: 999
          seccompProfile:
            type: RuntimeDefault
        shareProcessNamespace: true
        terminationGracePeriodSeconds: 120
        topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: redis
            maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: redis
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
        volumes:
          - configMap:
              name: nx-redis
            name: scripts
          - name: credentials
            secret:
              defaultMode: 288
              secretName: nx-redis-secret
          - emptyDir:
              medium: Memory
              sizeLimit: 1Mi
            name: run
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
              storage: 5Gi
          storageClassName: csi-sc-vnpaycloud
