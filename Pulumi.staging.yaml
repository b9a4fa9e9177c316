# yaml-language-server: $schema=./stack.schema.json

config:
  bana-data-layer:cluster:
    context: bana-staging
    storageClass: csi-sc-vnpaycloud
