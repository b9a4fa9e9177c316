Secret analytics/nx-client-reports:
  stringData.secret.APP_ENV_BULLMQ_REDIS_CLUSTER_NODES:
    staging-offered: nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local:6379
    other: nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local:6380,nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local:6380,nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local:6380
  stringData.secret.APP_ENV_CACHE_REDIS_CLUSTER_NODES:
    staging-offered: nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local:6379
    other: nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local:6380,nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local:6380,nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local:6380
  stringData.secret.APP_ENV_KAFKA_BROKERS:
    staging-offered: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9092
    other: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9094,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9094,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9094
  stringData.secret.APP_ENV_TYPESENSE_NODES:
    staging-offered: http:nx-typesense.nx-search.svc.cluster.local:8108
    other: https:nx-typesense.nx-search.svc.cluster.local:8108
  stringData.secret.APP_ENV_TYPESENSE_PROTOCOL:
    staging-offered: http
    other: https
  stringData.secret.APP_ENV_WEBSOCKET_REDIS_CLUSTER_NODES:
    staging-offered: nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local:6379
    other: nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local:6380,nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local:6380,nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local:6380
