Job nx-persistent/nx-postgresql-trial:
  spec.template.spec.containers[trial].args[15]:
    staging: max_connections=100
    other: max_connections=160
