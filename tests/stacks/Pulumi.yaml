name: bana-data-layer
description: PostgreSQL, Redis, Kafka, Typesense and Debezium of BANA on Kubernetes
runtime:
  name: nodejs
  options:
    # Node strips the types by itself.
    typescript: false
main: ../../index.ts
# Older ones exit with 0 when a wait after an update fails.
requiredPulumiVersion: ">=3.238.0"
# The settings under bana-data-layer: are described in docs/configuration.md, and checked by the program.
config:
  pulumi:disable-default-providers:
    - kubernetes
