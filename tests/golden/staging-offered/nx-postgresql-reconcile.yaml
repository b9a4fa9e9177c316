ConfigMap nx-persistent/nx-postgresql-logins (not in staging):
  apiVersion: v1
  data:
    blockers.sql: components/stores/common/blockers.sql fc7dcf6dff12
    databases.sql: components/stores/postgresql/reconcile/databases.sql cd9d89314641
    locks.sql: components/stores/common/locks.sql f2e0733c5413
    logins.sql: components/stores/postgresql/reconcile/logins.sql a6bd9faa0764
    sql-job.sh: components/stores/common/sql-job.sh 2b9759ad85c0
    unlogged.sql: components/stores/common/unlogged.sql 1588ac12f497
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-logins
    namespace: nx-persistent
ConfigMap nx-persistent/nx-postgresql-reconcile (not in staging):
  apiVersion: v1
  data:
    blockers.sql: components/stores/common/blockers.sql fc7dcf6dff12
    changes.sql: components/stores/postgresql/reconcile/changes.sql d023e8bb030a
    clients.sql: components/stores/postgresql/reconcile/clients.sql 479fcfa20741
    databases.sql: components/stores/postgresql/reconcile/databases.sql cd9d89314641
    extensions.sql: components/stores/postgresql/reconcile/extensions.sql 3015635c3a1e
    generations.sql: components/stores/postgresql/reconcile/generations.sql c7b782ae814a
    locks.sql: components/stores/common/locks.sql f2e0733c5413
    logins.sql: components/stores/postgresql/reconcile/logins.sql a6bd9faa0764
    migrations.sql: components/stores/postgresql/reconcile/migrations.sql 3ee4f56f756a
    reconcile.sql: components/stores/postgresql/reconcile/reconcile.sql 2210e8cca6a3
    rights.sql: components/stores/postgresql/reconcile/rights.sql 372063ed567b
    sql-job.sh: components/stores/common/sql-job.sh 2b9759ad85c0
    timeouts.sql: components/stores/postgresql/reconcile/timeouts.sql 01e5283977e0
    unlogged.sql: components/stores/common/unlogged.sql 1588ac12f497
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-postgresql-reconcile
    namespace: nx-persistent
Job nx-persistent/nx-postgresql-logins (not in staging):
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
          checksum/files: 3588f9da559d36117673efc1445c7c43d5dc7edbae326ebb3414d0f644d26520
          checksum/primary-server: nx-postgresql-primary
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-postgresql-reconcile
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - sh
              - /scripts/sql-job.sh
              - --file=logins.sql
            env:
              - name: PGHOST
                value: nx-postgresql-primary.nx-persistent.svc.cluster.local
              - name: PGPORT
                value: "5432"
              - name: PGDATABASE
                value: nx_seller_core
              - name: CREDENTIALS
                value: /credentials
              - name: DECLARED
                value: '{"databases":[]}'
            image: postgres:17-alpine
            name: logins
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
              - mountPath: /credentials/clients
                name: clients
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
              name: nx-postgresql-logins
            name: scripts
          - name: superuser
            secret:
              defaultMode: 288
              secretName: nx-postgresql-superuser-secret
          - name: clients
            secret:
              defaultMode: 288
              secretName: nx-postgresql-reconcile
Job nx-persistent/nx-postgresql-reconcile (not in staging):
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
          checksum/files: 6142f9e58940d38a0a1b0c8a25072d8263214e5c03d30174c33bd3acbdddded2
          checksum/primary-server: nx-postgresql-primary
        labels:
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: nx-postgresql-reconcile
          app.kubernetes.io/part-of: bana-data-layer
      spec:
        automountServiceAccountToken: false
        containers:
          - command:
              - sh
              - /scripts/sql-job.sh
              - --file=reconcile.sql
            env:
              - name: PGHOST
                value: nx-postgresql-primary.nx-persistent.svc.cluster.local
              - name: PGPORT
                value: "5432"
              - name: PGDATABASE
                value: nx_seller_core
              - name: CREDENTIALS
                value: /credentials
              - name: DECLARED
                value: '{"clients":{"reports":{"sale":"read"}},"databases":[],"extensions":[],"timeouts":{},"ownRoles":["cdc_user","search_user"]}'
            image: postgres:17-alpine
            name: reconcile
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
              - mountPath: /credentials/clients
                name: clients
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
              name: nx-postgresql-reconcile
            name: scripts
          - name: superuser
            secret:
              defaultMode: 288
              secretName: nx-postgresql-superuser-secret
          - name: clients
            secret:
              defaultMode: 288
              secretName: nx-postgresql-reconcile
RandomPassword nx-postgresql-client-reports-password (not in staging):
  keepers:
    version: "1"
  length: 32
  special: false
Secret nx-persistent/nx-postgresql-client-reports (not in staging):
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
Secret nx-persistent/nx-postgresql-reconcile (not in staging):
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
