Cluster nx-persistent/nx-postgresql:
  spec.postgresql.parameters.max_connections:
    production: "100"
    other: "150"
  spec.postgresql.parameters.temp_file_limit:
    production: 4GB
  spec.postgresql.parameters.max_wal_size:
    other: 4GB
Pooler nx-persistent/nx-postgresql-pooler-session:
  spec.pgbouncer.parameters.default_pool_size:
    production: "10"
    other: "8"
