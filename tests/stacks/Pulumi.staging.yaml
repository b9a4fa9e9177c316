config:
  bana-data-layer:cluster:
    context: bana-staging
    storageClass: csi-sc-vnpaycloud
