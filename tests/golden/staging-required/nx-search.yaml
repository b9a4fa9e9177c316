ConfigMap nx-search/nx-search-worker:
  data.config.json:
    staging-offered: |
      {
        "collections": [
          {
            "name": "brands",
            "documents": "sale.brands",
            "schema": {
              "fields": [
                {
                  "name": "title",
                  "type": "string"
                }
              ]
            },
            "links": []
          }
        ],
        "comparisonHour": 2,
        "postgresql": {
          "host": "nx-postgresql-primary.nx-persistent.svc.cluster.local",
          "port": 5432,
          "database": "nx_seller_core",
          "logName": "nx-postgresql",
          "connections": 3
        },
        "kafka": {
          "brokers": [
            "nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9094",
            "nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9094",
            "nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9094"
          ],
          "usesTls": true,
          "mechanism": "SCRAM-SHA-512",
          "topicPrefix": "nx_seller_core"
        },
        "typesense": {
          "nodes": [
            "http://nx-typesense.nx-search.svc.cluster.local:8108"
          ],
          "memoryLimit": 2147483648
        },
        "metricsPort": 9464
      }
    other: |
      {
        "collections": [
          {
            "name": "brands",
            "documents": "sale.brands",
            "schema": {
              "fields": [
                {
                  "name": "title",
                  "type": "string"
                }
              ]
            },
            "links": []
          }
        ],
        "comparisonHour": 2,
        "postgresql": {
          "host": "nx-postgresql-primary.nx-persistent.svc.cluster.local",
          "port": 5432,
          "database": "nx_seller_core",
          "logName": "nx-postgresql",
          "connections": 3
        },
        "kafka": {
          "brokers": [
            "nx-kafka-0.nx-kafka-headless.nx-broker.svc.cluster.local:9094",
            "nx-kafka-1.nx-kafka-headless.nx-broker.svc.cluster.local:9094",
            "nx-kafka-2.nx-kafka-headless.nx-broker.svc.cluster.local:9094"
          ],
          "usesTls": true,
          "mechanism": "SCRAM-SHA-512",
          "topicPrefix": "nx_seller_core"
        },
        "typesense": {
          "nodes": [
            "https://nx-typesense.nx-search.svc.cluster.local:8108"
          ],
          "memoryLimit": 2147483648
        },
        "metricsPort": 9464
      }
Deployment nx-search/nx-search-worker:
  spec.template.metadata.annotations.checksum/files:
    staging-offered: 62cdef06bddfae8047dca229a86483e59912f1c25f67e40ea2f7477051e2edb5
    other: 651db79a68d7837910cb678cedfbf18bf34f02d03e5e56f830c3292dde5cc12d
Job nx-persistent/nx-postgresql-search-init:
  spec.template.spec.containers[search-init].env[PGSSLMODE]:
    other:
      name: PGSSLMODE
      value: verify-full
  spec.template.spec.containers[search-init].env[PGSSLROOTCERT]:
    other:
      name: PGSSLROOTCERT
      value: /tls/ca.crt
  spec.template.spec.containers[search-init].volumeMounts[tls]:
    other:
      mountPath: /tls
      name: tls
      readOnly: true
  spec.template.spec.volumes[tls]:
    other:
      configMap:
        name: nx-tls-ca
      name: tls
