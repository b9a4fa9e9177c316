Cluster nx-persistent/nx-postgresql:
  spec.certificates.serverAltDNSNames:
    production-clients:
      - nx-postgresql-primary
      - nx-postgresql-primary.nx-persistent
      - nx-postgresql-primary.nx-persistent.svc
      - nx-postgresql-primary.nx-persistent.svc.cluster.local
      - nx-postgresql-replica
      - nx-postgresql-replica.nx-persistent
      - nx-postgresql-replica.nx-persistent.svc
      - nx-postgresql-replica.nx-persistent.svc.cluster.local
      - nx-pgbouncer
      - nx-pgbouncer.nx-persistent
      - nx-pgbouncer.nx-persistent.svc
      - nx-pgbouncer.nx-persistent.svc.cluster.local
      - nx-pgbouncer-session
      - nx-pgbouncer-session.nx-persistent
      - nx-pgbouncer-session.nx-persistent.svc
      - nx-pgbouncer-session.nx-persistent.svc.cluster.local
  spec.certificates.serverCASecret:
    other: nx-postgresql-tls
  spec.certificates.serverTLSSecret:
    other: nx-postgresql-tls
  spec.postgresql.parameters.max_connections:
    production-clients: "150"
    other: "160"
  spec.postgresql.parameters.max_wal_size:
    production-clients: 4GB
  spec.postgresql.parameters.temp_file_limit:
    other: 4GB
Deployment nx-persistent/nx-postgresql-watchdog:
  spec.template.spec.volumes[authority].secret:
    production-clients:
      defaultMode: 288
      items:
        - key: ca.crt
          path: ca.crt
      optional: true
      secretName: nx-postgresql-ca
  spec.template.spec.volumes[authority].configMap:
    other:
      name: nx-tls-ca
Pooler nx-persistent/nx-postgresql-pooler:
  spec.template.metadata.annotations:
    other:
      bana.data/tls-mode: offered
      checksum/tls: <of the certificates>
Pooler nx-persistent/nx-postgresql-pooler-session:
  spec.pgbouncer.parameters.default_pool_size:
    production-clients: "8"
    other: "9"
  spec.pgbouncer.parameters.max_db_connections:
    production-clients: "10"
    other: "11"
  spec.template.metadata.annotations:
    other:
      bana.data/tls-mode: offered
      checksum/tls: <of the certificates>
