Deployment nx-broker/nx-kafka-exporter:
  spec.template.spec.containers[exporter].args[0]:
    staging-offered: --kafka.server=nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:29092
    other: --kafka.server=nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:29094
  spec.template.spec.containers[exporter].args[1]:
    staging-offered: --kafka.server=nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:29092
    other: --kafka.server=nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:29094
  spec.template.spec.containers[exporter].args[2]:
    staging-offered: --kafka.server=nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:29092
    other: --kafka.server=nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:29094
  spec.template.spec.containers[exporter].args[4]:
    other: --tls.enabled
  spec.template.spec.containers[exporter].args[5]:
    other: --tls.ca-file=/tls/ca.crt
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
Job nx-broker/nx-kafka-acls:
  spec.template.spec.containers[acls].env[BOOTSTRAP].value:
    staging-offered: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:29092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:29092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:29092
    other: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:29094,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:29094,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:29094
  spec.template.spec.containers[acls].env[TLS_CA]:
    other:
      name: TLS_CA
      value: /tls/ca.crt
  spec.template.spec.containers[acls].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[tls]:
    other:
      configMap:
        name: nx-tls-ca
      name: tls
Job nx-broker/nx-kafka-scram-init:
  spec.template.spec.containers[users].env[BOOTSTRAP].value:
    staging-offered: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:29092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:29092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:29092
    other: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:29094,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:29094,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:29094
  spec.template.spec.containers[users].env[TLS_CA]:
    other:
      name: TLS_CA
      value: /tls/ca.crt
  spec.template.spec.containers[users].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[tls]:
    other:
      configMap:
        name: nx-tls-ca
      name: tls
Secret nx-broker/nx-kafka-user-nx.staging:
  stringData.secret.bootstrap.servers:
    staging-offered: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9092
    other: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9094,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9094,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9094
  stringData.secret.security.protocol:
    staging-offered: SASL_PLAINTEXT
    other: SASL_SSL
Secret nx-broker/nx-kafka-user-reports:
  stringData.secret.bootstrap.servers:
    staging-offered: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9092
    other: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9094,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9094,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9094
  stringData.secret.security.protocol:
    staging-offered: SASL_PLAINTEXT
    other: SASL_SSL
Secret nx-search/nx-kafka-user-nx.debezium:
  stringData.secret.bootstrap.servers:
    staging-offered: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9092
    other: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9094,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9094,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9094
  stringData.secret.security.protocol:
    staging-offered: SASL_PLAINTEXT
    other: SASL_SSL
Secret nx-search/nx-kafka-user-nx.search-worker:
  stringData.secret.bootstrap.servers:
    staging-offered: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9092,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9092
    other: nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9094,nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9094,nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9094
  stringData.secret.security.protocol:
    staging-offered: SASL_PLAINTEXT
    other: SASL_SSL
Service nx-broker/nx-kafka:
  spec.ports[internal]:
    staging-offered:
      name: internal
      port: 29092
      protocol: TCP
      targetPort: 29092
  spec.ports[client]:
    staging-offered:
      name: client
      port: 9092
      protocol: TCP
      targetPort: 9092
Service nx-broker/nx-kafka-headless:
  spec.ports[internal]:
    staging-offered:
      name: internal
      port: 29092
      protocol: TCP
      targetPort: 29092
  spec.ports[client]:
    staging-offered:
      name: client
      port: 9092
      protocol: TCP
      targetPort: 9092
  spec.ports[controller]:
    staging-offered:
      name: controller
      port: 9093
      protocol: TCP
      targetPort: 9093
StatefulSet nx-broker/nx-kafka:
  spec.template.metadata.annotations.bana.data/tls-mode:
    staging-offered: offered
    other: required
  spec.template.spec.containers[kafka].env[CLIENT_CONFIG]:
    other:
      name: CLIENT_CONFIG
      value: /scripts/tools.properties
  spec.template.spec.containers[kafka].env[TOOLS_PORT]:
    other:
      name: TOOLS_PORT
      value: "29094"
  spec.template.spec.containers[kafka].livenessProbe.tcpSocket.port:
    staging-offered: client
    other: client-tls
  spec.template.spec.containers[kafka].ports[internal]:
    staging-offered:
      containerPort: 29092
      name: internal
      protocol: TCP
  spec.template.spec.containers[kafka].ports[client]:
    staging-offered:
      containerPort: 9092
      name: client
      protocol: TCP
  spec.template.spec.containers[kafka].ports[controller]:
    staging-offered:
      containerPort: 9093
      name: controller
      protocol: TCP
  spec.template.spec.containers[kafka].ports[internal-off]:
    other:
      containerPort: 29092
      name: internal-off
      protocol: TCP
  spec.template.spec.containers[kafka].ports[client-off]:
    other:
      containerPort: 9092
      name: client-off
      protocol: TCP
  spec.template.spec.containers[kafka].ports[controller-off]:
    other:
      containerPort: 9093
      name: controller-off
      protocol: TCP
  spec.template.spec.containers[kafka].startupProbe.tcpSocket.port:
    staging-offered: client
    other: client-tls
  spec.template.spec.initContainers[kafka-init-config].env[BROKER_LISTENERS].value:
    staging-offered: INTERNAL:29092 INTERNAL_TLS:29094 CLIENT:9092 CLIENT_TLS:9094
    other: INTERNAL:29092 INTERNAL_TLS:29094 CLIENT_TLS:9094
  spec.template.spec.initContainers[kafka-init-config].env[TLS_PROPERTIES].value:
    staging-offered: |
      controller.listener.names=CONTROLLER,CONTROLLER_TLS
      controller.quorum.voters=0@nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9093,1@nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9093,2@nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9093
      inter.broker.listener.name=INTERNAL
      listener.security.protocol.map=INTERNAL:PLAINTEXT,CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT,INTERNAL_TLS:SSL,CLIENT_TLS:SASL_SSL,CONTROLLER_TLS:SSL
      ssl.keystore.location=/tls/tls-combined.pem
      ssl.keystore.type=PEM
      ssl.truststore.location=/tls/ca.crt
      ssl.truststore.type=PEM
    other: |
      controller.listener.names=CONTROLLER_TLS,CONTROLLER
      controller.quorum.voters=0@nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9095,1@nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9095,2@nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9095
      inter.broker.listener.name=INTERNAL_TLS
      listener.security.protocol.map=INTERNAL:PLAINTEXT,CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT,INTERNAL_TLS:SSL,CLIENT_TLS:SASL_SSL,CONTROLLER_TLS:SSL
      ssl.keystore.location=/tls/tls-combined.pem
      ssl.keystore.type=PEM
      ssl.truststore.location=/tls/ca.crt
      ssl.truststore.type=PEM
  spec.template.spec.initContainers[kafka-init-config].env[CLIENT_CONFIG]:
    other:
      name: CLIENT_CONFIG
      value: /scripts/tools.properties
  spec.template.spec.initContainers[kafka-init-config].env[TOOLS_PORT]:
    other:
      name: TOOLS_PORT
      value: "29094"
