ConfigMap nx-broker/nx-redis-logins (not in staging):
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
Job nx-broker/nx-redis-logins (not in staging):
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
                value: nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local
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
RandomPassword nx-redis-client-reports-password (not in staging):
  keepers:
    version: "1"
  length: 32
  special: false
RandomPassword nx-redis-metrics-secret-password (not in staging):
  keepers:
    version: "1"
  length: 32
  special: false
RandomUuid nx-redis-tls-step (not in staging):
  keepers:
    mode: offered
Secret nx-broker/nx-redis-client-reports (not in staging):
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
      reports reset on #419b9e72c659ab20a00e95e86e74c2d1db00223dcfc79a307af3bd1424aaadc8 ~reports:* &reports:* &reports:#/#* +@all -@dangerous +info +client|list -scan -randomkey -cluster|getkeysinslot -client|tracking -pubsub|channels -pubsub|shardchannels -script|flush -script|kill -script|debug -function
Service nx-broker/nx-redis:
  spec.ports[redis-tls]:
    other:
      name: redis-tls
      port: 6380
      protocol: TCP
      targetPort: 6380
Service nx-broker/nx-redis-headless:
  spec.ports[redis-tls]:
    other:
      name: redis-tls
      port: 6380
      protocol: TCP
      targetPort: 6380
StatefulSet nx-broker/nx-redis:
  spec.template.metadata.annotations.bana.data/tls-mode:
    other: offered
  spec.template.metadata.annotations.checksum/tls:
    other: <of the certificates>
  spec.template.metadata.annotations.checksum/tls-step:
    other: 00000000-0000-4000-8000-000000000000
  spec.template.spec.containers[redis].args[18]:
    staging: --save
    other: --tls-port
  spec.template.spec.containers[redis].args[19]:
    staging: ""
    other: "6380"
  spec.template.spec.containers[redis].args[20]:
    staging: --cluster-require-full-coverage
    other: --cluster-port
  spec.template.spec.containers[redis].args[21]:
    staging: no
    other: "16379"
  spec.template.spec.containers[redis].args[22]:
    staging: --cluster-allow-replica-migration
    other: --tls-cert-file
  spec.template.spec.containers[redis].args[23]:
    staging: no
    other: /tls/tls.crt
  spec.template.spec.containers[redis].args[24]:
    staging: --cluster-announce-ip
    other: --tls-key-file
  spec.template.spec.containers[redis].args[25]:
    staging: $(POD_IP)
    other: /tls/tls.key
  spec.template.spec.containers[redis].args[26]:
    staging: --cluster-announce-hostname
    other: --tls-ca-cert-file
  spec.template.spec.containers[redis].args[27]:
    staging: $(POD_NAME).nx-redis-headless.nx-broker.svc.cluster.local
    other: /tls/ca.crt
  spec.template.spec.containers[redis].args[28]:
    staging: --cluster-preferred-endpoint-type
    other: --tls-auth-clients
  spec.template.spec.containers[redis].args[29]:
    staging: hostname
    other: no
  spec.template.spec.containers[redis].args[30]:
    staging: --syslog-ident
    other: --save
  spec.template.spec.containers[redis].args[31]:
    staging: $(ZONE)/$(NODE_NAME)
    other: ""
  spec.template.spec.containers[redis].args[32]:
    staging: --maxmemory-clients
    other: --cluster-require-full-coverage
  spec.template.spec.containers[redis].args[33]:
    staging: 25%
    other: no
  spec.template.spec.containers[redis].args[34]:
    other: --cluster-allow-replica-migration
  spec.template.spec.containers[redis].args[35]:
    other: no
  spec.template.spec.containers[redis].args[36]:
    other: --cluster-announce-ip
  spec.template.spec.containers[redis].args[37]:
    other: $(POD_IP)
  spec.template.spec.containers[redis].args[38]:
    other: --cluster-announce-hostname
  spec.template.spec.containers[redis].args[39]:
    other: $(POD_NAME).nx-redis-headless.nx-broker.svc.cluster.local
  spec.template.spec.containers[redis].args[40]:
    other: --cluster-preferred-endpoint-type
  spec.template.spec.containers[redis].args[41]:
    other: hostname
  spec.template.spec.containers[redis].args[42]:
    other: --syslog-ident
  spec.template.spec.containers[redis].args[43]:
    other: $(ZONE)/$(NODE_NAME)
  spec.template.spec.containers[redis].args[44]:
    other: --maxmemory-clients
  spec.template.spec.containers[redis].args[45]:
    other: 25%
  spec.template.spec.containers[redis].ports[redis-tls]:
    other:
      containerPort: 6380
      name: redis-tls
      protocol: TCP
  spec.template.spec.containers[redis].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[tls]:
    other:
      name: tls
      secret:
        defaultMode: 288
        secretName: nx-redis-tls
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
    replicas: 3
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
