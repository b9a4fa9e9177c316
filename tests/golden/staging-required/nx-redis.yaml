ConfigMap nx-broker/nx-redis:
  data.tls.conf:
    other: |
      tls-replication yes
      cluster-announce-port 6380
      tls-cluster yes
      port 0
Job nx-broker/nx-redis-cluster-init:
  spec.template.spec.containers[cluster-init].env[PORT].value:
    staging-offered: "6379"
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
    staging-offered: "6379"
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
    staging-offered: offered
    other: required
Secret nx-broker/nx-redis-secret:
  stringData.secret.port:
    staging-offered: "6379"
    other: "6380"
  stringData.secret.uri:
    staging-offered: redis://default:generated-nx-redis-password@nx-redis.nx-broker.svc.cluster.local:6379
    other: rediss://default:generated-nx-redis-password@nx-redis.nx-broker.svc.cluster.local:6380
Service nx-broker/nx-redis:
  spec.ports[redis]:
    staging-offered:
      name: redis
      port: 6379
      protocol: TCP
      targetPort: 6379
Service nx-broker/nx-redis-headless:
  spec.ports[redis]:
    staging-offered:
      name: redis
      port: 6379
      protocol: TCP
      targetPort: 6379
StatefulSet nx-broker/nx-redis:
  spec.template.metadata.annotations.bana.data/tls-mode:
    staging-offered: offered
    other: required
  spec.template.spec.containers[redis].args[16]:
    staging-offered: --port
    other: --tls-port
  spec.template.spec.containers[redis].args[17]:
    staging-offered: "6379"
    other: "6380"
  spec.template.spec.containers[redis].args[18]:
    staging-offered: --tls-port
    other: --cluster-port
  spec.template.spec.containers[redis].args[19]:
    staging-offered: "6380"
    other: "16379"
  spec.template.spec.containers[redis].args[20]:
    staging-offered: --cluster-port
    other: --tls-cert-file
  spec.template.spec.containers[redis].args[21]:
    staging-offered: "16379"
    other: /tls/tls.crt
  spec.template.spec.containers[redis].args[22]:
    staging-offered: --tls-cert-file
    other: --tls-key-file
  spec.template.spec.containers[redis].args[23]:
    staging-offered: /tls/tls.crt
    other: /tls/tls.key
  spec.template.spec.containers[redis].args[24]:
    staging-offered: --tls-key-file
    other: --tls-ca-cert-file
  spec.template.spec.containers[redis].args[25]:
    staging-offered: /tls/tls.key
    other: /tls/ca.crt
  spec.template.spec.containers[redis].args[26]:
    staging-offered: --tls-ca-cert-file
    other: --tls-auth-clients
  spec.template.spec.containers[redis].args[27]:
    staging-offered: /tls/ca.crt
    other: no
  spec.template.spec.containers[redis].args[28]:
    staging-offered: --tls-auth-clients
    other: --save
  spec.template.spec.containers[redis].args[29]:
    staging-offered: no
    other: ""
  spec.template.spec.containers[redis].args[30]:
    staging-offered: --save
    other: --cluster-require-full-coverage
  spec.template.spec.containers[redis].args[31]:
    staging-offered: ""
    other: no
  spec.template.spec.containers[redis].args[32]:
    staging-offered: --cluster-require-full-coverage
    other: --cluster-allow-replica-migration
  spec.template.spec.containers[redis].args[34]:
    staging-offered: --cluster-allow-replica-migration
    other: --cluster-announce-ip
  spec.template.spec.containers[redis].args[35]:
    staging-offered: no
    other: $(POD_IP)
  spec.template.spec.containers[redis].args[36]:
    staging-offered: --cluster-announce-ip
    other: --cluster-announce-hostname
  spec.template.spec.containers[redis].args[37]:
    staging-offered: $(POD_IP)
    other: $(POD_NAME).nx-redis-headless.nx-broker.svc.cluster.local
  spec.template.spec.containers[redis].args[38]:
    staging-offered: --cluster-announce-hostname
    other: --cluster-preferred-endpoint-type
  spec.template.spec.containers[redis].args[39]:
    staging-offered: $(POD_NAME).nx-redis-headless.nx-broker.svc.cluster.local
    other: hostname
  spec.template.spec.containers[redis].args[40]:
    staging-offered: --cluster-preferred-endpoint-type
    other: --syslog-ident
  spec.template.spec.containers[redis].args[41]:
    staging-offered: hostname
    other: $(ZONE)/$(NODE_NAME)
  spec.template.spec.containers[redis].args[42]:
    staging-offered: --syslog-ident
    other: --maxmemory-clients
  spec.template.spec.containers[redis].args[43]:
    staging-offered: $(ZONE)/$(NODE_NAME)
    other: 25%
  spec.template.spec.containers[redis].args[44]:
    staging-offered: --maxmemory-clients
  spec.template.spec.containers[redis].args[45]:
    staging-offered: 25%
  spec.template.spec.containers[redis].env[PORT].value:
    staging-offered: "6379"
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
    staging-offered:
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
    staging-offered: redis://nx-redis-$(ORDINAL).nx-redis-headless.nx-broker.svc.cluster.local:6379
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
