ConfigMap nx-persistent/nx-postgresql-reconcile (not in production):
  apiVersion: v1
  data:
    clients.sql: components/postgresql/reconcile/clients.sql 11f79ecc8ff2
    extensions.sql: components/postgresql/reconcile/extensions.sql 21ebd063496c
    logins.sh: components/postgresql/reconcile/logins.sh d79d8c564be2
    logins.sql: components/postgresql/reconcile/logins.sql 6c1d0a945661
    reconcile.sql: components/postgresql/reconcile/reconcile.sql 0b098b31ba26
    rights.sql: components/postgresql/reconcile/rights.sql 06e628cce8d3
    timeouts.sql: components/postgresql/reconcile/timeouts.sql 01e5283977e0
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-reconcile
    namespace: nx-persistent
Job nx-persistent/nx-postgresql-logins (not in production):
  apiVersion: batch/v1
  kind: Job
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-reconcile
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-logins
    namespace: nx-persistent
  spec:
    activeDeadlineSeconds: 900
    backoffLimit: 3
    template:
      metadata:
        annotations:
          checksum/client-reports: 9b95e697494834fcb3c35c1c5a0f912a8bdd2b0971aeb5c7d62b94c0f5ceaffa
          checksum/files: 41f39fd0d2153e5b49527dd4023272789843d9e3d427ecd2aaa71819cd11024e
          checksum/primary-server: nx-postgresql
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-postgresql-reconcile
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - sh
              - /scripts/logins.sh
            env:
              - name: PGHOST
                value: nx-postgresql-primary.nx-persistent.svc.cluster.local
              - name: PGPORT
                value: "5432"
              - name: PGDATABASE
                value: nx_seller_core
              - name: PGUSER
                value: postgres
              - name: PGCONNECT_TIMEOUT
                value: "30"
              - name: VERIFIERS
                value: /credentials/verifiers
              - name: SUPERUSER
                value: /superuser
            image: postgres:17-alpine
            name: logins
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
                name: verifiers
                readOnly: true
              - mountPath: /superuser
                name: superuser
                readOnly: true
        enableServiceLinks: false
        nodeSelector:
          node.kubernetes.io/pool: default
        restartPolicy: OnFailure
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
              name: nx-postgresql-reconcile
            name: scripts
          - name: verifiers
            secret:
              defaultMode: 288
              secretName: nx-postgresql-reconcile
          - name: superuser
            secret:
              defaultMode: 288
              secretName: nx-postgresql-superuser-secret
Job nx-persistent/nx-postgresql-reconcile (not in production):
  apiVersion: batch/v1
  kind: Job
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/name: nx-postgresql-reconcile
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-reconcile
    namespace: nx-persistent
  spec:
    activeDeadlineSeconds: 900
    backoffLimit: 3
    template:
      metadata:
        annotations:
          checksum/client-reports: 9b95e697494834fcb3c35c1c5a0f912a8bdd2b0971aeb5c7d62b94c0f5ceaffa
          checksum/files: 41f39fd0d2153e5b49527dd4023272789843d9e3d427ecd2aaa71819cd11024e
          checksum/primary-server: nx-postgresql
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-postgresql-reconcile
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - env
              - PGOPTIONS=-c search_path=pg_catalog,pg_temp
              - psql
              - --no-psqlrc
              - --quiet
              - --tuples-only
              - --no-align
              - --file=/scripts/reconcile.sql
            env:
              - name: PGHOST
                value: nx-postgresql-primary.nx-persistent.svc.cluster.local
              - name: PGPORT
                value: "5432"
              - name: PGDATABASE
                value: nx_seller_core
              - name: PGUSER
                value: postgres
              - name: PGCONNECT_TIMEOUT
                value: "30"
              - name: VERIFIERS
                value: /credentials/verifiers
              - name: PGPASSWORD
                valueFrom:
                  secretKeyRef:
                    key: password
                    name: nx-postgresql-superuser-secret
              - name: DECLARED
                value: '{"clients":{"reports":{"sale":"read"}},"extensions":["vector"],"timeouts":{"lock_timeout":"5s"},"ownRoles":["cdc_user"]}'
            image: postgres:17-alpine
            name: reconcile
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
                name: verifiers
                readOnly: true
        enableServiceLinks: false
        nodeSelector:
          node.kubernetes.io/pool: default
        restartPolicy: OnFailure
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
              name: nx-postgresql-reconcile
            name: scripts
          - name: verifiers
            secret:
              defaultMode: 288
              secretName: nx-postgresql-reconcile
RandomPassword nx-postgresql-client-reports-password (not in production):
  keepers:
    version: "1"
  length: 32
  special: false
Secret nx-persistent/nx-postgresql-client-reports (not in production):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-client-reports
    namespace: nx-persistent
  stringData:
    secret:
      password: generated-nx-postgresql-client-reports-password
      username: reports
  type: Opaque
Secret nx-persistent/nx-postgresql-reconcile (not in production):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-reconcile
    namespace: nx-persistent
  stringData:
    secret:
      verifiers: '{"reports":"SCRAM-SHA-256$4096:gJDScixZeRFSemmlg5o5kQ==$+F2XObMUMJ6mtSds0379q6oQV5EM45a4FptclIgUZQw=:8kj659K/wPRNQOrCVWVjE4R599JlEbL23iGGLFe9xB0="}'
  type: Opaque
