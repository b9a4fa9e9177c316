Job nx-broker/nx-redis-trial:
  spec.template.spec.containers[trial].args[0]:
    production: --maxmemory-clients
    other: --notify-keyspace-events
  spec.template.spec.containers[trial].args[1]:
    production: 25%
    other: Ex
