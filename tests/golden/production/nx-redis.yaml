ConfigMap nx-broker/nx-redis:
  data.hosts:
    staging: |
      nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local
    other: |
      nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-3.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-4.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-5.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-6.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-7.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-8.nx-redis-headless.nx-broker.svc.cluster.local
  data.min-replicas-to-write:
    staging: |
      0
    other: |
      1
  data.replicas-per-master:
    staging: |
      0
    other: |
      2
ConfigMap nx-broker/nx-redis-backup (not in staging):
  apiVersion: v1
  data:
    common.sh: components/stores/redis/common.sh 5c903f620015
    download.sh: components/stores/common/object-store/download.sh f46f8af2c711
    dump.sh: components/stores/redis/backup/dump.sh 5cbb79948e42
    growth.lua: components/stores/redis/backup/restore/growth.lua 066435cf4a63
    keys.lua: components/stores/redis/backup/restore/keys.lua 7adffdd93798
    list.sh: components/stores/common/object-store/list.sh 420ccd413642
    measure.lua: components/stores/redis/backup/restore/measure.lua 9cd07603d678
    pieces.lua: components/stores/redis/backup/restore/pieces.lua 9df2f7635ed0
    restore.sh: components/stores/redis/backup/restore/restore.sh 471bda66dd78
    room.awk: components/stores/redis/backup/restore/room.awk 22e748942b03
    upload.sh: components/stores/common/object-store/upload.sh 474fcd648b24
    write.lua: components/stores/redis/backup/restore/write.lua 889af9ed0e63
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis-backup
    namespace: nx-broker
CronJob nx-broker/nx-redis-backup (not in staging):
  apiVersion: batch/v1
  kind: CronJob
  metadata:
    annotations:
      bana-data-layer/backup-place: s3://bana-production/redis
      bana-data-layer/max-backup-age-hours: "26"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-redis-backup
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis-backup
    namespace: nx-broker
  spec:
    concurrencyPolicy: Forbid
    failedJobsHistoryLimit: 3
    jobTemplate:
      metadata:
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-redis-backup
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        activeDeadlineSeconds: 14400
        backoffLimit: 1
        template:
          metadata:
            annotations: {}
            labels:
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: nx-redis-backup
              app.kubernetes.io/part-of: bana-data-layer
          spec:
            automountServiceAccountToken: false
            containers:
              - command:
                  - sh
                  - /scripts/upload.sh
                env:
                  - name: BACKUP
                    value: /backup
                  - name: DIRECTORY
                    value: bana-production/redis
                  - name: RCLONE_CONFIG
                    value: ""
                  - name: RCLONE_CONFIG_STORE_TYPE
                    value: s3
                  - name: RCLONE_CONFIG_STORE_PROVIDER
                    value: Other
                  - name: RCLONE_CONFIG_STORE_REGION
                    value: us-east-1
                  - name: RCLONE_CONFIG_STORE_ENDPOINT
                    value: https://s3.example.com
                  - name: RCLONE_IGNORE_CHECKSUM
                    value: "true"
                  - name: RCLONE_CONFIG_STORE_USE_MULTIPART_ETAG
                    value: "false"
                  - name: RCLONE_CONFIG_STORE_NO_CHECK_BUCKET
                    value: "true"
                  - name: RCLONE_CONFIG_STORE_ACCESS_KEY_ID
                    valueFrom:
                      secretKeyRef:
                        key: accessKeyId
                        name: nx-object-store-credentials
                  - name: RCLONE_CONFIG_STORE_SECRET_ACCESS_KEY
                    valueFrom:
                      secretKeyRef:
                        key: secretAccessKey
                        name: nx-object-store-credentials
                  - name: RCLONE_CONTIMEOUT
                    value: 15s
                  - name: RCLONE_LOW_LEVEL_RETRIES
                    value: "3"
                  - name: RCLONE_RETRIES
                    value: "1"
                  - name: RETENTION
                    value: "30"
                  - name: RESULT
                    value: /dev/termination-log
                image: rclone/rclone:1.75.2
                name: upload
                resources:
                  limits:
                    cpu: "1"
                    memory: 256Mi
                  requests:
                    cpu: 50m
                    memory: 64Mi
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
                  - mountPath: /backup
                    name: backup
            dnsConfig:
              options:
                - name: ndots
                  value: "4"
            enableServiceLinks: false
            initContainers:
              - command:
                  - sh
                  - /scripts/dump.sh
                env:
                  - name: HOST
                    value: nx-redis.nx-broker.svc.cluster.local
                  - name: PORT
                    value: "6379"
                  - name: CREDENTIALS
                    value: /credentials
                  - name: BACKUP
                    value: /backup
                image: redis:7-alpine
                name: dump
                resources:
                  limits:
                    cpu: "1"
                    memory: 512Mi
                  requests:
                    cpu: 50m
                    memory: 64Mi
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
                  - mountPath: /backup
                    name: backup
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
            terminationGracePeriodSeconds: 5
            volumes:
              - configMap:
                  name: nx-redis-backup
                name: scripts
              - name: credentials
                secret:
                  defaultMode: 288
                  secretName: nx-redis-secret
              - emptyDir:
                  sizeLimit: 832Mi
                name: backup
    schedule: 0 3 * * *
    startingDeadlineSeconds: 3600
    successfulJobsHistoryLimit: 10
    suspend: false
    timeZone: Etc/UTC
CronJob nx-broker/nx-redis-restore (not in staging):
  apiVersion: batch/v1
  kind: CronJob
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-redis-restore
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis-restore
    namespace: nx-broker
  spec:
    concurrencyPolicy: Forbid
    failedJobsHistoryLimit: 3
    jobTemplate:
      metadata:
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-redis-restore
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        activeDeadlineSeconds: 14400
        backoffLimit: 0
        template:
          metadata:
            annotations: {}
            labels:
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: nx-redis-restore
              app.kubernetes.io/part-of: bana-data-layer
          spec:
            automountServiceAccountToken: false
            containers:
              - command:
                  - sh
                  - /scripts/restore.sh
                env:
                  - name: HOST
                    value: nx-redis.nx-broker.svc.cluster.local
                  - name: PORT
                    value: "6379"
                  - name: CREDENTIALS
                    value: /credentials
                  - name: BACKUP
                    value: /backup
                  - name: INTO_EXISTING
                    value: "false"
                  - name: MEMORY_LIMIT
                    value: "536870912"
                image: redis:7-alpine
                name: restore
                resources:
                  limits:
                    cpu: "1"
                    memory: 512Mi
                  requests:
                    cpu: 50m
                    memory: 64Mi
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
                  - mountPath: /backup
                    name: backup
            dnsConfig:
              options:
                - name: ndots
                  value: "4"
            enableServiceLinks: false
            initContainers:
              - command:
                  - sh
                  - /scripts/download.sh
                env:
                  - name: BACKUP
                    value: /backup
                  - name: DIRECTORY
                    value: bana-production/redis
                  - name: RCLONE_CONFIG
                    value: ""
                  - name: RCLONE_CONFIG_STORE_TYPE
                    value: s3
                  - name: RCLONE_CONFIG_STORE_PROVIDER
                    value: Other
                  - name: RCLONE_CONFIG_STORE_REGION
                    value: us-east-1
                  - name: RCLONE_CONFIG_STORE_ENDPOINT
                    value: https://s3.example.com
                  - name: RCLONE_IGNORE_CHECKSUM
                    value: "true"
                  - name: RCLONE_CONFIG_STORE_USE_MULTIPART_ETAG
                    value: "false"
                  - name: RCLONE_CONFIG_STORE_NO_CHECK_BUCKET
                    value: "true"
                  - name: RCLONE_CONFIG_STORE_ACCESS_KEY_ID
                    valueFrom:
                      secretKeyRef:
                        key: accessKeyId
                        name: nx-object-store-credentials
                  - name: RCLONE_CONFIG_STORE_SECRET_ACCESS_KEY
                    valueFrom:
                      secretKeyRef:
                        key: secretAccessKey
                        name: nx-object-store-credentials
                  - name: RCLONE_CONTIMEOUT
                    value: 15s
                  - name: RCLONE_LOW_LEVEL_RETRIES
                    value: "3"
                  - name: RCLONE_RETRIES
                    value: "1"
                  - name: FROM
                    value: latest
                image: rclone/rclone:1.75.2
                name: download
                resources:
                  limits:
                    cpu: "1"
                    memory: 256Mi
                  requests:
                    cpu: 50m
                    memory: 64Mi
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
                  - mountPath: /backup
                    name: backup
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
            terminationGracePeriodSeconds: 5
            volumes:
              - configMap:
                  name: nx-redis-backup
                name: scripts
              - name: credentials
                secret:
                  defaultMode: 288
                  secretName: nx-redis-secret
              - emptyDir:
                  sizeLimit: 832Mi
                name: backup
    schedule: 0 0 1 1 *
    startingDeadlineSeconds: 3600
    successfulJobsHistoryLimit: 10
    suspend: true
    timeZone: Etc/UTC
Job nx-broker/nx-redis-cluster-init:
  spec.template.metadata.annotations.checksum/files:
    staging: bc7fca3737dd0c68703e2d3ae3bb16e1e33367fbb0c619a67f4bda10701928c5
    other: f9b637cff74b126fe82c55a597bca2c454e89ba3b40154f3e92b77db717ca1aa
PersistentVolumeClaim nx-broker/data-nx-redis-3 (not in staging):
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pulumi.com/patchForce: "true"
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: data-nx-redis-3
    namespace: nx-broker
  spec:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 5Gi
    storageClassName: csi-sc-vnpaycloud
PersistentVolumeClaim nx-broker/data-nx-redis-4 (not in staging):
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pulumi.com/patchForce: "true"
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: data-nx-redis-4
    namespace: nx-broker
  spec:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 5Gi
    storageClassName: csi-sc-vnpaycloud
PersistentVolumeClaim nx-broker/data-nx-redis-5 (not in staging):
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pulumi.com/patchForce: "true"
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: data-nx-redis-5
    namespace: nx-broker
  spec:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 5Gi
    storageClassName: csi-sc-vnpaycloud
PersistentVolumeClaim nx-broker/data-nx-redis-6 (not in staging):
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pulumi.com/patchForce: "true"
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: data-nx-redis-6
    namespace: nx-broker
  spec:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 5Gi
    storageClassName: csi-sc-vnpaycloud
PersistentVolumeClaim nx-broker/data-nx-redis-7 (not in staging):
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pulumi.com/patchForce: "true"
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: data-nx-redis-7
    namespace: nx-broker
  spec:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 5Gi
    storageClassName: csi-sc-vnpaycloud
PersistentVolumeClaim nx-broker/data-nx-redis-8 (not in staging):
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pulumi.com/patchForce: "true"
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: data-nx-redis-8
    namespace: nx-broker
  spec:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 5Gi
    storageClassName: csi-sc-vnpaycloud
PodDisruptionBudget nx-broker/nx-redis-exporter (not in staging):
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-redis-exporter
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis-exporter
    namespace: nx-broker
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: nx-redis-exporter
    unhealthyPodEvictionPolicy: AlwaysAllow
RandomPassword nx-redis-metrics-secret-password (not in staging):
  keepers:
    version: "1"
  length: 32
  special: false
Secret nx-broker/nx-redis-metrics-secret (not in staging):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis-metrics-secret
    namespace: nx-broker
  stringData:
    secret:
      password: generated-nx-redis-metrics-secret-password
      username: nx_metrics
  type: Opaque
Secret nx-broker/nx-redis-secret:
  stringData.secret.logins:
    other: |
      nx_metrics reset on #87085569b2616f201dc522b9f6497a7e009d02a5275222838908459e40119c6e +info +cluster|info +slowlog|len +latency|latest +latency|histogram
StatefulSet nx-broker/nx-redis:
  spec.replicas:
    staging: 3
    other: 9
StatefulSet nx-broker/nx-redis-exporter (not in staging):
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations:
      pulumi.com/waitFor: |-
        jsonpath=the end of the rollout
        {[?@=='StatefulSet'&&search($.metadata.annotations['pulumi.com/waitFor'],'rollout')&&($.status.observedGeneration==$.metadata.generation&&$.status.replicas==$.spec.replicas&&$.status.updatedReplicas==$.spec.replicas&&$.status.readyReplicas==$.spec.replicas||$.spec.replicas==0||$.metadata.labels['bana.data/given-up']=='true'),'apiVersion']}=StatefulSet
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-redis-exporter
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis-exporter
    namespace: nx-broker
  spec:
    podManagementPolicy: Parallel
    replicas: 9
    selector:
      matchLabels:
        app.kubernetes.io/name: nx-redis-exporter
    serviceName: nx-redis-exporter
    template:
      metadata:
        annotations:
          checksum/login: 87085569b2616f201dc522b9f6497a7e009d02a5275222838908459e40119c6e
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-redis-exporter
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - env:
              - name: ORDINAL
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
              - name: REDIS_ADDR
                value: redis://nx-redis-$(ORDINAL).nx-redis-headless.nx-broker.svc.cluster.local:6379
              - name: REDIS_USER
                valueFrom:
                  secretKeyRef:
                    key: username
                    name: nx-redis-metrics-secret
              - name: REDIS_PASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: nx-redis-metrics-secret
              - name: REDIS_EXPORTER_CONFIG_COMMAND
                value: "-"
              - name: REDIS_EXPORTER_SET_CLIENT_NAME
                value: "false"
            image: oliver006/redis_exporter:v1.69.0
            livenessProbe:
              failureThreshold: 6
              tcpSocket:
                port: metrics
            name: exporter
            ports:
              - containerPort: 9121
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
                app.kubernetes.io/name: nx-redis-exporter
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
        volumes: []
