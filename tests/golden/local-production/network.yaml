NetworkPolicy nx-backend/allow-egress-to-broker:
  "[2]":
    production: to strimzi.io/name=nx-kafka,strimzi.io/pool-name=kafka in nx-broker on TCP 9092
    other: to app.kubernetes.io/name=kafka in nx-broker on TCP 9092
NetworkPolicy nx-broker/allow-backup-to-object-store:
  "[1]":
    production: to 0.0.0.0/0 except 0.0.0.0/8,10.0.0.0/8,100.64.0.0/10,127.0.0.0/8,169.254.0.0/16,172.16.0.0/12,192.0.0.0/24,192.168.0.0/16,198.18.0.0/15,224.0.0.0/4,240.0.0.0/4 on TCP 443
    other: to all pods in object-store on TCP 7070
NetworkPolicy nx-broker/allow-cruise-control-from-entity-operator (in production only): null
NetworkPolicy nx-broker/allow-cruise-control-from-operator (in production only): null
NetworkPolicy nx-broker/allow-cruise-control-to-kafka (in production only): null
NetworkPolicy nx-broker/allow-entity-operator-to-api-server (in production only): null
NetworkPolicy nx-broker/allow-entity-operator-to-cruise-control (in production only): null
NetworkPolicy nx-broker/allow-entity-operator-to-kafka (in production only): null
NetworkPolicy nx-broker/allow-exporter-to-kafka (in production only): null
NetworkPolicy nx-broker/allow-exporter-to-redis (in production only): null
NetworkPolicy nx-broker/allow-from-search:
  "[0]":
    production: Ingress of strimzi.io/name=nx-kafka,strimzi.io/pool-name=kafka
    other: Ingress of app.kubernetes.io/name=kafka
NetworkPolicy nx-broker/allow-init-to-kafka (not in production):
  - Egress of app.kubernetes.io/name=kafka-init
  - to app.kubernetes.io/name=kafka in nx-broker on TCP 29092
NetworkPolicy nx-broker/allow-kafka-exporter-from-prometheus (in production only): null
NetworkPolicy nx-broker/allow-kafka-from-backend:
  "[0]":
    production: Ingress of strimzi.io/name=nx-kafka,strimzi.io/pool-name=kafka
    other: Ingress of app.kubernetes.io/name=kafka
NetworkPolicy nx-broker/allow-kafka-from-cruise-control (in production only): null
NetworkPolicy nx-broker/allow-kafka-from-entity-operator (in production only): null
NetworkPolicy nx-broker/allow-kafka-from-exporter (in production only): null
NetworkPolicy nx-broker/allow-kafka-from-init (not in production):
  - Ingress of app.kubernetes.io/name=kafka
  - from app.kubernetes.io/name=kafka-init in nx-broker on TCP 29092
NetworkPolicy nx-broker/allow-kafka-from-operator (in production only): null
NetworkPolicy nx-broker/allow-kafka-from-prometheus (in production only): null
NetworkPolicy nx-broker/allow-kafka-internal:
  "[0]":
    production: Ingress and Egress of strimzi.io/name=nx-kafka
    other: Ingress and Egress of app.kubernetes.io/name=kafka
  "[1]":
    production: from strimzi.io/name=nx-kafka in nx-broker on TCP 9090, TCP 9091
    other: from app.kubernetes.io/name=kafka in nx-broker on TCP 29092, TCP 9092, TCP 9093
  "[2]":
    production: to strimzi.io/name=nx-kafka in nx-broker on TCP 9090, TCP 9091
    other: to app.kubernetes.io/name=kafka in nx-broker on TCP 29092, TCP 9092, TCP 9093
NetworkPolicy nx-broker/allow-kafka-to-api-server (in production only): null
NetworkPolicy nx-broker/allow-redis-exporter-from-prometheus (in production only): null
NetworkPolicy nx-broker/allow-redis-from-exporter (in production only): null
NetworkPolicy nx-broker/allow-restore-to-object-store:
  "[1]":
    production: to 0.0.0.0/0 except 0.0.0.0/8,10.0.0.0/8,100.64.0.0/10,127.0.0.0/8,169.254.0.0/16,172.16.0.0/12,192.0.0.0/24,192.168.0.0/16,198.18.0.0/15,224.0.0.0/4,240.0.0.0/4 on TCP 443
    other: to all pods in object-store on TCP 7070
NetworkPolicy nx-persistent/allow-drill-to-object-store:
  "[1]":
    production: to 0.0.0.0/0 except 0.0.0.0/8,10.0.0.0/8,100.64.0.0/10,127.0.0.0/8,169.254.0.0/16,172.16.0.0/12,192.0.0.0/24,192.168.0.0/16,198.18.0.0/15,224.0.0.0/4,240.0.0.0/4 on TCP 443
    other: to all pods in object-store on TCP 7070
NetworkPolicy nx-persistent/allow-pgbouncer-from-prometheus (in production only): null
NetworkPolicy nx-persistent/allow-postgresql-from-prometheus (in production only): null
NetworkPolicy nx-persistent/allow-postgresql-to-object-store:
  "[1]":
    production: to 0.0.0.0/0 except 0.0.0.0/8,10.0.0.0/8,100.64.0.0/10,127.0.0.0/8,169.254.0.0/16,172.16.0.0/12,192.0.0.0/24,192.168.0.0/16,198.18.0.0/15,224.0.0.0/4,240.0.0.0/4 on TCP 443
    other: to all pods in object-store on TCP 7070
NetworkPolicy nx-persistent/allow-recovery-check-to-object-store:
  "[1]":
    production: to 0.0.0.0/0 except 0.0.0.0/8,10.0.0.0/8,100.64.0.0/10,127.0.0.0/8,169.254.0.0/16,172.16.0.0/12,192.0.0.0/24,192.168.0.0/16,198.18.0.0/15,224.0.0.0/4,240.0.0.0/4 on TCP 443
    other: to all pods in object-store on TCP 7070
NetworkPolicy nx-persistent/allow-store-check-to-object-store:
  "[1]":
    production: to 0.0.0.0/0 except 0.0.0.0/8,10.0.0.0/8,100.64.0.0/10,127.0.0.0/8,169.254.0.0/16,172.16.0.0/12,192.0.0.0/24,192.168.0.0/16,198.18.0.0/15,224.0.0.0/4,240.0.0.0/4 on TCP 443
    other: to all pods in object-store on TCP 7070
NetworkPolicy nx-search/allow-backup-to-object-store:
  "[1]":
    production: to 0.0.0.0/0 except 0.0.0.0/8,10.0.0.0/8,100.64.0.0/10,127.0.0.0/8,169.254.0.0/16,172.16.0.0/12,192.0.0.0/24,192.168.0.0/16,198.18.0.0/15,224.0.0.0/4,240.0.0.0/4 on TCP 443
    other: to all pods in object-store on TCP 7070
NetworkPolicy nx-search/allow-exporter-to-typesense (in production only): null
NetworkPolicy nx-search/allow-restore-to-object-store:
  "[1]":
    production: to 0.0.0.0/0 except 0.0.0.0/8,10.0.0.0/8,100.64.0.0/10,127.0.0.0/8,169.254.0.0/16,172.16.0.0/12,192.0.0.0/24,192.168.0.0/16,198.18.0.0/15,224.0.0.0/4,240.0.0.0/4 on TCP 443
    other: to all pods in object-store on TCP 7070
NetworkPolicy nx-search/allow-typesense-exporter-from-prometheus (in production only): null
NetworkPolicy nx-search/allow-typesense-from-exporter (in production only): null
NetworkPolicy nx-search/egress-nx-search:
  "[2]":
    production: to strimzi.io/name=nx-kafka,strimzi.io/pool-name=kafka in nx-broker on TCP 9092
    other: to app.kubernetes.io/name=kafka in nx-broker on TCP 9092
