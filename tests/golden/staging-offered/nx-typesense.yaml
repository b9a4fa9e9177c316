ConfigMap nx-search/nx-typesense-exporter (not in staging):
  apiVersion: v1
  data:
    blackbox.yaml: components/stores/typesense/blackbox.yaml af2c9902b138
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-typesense-exporter
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-typesense-exporter
    namespace: nx-search
Deployment nx-search/nx-typesense-exporter (not in staging):
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      pulumi.com/waitFor: |-
        jsonpath=the end of the rollout
        {[?@=='Deployment'&&search($.metadata.annotations['pulumi.com/waitFor'],'rollout')&&($.status.observedGeneration==$.metadata.generation&&$.status.replicas==$.spec.replicas&&$.status.updatedReplicas==$.spec.replicas&&$.status.readyReplicas==$.spec.replicas||$.spec.replicas==0||$.metadata.labels['bana.data/given-up']=='true'),'apiVersion']}=Deployment
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-typesense-exporter
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-typesense-exporter
    namespace: nx-search
  spec:
    replicas: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: nx-typesense-exporter
    template:
      metadata:
        annotations:
          checksum/files: af2c9902b138b7f25616fd1f28ca6a4773c3e6065be6dc12b9bd6f87a899fc35
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-typesense-exporter
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - args:
              - --config.file=/config/blackbox.yaml
            image: prom/blackbox-exporter:v0.26.0
            livenessProbe:
              failureThreshold: 6
              tcpSocket:
                port: metrics
            name: exporter
            ports:
              - containerPort: 9115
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
            volumeMounts:
              - mountPath: /config
                name: files-0
                readOnly: true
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
                app.kubernetes.io/name: nx-typesense-exporter
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
        volumes:
          - configMap:
              name: nx-typesense-exporter
            name: files-0
