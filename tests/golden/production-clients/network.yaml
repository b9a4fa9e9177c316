NetworkPolicy analytics/allow-client-reports (not in production):
  - Egress of app.kubernetes.io/name=reports
  - to cnpg.io/podRole=pooler in nx-persistent on TCP 5432
  - to app.kubernetes.io/name=redis in nx-broker on TCP 6379
  - to strimzi.io/name=nx-kafka,strimzi.io/pool-name=kafka in nx-broker on TCP 9092
  - to app.kubernetes.io/name=typesense in nx-search on TCP 8108
NetworkPolicy analytics/allow-client-reports.dns (not in production):
  - Egress of app.kubernetes.io/name=reports
  - to all pods in kube-system on UDP 53, TCP 53
NetworkPolicy nx-broker/allow-kafka-from-clients (not in production):
  - Ingress of strimzi.io/name=nx-kafka,strimzi.io/pool-name=kafka
  - from app.kubernetes.io/name=reports in analytics on TCP 9092
NetworkPolicy nx-broker/allow-redis-from-clients (not in production):
  - Ingress of app.kubernetes.io/name=redis
  - from app.kubernetes.io/name=reports in analytics on TCP 6379
NetworkPolicy nx-persistent/allow-from-reconcile (not in production):
  - Ingress of cnpg.io/instanceRole=primary,cnpg.io/podRole=instance
  - from app.kubernetes.io/name=nx-postgresql-reconcile in nx-persistent on TCP 5432
NetworkPolicy nx-persistent/allow-postgresql-from-clients (not in production):
  - Ingress of cnpg.io/podRole=pooler
  - from app.kubernetes.io/name=reports in analytics on TCP 5432
NetworkPolicy nx-persistent/allow-reconcile-to-primary (not in production):
  - Egress of app.kubernetes.io/name=nx-postgresql-reconcile
  - to cnpg.io/instanceRole=primary,cnpg.io/podRole=instance in nx-persistent on TCP 5432
NetworkPolicy nx-search/allow-keys-to-typesense (not in production):
  - Egress of app.kubernetes.io/name=nx-typesense-keys
  - to app.kubernetes.io/name=typesense in nx-search on TCP 8108
NetworkPolicy nx-search/allow-typesense-from-clients (not in production):
  - Ingress of app.kubernetes.io/name=typesense
  - from app.kubernetes.io/name=reports in analytics on TCP 8108
NetworkPolicy nx-search/allow-typesense-from-keys (not in production):
  - Ingress of app.kubernetes.io/name=typesense
  - from app.kubernetes.io/name=nx-typesense-keys in nx-search on TCP 8108
