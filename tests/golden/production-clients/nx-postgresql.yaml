Cluster nx-persistent/nx-postgresql:
  spec.postgresql.parameters.max_connections:
    production: "100"
    other: "150"
  spec.postgresql.parameters.max_wal_size:
    other: 4GB
