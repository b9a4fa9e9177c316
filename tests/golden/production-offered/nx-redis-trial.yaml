Job nx-broker/nx-redis-trial:
  spec.template.spec.containers[trial].args[0]:
    production-clients: --notify-keyspace-events
    other: --maxmemory-clients
  spec.template.spec.containers[trial].args[1]:
    production-clients: Ex
    other: 25%
