ConfigMap nx-search/nx-search-worker:
  data.config.json:
    production-offered: |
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
            "nx-kafka.nx-broker.svc.cluster.local:9094"
          ],
          "usesTls": true,
          "mechanism": "SCRAM-SHA-512",
          "topicPrefix": "nx_seller_core"
        },
        "typesense": {
          "nodes": [
            "http://nx-typesense-0.nx-typesense-headless.nx-search.svc.cluster.local:8108",
            "http://nx-typesense-1.nx-typesense-headless.nx-search.svc.cluster.local:8108",
            "http://nx-typesense-2.nx-typesense-headless.nx-search.svc.cluster.local:8108"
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
            "nx-kafka.nx-broker.svc.cluster.local:9094"
          ],
          "usesTls": true,
          "mechanism": "SCRAM-SHA-512",
          "topicPrefix": "nx_seller_core"
        },
        "typesense": {
          "nodes": [
            "https://nx-typesense-0.nx-typesense-headless.nx-search.svc.cluster.local:8108",
            "https://nx-typesense-1.nx-typesense-headless.nx-search.svc.cluster.local:8108",
            "https://nx-typesense-2.nx-typesense-headless.nx-search.svc.cluster.local:8108"
          ],
          "memoryLimit": 2147483648
        },
        "metricsPort": 9464
      }
Deployment nx-search/nx-search-worker:
  spec.template.metadata.annotations.checksum/files:
    production-offered: 859acfcdbdf0c8025318583986d5eadd861971f5e20f372b10f84a54cb3bb865
    other: fe91b8ee3be93058d8bdf0b5be0f0f658b8cca86f898f29c93874ce6870ed450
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
