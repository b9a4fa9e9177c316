# yaml-language-server: $schema=./node_modules/bana-data-layer/dist/stack.schema.json

config:
  bana-data-layer:cluster: {}
