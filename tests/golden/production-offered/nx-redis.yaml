RandomUuid nx-redis-tls-step (not in production-clients):
  keepers:
    mode: offered
Service nx-broker/nx-redis:
  spec.ports[redis-tls]:
    other:
      name: redis-tls
      port: 6380
      protocol: TCP
      targetPort: 6380
Service nx-broker/nx-redis-headless:
  spec.ports[redis-tls]:
    other:
      name: redis-tls
      port: 6380
      protocol: TCP
      targetPort: 6380
StatefulSet nx-broker/nx-redis:
  spec.template.metadata.annotations.bana.data/tls-mode:
    other: offered
  spec.template.metadata.annotations.checksum/tls:
    other: <of the certificates>
  spec.template.metadata.annotations.checksum/tls-step:
    other: 00000000-0000-4000-8000-000000000000
  spec.template.spec.containers[redis].args[18]:
    production-clients: --save
    other: --tls-port
  spec.template.spec.containers[redis].args[19]:
    production-clients: ""
    other: "6380"
  spec.template.spec.containers[redis].args[20]:
    production-clients: --cluster-require-full-coverage
    other: --cluster-port
  spec.template.spec.containers[redis].args[21]:
    production-clients: no
    other: "16379"
  spec.template.spec.containers[redis].args[22]:
    production-clients: --cluster-allow-replica-migration
    other: --tls-cert-file
  spec.template.spec.containers[redis].args[23]:
    production-clients: no
    other: /tls/tls.crt
  spec.template.spec.containers[redis].args[24]:
    production-clients: --cluster-announce-ip
    other: --tls-key-file
  spec.template.spec.containers[redis].args[25]:
    production-clients: $(POD_IP)
    other: /tls/tls.key
  spec.template.spec.containers[redis].args[26]:
    production-clients: --cluster-announce-hostname
    other: --tls-ca-cert-file
  spec.template.spec.containers[redis].args[27]:
    production-clients: $(POD_NAME).nx-redis-headless.nx-broker.svc.cluster.local
    other: /tls/ca.crt
  spec.template.spec.containers[redis].args[28]:
    production-clients: --cluster-preferred-endpoint-type
    other: --tls-auth-clients
  spec.template.spec.containers[redis].args[29]:
    production-clients: hostname
    other: no
  spec.template.spec.containers[redis].args[30]:
    production-clients: --syslog-ident
    other: --save
  spec.template.spec.containers[redis].args[31]:
    production-clients: $(ZONE)/$(NODE_NAME)
    other: ""
  spec.template.spec.containers[redis].args[32]:
    production-clients: --notify-keyspace-events
    other: --cluster-require-full-coverage
  spec.template.spec.containers[redis].args[33]:
    production-clients: Ex
    other: no
  spec.template.spec.containers[redis].args[34]:
    other: --cluster-allow-replica-migration
  spec.template.spec.containers[redis].args[35]:
    other: no
  spec.template.spec.containers[redis].args[36]:
    other: --cluster-announce-ip
  spec.template.spec.containers[redis].args[37]:
    other: $(POD_IP)
  spec.template.spec.containers[redis].args[38]:
    other: --cluster-announce-hostname
  spec.template.spec.containers[redis].args[39]:
    other: $(POD_NAME).nx-redis-headless.nx-broker.svc.cluster.local
  spec.template.spec.containers[redis].args[40]:
    other: --cluster-preferred-endpoint-type
  spec.template.spec.containers[redis].args[41]:
    other: hostname
  spec.template.spec.containers[redis].args[42]:
    other: --syslog-ident
  spec.template.spec.containers[redis].args[43]:
    other: $(ZONE)/$(NODE_NAME)
  spec.template.spec.containers[redis].args[44]:
    other: --maxmemory-clients
  spec.template.spec.containers[redis].args[45]:
    other: 25%
  spec.template.spec.containers[redis].ports[redis-tls]:
    other:
      containerPort: 6380
      name: redis-tls
      protocol: TCP
  spec.template.spec.containers[redis].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[tls]:
    other:
      name: tls
      secret:
        defaultMode: 288
        secretName: nx-redis-tls
