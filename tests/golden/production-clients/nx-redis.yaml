ConfigMap nx-broker/nx-redis-logins (not in production):
  apiVersion: v1
  data:
    apply-logins.sh: components/stores/redis/logins/apply-logins.sh 000bdfcaf068
    common.sh: components/stores/redis/common.sh 5c903f620015
    logins.sh: components/stores/redis/logins/logins.sh 0629a4a0cd71
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis-logins
    namespace: nx-broker
Job nx-broker/nx-redis-logins (not in production):
  apiVersion: batch/v1
  kind: Job
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-redis-cluster-init
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis-logins
    namespace: nx-broker
  spec:
    activeDeadlineSeconds: 900
    backoffLimit: 3
    template:
      metadata:
        annotations:
          checksum/files: ce6e41cf777c849692ab40b01854a412e9af00f9c1c110db5c597a557cdc229e
          checksum/logins: cc32519c78239de3442873b93fb6ba29b573fa83c836be74a51ee09d3a6b9fa9
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-redis-cluster-init
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - sh
              - /scripts/apply-logins.sh
            env:
              - name: PORT
                value: "6379"
              - name: CREDENTIALS
                value: /credentials
              - name: HOST
                value: nx-redis.nx-broker.svc.cluster.local
              - name: HOSTS
                value: nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-3.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-4.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-5.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-6.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-7.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-8.nx-redis-headless.nx-broker.svc.cluster.local
            image: redis:7-alpine
            name: apply-logins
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
              name: nx-redis-logins
            name: scripts
          - name: credentials
            secret:
              defaultMode: 288
              secretName: nx-redis-secret
RandomPassword nx-redis-client-reports-password (not in production):
  keepers:
    version: "1"
  length: 32
  special: false
Secret nx-broker/nx-redis-client-reports (not in production):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis-client-reports
    namespace: nx-broker
  stringData:
    secret:
      password: generated-nx-redis-client-reports-password
      username: reports
  type: Opaque
Secret nx-broker/nx-redis-secret:
  stringData.secret.logins:
    production: |
      nx_metrics reset on #87085569b2616f201dc522b9f6497a7e009d02a5275222838908459e40119c6e +info +cluster|info +slowlog|len +latency|latest +latency|histogram
    other: |
      nx_metrics reset on #87085569b2616f201dc522b9f6497a7e009d02a5275222838908459e40119c6e +info +cluster|info +slowlog|len +latency|latest +latency|histogram
      reports reset on #419b9e72c659ab20a00e95e86e74c2d1db00223dcfc79a307af3bd1424aaadc8 ~reports:* &reports:* &reports:#/#* +@all -@dangerous +info +client|list -scan -randomkey -cluster|getkeysinslot -client|tracking -pubsub|channels -pubsub|shardchannels -script|flush -script|kill -script|debug -function
StatefulSet nx-broker/nx-redis:
  spec.template.spec.containers[redis].args[32]:
    production: --maxmemory-clients
    other: --notify-keyspace-events
  spec.template.spec.containers[redis].args[33]:
    production: 25%
    other: Ex
