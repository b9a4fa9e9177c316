Job nx-persistent/nx-postgresql-trial:
  spec.template.spec.containers[trial].image:
    staging: postgres:17-alpine
    other: ghcr.io/cloudnative-pg/postgresql:17.12-standard-trixie
  spec.template.spec.securityContext.fsGroup:
    staging: 70
    other: 26
  spec.template.spec.securityContext.runAsGroup:
    staging: 70
    other: 26
  spec.template.spec.securityContext.runAsUser:
    staging: 70
    other: 26
