ConfigMap nx-search/nx-typesense:
  apiVersion: v1
  data:
    check.sh: components/stores/typesense/check.sh ca43bf4513b9
    http.sh: components/stores/typesense/http.sh 022715c2240a
    server-alive.sh: components/stores/typesense/server-alive.sh 91fabb8e80db
    stop.sh: components/stores/typesense/stop.sh ea6db8e56ef8
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: typesense
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-typesense
    namespace: nx-search
PersistentVolumeClaim nx-search/data-nx-typesense-0:
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pulumi.com/patchForce: "true"
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: data-nx-typesense-0
    namespace: nx-search
  spec:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 5Gi
    storageClassName: csi-sc-vnpaycloud
RandomPassword nx-typesense-secret-password:
  keepers:
    version: "1"
  length: 32
  special: false
Secret nx-search/nx-typesense-secret:
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: typesense
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-typesense-secret
    namespace: nx-search
  stringData:
    secret:
      TYPESENSE_API_KEY: generated-nx-typesense-secret-password
      host: nx-typesense.nx-search.svc.cluster.local
      port: "8108"
      protocol: http
  type: Opaque
Service nx-search/nx-typesense:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: typesense
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-typesense
    namespace: nx-search
  spec:
    ports:
      - name: http
        port: 8108
        protocol: TCP
        targetPort: 8108
    selector:
      app.kubernetes.io/name: typesense
    type: ClusterIP
Service nx-search/nx-typesense-headless:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      pulumi.com/skipAwait: "true"
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: typesense
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-typesense-headless
    namespace: nx-search
  spec:
    clusterIP: None
    ports:
      - name: http
        port: 8108
        protocol: TCP
        targetPort: 8108
    publishNotReadyAddresses: true
    selector:
      app.kubernetes.io/name: typesense
StatefulSet nx-search/nx-typesense:
  apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations:
      pulumi.com/waitFor: |-
        jsonpath=the end of the rollout
        {[?@=='StatefulSet'&&search($.metadata.annotations['pulumi.com/waitFor'],'rollout')&&($.status.observedGeneration==$.metadata.generation&&$.status.replicas==$.spec.replicas&&$.status.updatedReplicas==$.spec.replicas&&$.status.readyReplicas==$.spec.replicas||$.spec.replicas==0||$.metadata.labels['bana.data/given-up']=='true'),'apiVersion']}=StatefulSet
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: typesense
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-typesense
    namespace: nx-search
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: Parallel
    replicas: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: typesense
    serviceName: nx-typesense-headless
    template:
      metadata:
        annotations:
          checksum/api-key: 53c7d92e6d2bc7a198ddd6db2d29cc1c4d046a7d9e87551e3ed10cdbb8baed85
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: typesense
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - args:
              - --data-dir=/data
              - --api-port=8108
              - --enable-cors
            env:
              - name: TYPESENSE_API_KEY
                valueFrom:
                  secretKeyRef:
                    key: TYPESENSE_API_KEY
                    name: nx-typesense-secret
              - name: TYPESENSE_CACHE_NUM_ENTRIES
                value: "0"
            image: typesense/typesense:27.1
            lifecycle:
              preStop:
                exec:
                  command:
                    - timeout
                    - "20"
                    - env
                    - TLS_CA=
                    - bash
                    - /scripts/stop.sh
                    - localhost
                    - /data
            livenessProbe:
              failureThreshold: 6
              periodSeconds: 10
              tcpSocket:
                port: http
              timeoutSeconds: 5
            name: typesense
            ports:
              - containerPort: 8108
                name: http
                protocol: TCP
            readinessProbe:
              failureThreshold: 3
              httpGet:
                path: /health
                port: http
              periodSeconds: 5
              timeoutSeconds: 5
            resources:
              limits:
                cpu: "1"
                memory: 2Gi
              requests:
                cpu: 200m
                memory: 512Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
            startupProbe:
              failureThreshold: 300
              periodSeconds: 2
              tcpSocket:
                port: http
              timeoutSeconds: 3
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
              - mountPath: /data
                name: data
              - mountPath: /scripts
                name: scripts
                readOnly: true
              - mountPath: /tmp
                name: tmp
        dnsConfig:
          options:
            - name: ndots
              value: "4"
        enableServiceLinks: false
        nodeSelector:
          node.kubernetes.io/pool: stateful
        securityContext:
          fsGroup: 1000
          fsGroupChangePolicy: OnRootMismatch
          runAsGroup: 1000
          runAsNonRoot: true
          runAsUser: 1000
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriodSeconds: 60
        topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: typesense
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
        volumes:
          - emptyDir:
              sizeLimit: 64Mi
            name: tmp
          - configMap:
              name: nx-typesense
            name: scripts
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
