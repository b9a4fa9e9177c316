Cluster nx-postgresql:
  spec.imagePullSecrets:
    - name: registry-login
  spec.inheritedMetadata.annotations.example.com/mesh: off
  spec.inheritedMetadata.labels.example.com/team: data
  spec.priorityClassName: data-stores
  spec.serviceAccountTemplate.metadata.annotations.eks.amazonaws.com/role-arn: arn:aws:iam::1:role/backups
CronJob nx-postgresql-drill:
  spec.jobTemplate.spec.template.metadata.annotations.example.com/mesh: off
  spec.jobTemplate.spec.template.metadata.labels.example.com/team: data
  spec.jobTemplate.spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.jobTemplate.spec.template.spec.priorityClassName: data-stores
  spec.jobTemplate.spec.template.spec.serviceAccountName: nx-data-layer
CronJob nx-redis-backup:
  spec.jobTemplate.spec.template.metadata.annotations.example.com/mesh: off
  spec.jobTemplate.spec.template.metadata.labels.example.com/team: data
  spec.jobTemplate.spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.jobTemplate.spec.template.spec.priorityClassName: data-stores
  spec.jobTemplate.spec.template.spec.serviceAccountName: nx-data-layer
CronJob nx-redis-restore:
  spec.jobTemplate.spec.template.metadata.annotations.example.com/mesh: off
  spec.jobTemplate.spec.template.metadata.labels.example.com/team: data
  spec.jobTemplate.spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.jobTemplate.spec.template.spec.priorityClassName: data-stores
  spec.jobTemplate.spec.template.spec.serviceAccountName: nx-data-layer
CronJob nx-typesense-backup:
  spec.jobTemplate.spec.template.metadata.annotations.example.com/mesh: off
  spec.jobTemplate.spec.template.metadata.labels.example.com/team: data
  spec.jobTemplate.spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.jobTemplate.spec.template.spec.priorityClassName: data-stores
  spec.jobTemplate.spec.template.spec.serviceAccountName: nx-data-layer
CronJob nx-typesense-restore:
  spec.jobTemplate.spec.template.metadata.annotations.example.com/mesh: off
  spec.jobTemplate.spec.template.metadata.labels.example.com/team: data
  spec.jobTemplate.spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.jobTemplate.spec.template.spec.priorityClassName: data-stores
  spec.jobTemplate.spec.template.spec.serviceAccountName: nx-data-layer
Deployment barman-cloud:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: plugin-barman-cloud
Deployment cert-manager:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: cert-manager
Deployment cert-manager-cainjector:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: cert-manager
Deployment cert-manager-webhook:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: cert-manager
Deployment cnpg-controller-manager:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: cnpg-manager
Deployment nx-debezium:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: nx-data-layer
Deployment nx-postgresql-watchdog:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: nx-postgresql-watchdog
Deployment nx-typesense-exporter:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: nx-data-layer
Job nx-debezium-init:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: nx-data-layer
Job nx-postgresql-cdc-init:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: nx-data-layer
Job nx-postgresql-init:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: nx-data-layer
Job nx-postgresql-store-check:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: nx-data-layer
Job nx-postgresql-trial:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: nx-data-layer
Job nx-redis-cluster-init:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: nx-data-layer
Job nx-redis-trial:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: nx-data-layer
Kafka Kafka-nx:
  spec.cruiseControl.template.pod.imagePullSecrets:
    - name: registry-login
  spec.cruiseControl.template.pod.metadata.annotations.example.com/mesh: off
  spec.cruiseControl.template.pod.metadata.labels.example.com/team: data
  spec.cruiseControl.template.pod.priorityClassName: data-stores
  spec.entityOperator.template.pod.imagePullSecrets:
    - name: registry-login
  spec.entityOperator.template.pod.metadata.annotations.example.com/mesh: off
  spec.entityOperator.template.pod.metadata.labels.example.com/team: data
  spec.entityOperator.template.pod.priorityClassName: data-stores
  spec.kafkaExporter.template.pod.imagePullSecrets:
    - name: registry-login
  spec.kafkaExporter.template.pod.metadata.annotations.example.com/mesh: off
  spec.kafkaExporter.template.pod.metadata.labels.example.com/team: data
  spec.kafkaExporter.template.pod.priorityClassName: data-stores
KafkaNodePool KafkaNodePool-controller:
  spec.template.pod.imagePullSecrets:
    - name: registry-login
  spec.template.pod.metadata.annotations.example.com/mesh: off
  spec.template.pod.metadata.labels.example.com/team: data
  spec.template.pod.priorityClassName: data-stores
KafkaNodePool KafkaNodePool-kafka:
  spec.template.pod.imagePullSecrets:
    - name: registry-login
  spec.template.pod.metadata.annotations.example.com/mesh: off
  spec.template.pod.metadata.labels.example.com/team: data
  spec.template.pod.priorityClassName: data-stores
Pooler nx-postgresql-pooler:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
Pooler nx-postgresql-pooler-session:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
ServiceAccount cert-manager:
  metadata.annotations.eks.amazonaws.com/role-arn: arn:aws:iam::1:role/backups
ServiceAccount cnpg-manager:
  metadata.annotations.eks.amazonaws.com/role-arn: arn:aws:iam::1:role/backups
ServiceAccount nx-broker-nx-data-layer:
  metadata.annotations.eks.amazonaws.com/role-arn: arn:aws:iam::1:role/backups
ServiceAccount nx-persistent-nx-data-layer:
  metadata.annotations.eks.amazonaws.com/role-arn: arn:aws:iam::1:role/backups
ServiceAccount nx-postgresql-watchdog:
  metadata.annotations.eks.amazonaws.com/role-arn: arn:aws:iam::1:role/backups
ServiceAccount nx-search-nx-data-layer:
  metadata.annotations.eks.amazonaws.com/role-arn: arn:aws:iam::1:role/backups
ServiceAccount plugin-barman-cloud:
  metadata.annotations.eks.amazonaws.com/role-arn: arn:aws:iam::1:role/backups
StatefulSet nx-redis:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: nx-data-layer
StatefulSet nx-redis-exporter:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: nx-data-layer
StatefulSet nx-typesense:
  spec.template.metadata.annotations.example.com/mesh: off
  spec.template.metadata.labels.example.com/team: data
  spec.template.spec.imagePullSecrets:
    - name: registry-login
  spec.template.spec.priorityClassName: data-stores
  spec.template.spec.serviceAccountName: nx-data-layer
