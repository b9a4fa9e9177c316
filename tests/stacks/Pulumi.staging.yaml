# yaml-language-server: $schema=./stack.schema.json

config:
  bana-data-layer:cluster:
    context: bana-staging
    storageClass: csi-sc-vnpaycloud
  bana-data-layer:redis:
    # Disconnects a stalled client before its buffers crowd out the keys: docs/parameters.md.
    config: { maxmemory-clients: 25% }
  bana-data-layer:postgresql:
    # A fifth of the volume, so that one large query cannot fill it: docs/parameters.md.
    parameters: { temp_file_limit: 4GB }
