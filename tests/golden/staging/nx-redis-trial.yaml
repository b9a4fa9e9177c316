ConfigMap nx-broker/nx-redis-trial:
  apiVersion: v1
  data:
    trial.sh: components/stores/redis/trial.sh ae7b5814eb8f
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis-trial
    namespace: nx-broker
Job nx-broker/nx-redis-trial:
  apiVersion: batch/v1
  kind: Job
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-redis-trial
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-redis-trial
    namespace: nx-broker
  spec:
    activeDeadlineSeconds: 900
    backoffLimit: 0
    template:
      metadata:
        annotations:
          checksum/files: ae7b5814eb8f0566c8ea9fb1dfd1982d89dc462e4cd6b1d4d55ec5a7b44b5367
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-redis-trial
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - args:
              - --maxmemory-clients
              - 25%
            command:
              - sh
              - /scripts/trial.sh
            image: redis:7-alpine
            name: trial
            resources:
              limits:
                cpu: "1"
                memory: 128Mi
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
              - mountPath: /tmp
                name: tmp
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
        terminationGracePeriodSeconds: 1
        volumes:
          - configMap:
              name: nx-redis-trial
            name: scripts
          - emptyDir:
              sizeLimit: 1Gi
            name: tmp
