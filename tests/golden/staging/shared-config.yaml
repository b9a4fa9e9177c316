ConfigMap nx-backend/shared-config:
  apiVersion: v1
  data:
    APP_ENV_BULLMQ_REDIS_CLUSTER_NODES: nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local:6379
    APP_ENV_BULLMQ_REDIS_MODE: cluster
    APP_ENV_CACHE_REDIS_CLUSTER_NODES: nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local:6379
    APP_ENV_CACHE_REDIS_MODE: cluster
    APP_ENV_KAFKA_BROKERS: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9092
    APP_ENV_KAFKA_SASL_ENABLE: "true"
    APP_ENV_KAFKA_SASL_MECHANISM: SCRAM-SHA-512
    APP_ENV_KAFKA_SASL_USERNAME: nx.staging
    APP_ENV_POSTGRES_DATABASE: nx_seller_core
    APP_ENV_POSTGRES_HOST: nx-pgbouncer.nx-persistent.svc.cluster.local
    APP_ENV_POSTGRES_PORT: "5432"
    APP_ENV_POSTGRES_SESSION_DATABASE: nx_seller_core_session
    APP_ENV_POSTGRES_SESSION_HOST: nx-pgbouncer.nx-persistent.svc.cluster.local
    APP_ENV_POSTGRES_USERNAME: nx_seller_operator
    APP_ENV_TYPESENSE_HOST: nx-typesense.nx-search.svc.cluster.local
    APP_ENV_TYPESENSE_NODES: http:nx-typesense.nx-search.svc.cluster.local:8108
    APP_ENV_TYPESENSE_PORT: "8108"
    APP_ENV_TYPESENSE_PROTOCOL: http
    APP_ENV_WEBSOCKET_REDIS_CLUSTER_NODES: nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local:6379
    APP_ENV_WEBSOCKET_REDIS_MODE: cluster
    TZ: Asia/Ho_Chi_Minh
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: shared-config
    namespace: nx-backend
Secret nx-backend/nx-shared-secret:
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-shared-secret
    namespace: nx-backend
  stringData:
    secret:
      APP_ENV_BULLMQ_REDIS_PASSWORD: generated-nx-redis-password
      APP_ENV_CACHE_REDIS_PASSWORD: generated-nx-redis-password
      APP_ENV_KAFKA_SASL_PASSWORD: generated-nx-kafka-user-nx.staging-password
      APP_ENV_POSTGRES_PASSWORD: generated-nx-postgresql-app-secret-password
      APP_ENV_TYPESENSE_API_KEY: generated-nx-typesense-secret-password
      APP_ENV_WEBSOCKET_REDIS_PASSWORD: generated-nx-redis-password
  type: Opaque
