Job nx-broker/nx-redis-trial:
  spec.template.spec.containers[trial].image:
    staging: redis:7-alpine
    other: local.bana/pypi-redis:7.4
  spec.template.spec.nodeSelector:
    staging:
      node.kubernetes.io/pool: default
