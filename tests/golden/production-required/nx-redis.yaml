ConfigMap nx-broker/nx-redis:
  data.tls.conf:
    other: |
      tls-replication yes
      cluster-announce-port 6380
      tls-cluster yes
      port 0
CronJob nx-broker/nx-redis-backup:
  spec.jobTemplate.spec.template.spec.containers[upload].env[PORT]:
    other:
      name: PORT
      value: "6380"
  spec.jobTemplate.spec.template.spec.containers[upload].env[BUS_PORT]:
    other:
      name: BUS_PORT
      value: "16379"
  spec.jobTemplate.spec.template.spec.containers[upload].env[TLS_CA]:
    other:
      name: TLS_CA
      value: /tls/ca.crt
  spec.jobTemplate.spec.template.spec.containers[upload].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.jobTemplate.spec.template.spec.initContainers[dump].env[PORT].value:
    production-offered: "6379"
    other: "6380"
  spec.jobTemplate.spec.template.spec.initContainers[dump].env[BUS_PORT]:
    other:
      name: BUS_PORT
      value: "16379"
  spec.jobTemplate.spec.template.spec.initContainers[dump].env[TLS_CA]:
    other:
      name: TLS_CA
      value: /tls/ca.crt
  spec.jobTemplate.spec.template.spec.initContainers[dump].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.jobTemplate.spec.template.spec.volumes[tls]:
    other:
      configMap:
        name: nx-tls-ca
      name: tls
CronJob nx-broker/nx-redis-restore:
  spec.jobTemplate.spec.template.spec.containers[restore].env[PORT].value:
    production-offered: "6379"
    other: "6380"
  spec.jobTemplate.spec.template.spec.containers[restore].env[BUS_PORT]:
    other:
      name: BUS_PORT
      value: "16379"
  spec.jobTemplate.spec.template.spec.containers[restore].env[TLS_CA]:
    other:
      name: TLS_CA
      value: /tls/ca.crt
  spec.jobTemplate.spec.template.spec.containers[restore].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.jobTemplate.spec.template.spec.initContainers[download].env[PORT]:
    other:
      name: PORT
      value: "6380"
  spec.jobTemplate.spec.template.spec.initContainers[download].env[BUS_PORT]:
    other:
      name: BUS_PORT
      value: "16379"
  spec.jobTemplate.spec.template.spec.initContainers[download].env[TLS_CA]:
    other:
      name: TLS_CA
      value: /tls/ca.crt
  spec.jobTemplate.spec.template.spec.initContainers[download].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.jobTemplate.spec.template.spec.volumes[tls]:
    other:
      configMap:
        name: nx-tls-ca
      name: tls
Job nx-broker/nx-redis-cluster-init:
  spec.template.spec.containers[cluster-init].env[PORT].value:
    production-offered: "6379"
    other: "6380"
  spec.template.spec.containers[cluster-init].env[BUS_PORT]:
    other:
      name: BUS_PORT
      value: "16379"
  spec.template.spec.containers[cluster-init].env[TLS_CA]:
    other:
      name: TLS_CA
      value: /tls/ca.crt
  spec.template.spec.containers[cluster-init].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[tls]:
    other:
      configMap:
        name: nx-tls-ca
      name: tls
Job nx-broker/nx-redis-logins:
  spec.template.spec.containers[apply-logins].env[PORT].value:
    production-offered: "6379"
    other: "6380"
  spec.template.spec.containers[apply-logins].env[BUS_PORT]:
    other:
      name: BUS_PORT
      value: "16379"
  spec.template.spec.containers[apply-logins].env[TLS_CA]:
    other:
      name: TLS_CA
      value: /tls/ca.crt
  spec.template.spec.containers[apply-logins].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[tls]:
    other:
      configMap:
        name: nx-tls-ca
      name: tls
RandomUuid nx-redis-tls-step:
  keepers.mode:
    production-offered: offered
    other: required
Secret nx-broker/nx-redis-secret:
  stringData.secret.port:
    production-offered: "6379"
    other: "6380"
  stringData.secret.uri:
    production-offered: redis://default:generated-nx-redis-password@nx-redis.nx-broker.svc.cluster.local:6379
    other: rediss://default:generated-nx-redis-password@nx-redis.nx-broker.svc.cluster.local:6380
Service nx-broker/nx-redis:
  spec.ports[redis]:
    production-offered:
      name: redis
      port: 6379
      protocol: TCP
      targetPort: 6379
Service nx-broker/nx-redis-headless:
  spec.ports[redis]:
    production-offered:
      name: redis
      port: 6379
      protocol: TCP
      targetPort: 6379
StatefulSet nx-broker/nx-redis:
  spec.template.metadata.annotations.bana.data/tls-mode:
    production-offered: offered
    other: required
  spec.template.spec.containers[redis].args[16]:
    production-offered: --port
    other: --tls-port
  spec.template.spec.containers[redis].args[17]:
    production-offered: "6379"
    other: "6380"
  spec.template.spec.containers[redis].args[18]:
    production-offered: --tls-port
    other: --cluster-port
  spec.template.spec.containers[redis].args[19]:
    production-offered: "6380"
    other: "16379"
  spec.template.spec.containers[redis].args[20]:
    production-offered: --cluster-port
    other: --tls-cert-file
  spec.template.spec.containers[redis].args[21]:
    production-offered: "16379"
    other: /tls/tls.crt
  spec.template.spec.containers[redis].args[22]:
    production-offered: --tls-cert-file
    other: --tls-key-file
  spec.template.spec.containers[redis].args[23]:
    production-offered: /tls/tls.crt
    other: /tls/tls.key
  spec.template.spec.containers[redis].args[24]:
    production-offered: --tls-key-file
    other: --tls-ca-cert-file
  spec.template.spec.containers[redis].args[25]:
    production-offered: /tls/tls.key
    other: /tls/ca.crt
  spec.template.spec.containers[redis].args[26]:
    production-offered: --tls-ca-cert-file
    other: --tls-auth-clients
  spec.template.spec.containers[redis].args[27]:
    production-offered: /tls/ca.crt
    other: no
  spec.template.spec.containers[redis].args[28]:
    production-offered: --tls-auth-clients
    other: --save
  spec.template.spec.containers[redis].args[29]:
    production-offered: no
    other: ""
  spec.template.spec.containers[redis].args[30]:
    production-offered: --save
    other: --cluster-require-full-coverage
  spec.template.spec.containers[redis].args[31]:
    production-offered: ""
    other: no
  spec.template.spec.containers[redis].args[32]:
    production-offered: --cluster-require-full-coverage
    other: --cluster-allow-replica-migration
  spec.template.spec.containers[redis].args[34]:
    production-offered: --cluster-allow-replica-migration
    other: --cluster-announce-ip
  spec.template.spec.containers[redis].args[35]:
    production-offered: no
    other: $(POD_IP)
  spec.template.spec.containers[redis].args[36]:
    production-offered: --cluster-announce-ip
    other: --cluster-announce-hostname
  spec.template.spec.containers[redis].args[37]:
    production-offered: $(POD_IP)
    other: $(POD_NAME).nx-redis-headless.nx-broker.svc.cluster.local
  spec.template.spec.containers[redis].args[38]:
    production-offered: --cluster-announce-hostname
    other: --cluster-preferred-endpoint-type
  spec.template.spec.containers[redis].args[39]:
    production-offered: $(POD_NAME).nx-redis-headless.nx-broker.svc.cluster.local
    other: hostname
  spec.template.spec.containers[redis].args[40]:
    production-offered: --cluster-preferred-endpoint-type
    other: --syslog-ident
  spec.template.spec.containers[redis].args[41]:
    production-offered: hostname
    other: $(ZONE)/$(NODE_NAME)
  spec.template.spec.containers[redis].args[42]:
    production-offered: --syslog-ident
    other: --maxmemory-clients
  spec.template.spec.containers[redis].args[43]:
    production-offered: $(ZONE)/$(NODE_NAME)
    other: 25%
  spec.template.spec.containers[redis].args[44]:
    production-offered: --maxmemory-clients
  spec.template.spec.containers[redis].args[45]:
    production-offered: 25%
  spec.template.spec.containers[redis].env[PORT].value:
    production-offered: "6379"
    other: "6380"
  spec.template.spec.containers[redis].env[BUS_PORT]:
    other:
      name: BUS_PORT
      value: "16379"
  spec.template.spec.containers[redis].env[TLS_CA]:
    other:
      name: TLS_CA
      value: /tls/ca.crt
  spec.template.spec.containers[redis].ports[redis]:
    production-offered:
      containerPort: 6379
      name: redis
      protocol: TCP
  spec.template.spec.containers[redis].ports[redis-off]:
    other:
      containerPort: 6379
      name: redis-off
      protocol: TCP
StatefulSet nx-broker/nx-redis-exporter:
  spec.template.spec.containers[exporter].env[REDIS_ADDR].value:
    production-offered: redis://nx-redis-$(ORDINAL).nx-redis-headless.nx-broker.svc.cluster.local:6379
    other: rediss://nx-redis-$(ORDINAL).nx-redis-headless.nx-broker.svc.cluster.local:6380
  spec.template.spec.containers[exporter].env[REDIS_EXPORTER_TLS_CA_CERT_FILE]:
    other:
      name: REDIS_EXPORTER_TLS_CA_CERT_FILE
      value: /tls/ca.crt
  spec.template.spec.containers[exporter].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[tls]:
    other:
      configMap:
        name: nx-tls-ca
      name: tls
