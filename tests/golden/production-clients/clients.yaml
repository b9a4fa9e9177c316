Secret analytics/nx-client-reports (not in production):
  apiVersion: v1
  kind: Secret
  metadata:
    labels:
      app.kubernetes.io/managed-by: pulumi
      app.kubernetes.io/part-of: bana-data-layer
    name: nx-client-reports
    namespace: analytics
  stringData:
    secret:
      APP_ENV_BULLMQ_REDIS_CLUSTER_NODES: nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-3.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-4.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-5.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-6.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-7.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-8.nx-redis-headless.nx-broker.svc.cluster.local:6379
      APP_ENV_BULLMQ_REDIS_MODE: cluster
      APP_ENV_BULLMQ_REDIS_PASSWORD: generated-nx-redis-client-reports-password
      APP_ENV_BULLMQ_REDIS_USERNAME: reports
      APP_ENV_CACHE_REDIS_CLUSTER_NODES: nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-3.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-4.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-5.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-6.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-7.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-8.nx-redis-headless.nx-broker.svc.cluster.local:6379
      APP_ENV_CACHE_REDIS_MODE: cluster
      APP_ENV_CACHE_REDIS_PASSWORD: generated-nx-redis-client-reports-password
      APP_ENV_CACHE_REDIS_USERNAME: reports
      APP_ENV_KAFKA_BROKERS: nx-kafka.nx-broker.svc.cluster.local:9092
      APP_ENV_KAFKA_SASL_ENABLE: "true"
      APP_ENV_KAFKA_SASL_MECHANISM: SCRAM-SHA-512
      APP_ENV_KAFKA_SASL_PASSWORD: generated-nx-kafka-user-reports-password
      APP_ENV_KAFKA_SASL_USERNAME: reports
      APP_ENV_POSTGRES_DATABASE: nx_seller_core
      APP_ENV_POSTGRES_HOST: nx-pgbouncer.nx-persistent.svc.cluster.local
      APP_ENV_POSTGRES_PASSWORD: generated-nx-postgresql-client-reports-password
      APP_ENV_POSTGRES_PORT: "5432"
      APP_ENV_POSTGRES_SESSION_DATABASE: nx_seller_core
      APP_ENV_POSTGRES_SESSION_HOST: nx-pgbouncer-session.nx-persistent.svc.cluster.local
      APP_ENV_POSTGRES_USERNAME: reports
      APP_ENV_TYPESENSE_API_KEY: generated-nx-typesense-client-reports-password
      APP_ENV_TYPESENSE_HOST: nx-typesense.nx-search.svc.cluster.local
      APP_ENV_TYPESENSE_NODES: http:nx-typesense.nx-search.svc.cluster.local:8108
      APP_ENV_TYPESENSE_PORT: "8108"
      APP_ENV_TYPESENSE_PROTOCOL: http
      APP_ENV_WEBSOCKET_REDIS_CLUSTER_NODES: nx-redis-0.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-1.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-2.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-3.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-4.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-5.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-6.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-7.nx-redis-headless.nx-broker.svc.cluster.local:6379,nx-redis-8.nx-redis-headless.nx-broker.svc.cluster.local:6379
      APP_ENV_WEBSOCKET_REDIS_MODE: cluster
      APP_ENV_WEBSOCKET_REDIS_PASSWORD: generated-nx-redis-client-reports-password
      APP_ENV_WEBSOCKET_REDIS_USERNAME: reports
      TZ: Asia/Ho_Chi_Minh
  type: Opaque
