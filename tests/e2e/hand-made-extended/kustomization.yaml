# The hand-made layer after some time in use: the primary archives its WAL, and a tool in another namespace reads it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../hand-made, reports.yaml]
patches:
  - target: { kind: StatefulSet, name: nx-postgresql-primary }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/args/-, value: --archive_mode=on }
      - { op: add, path: /spec/template/spec/containers/0/args/-, value: --archive_command=/bin/true }
      - { op: add, path: /spec/template/spec/containers/0/args/-, value: --work_mem=12MB }
      - op: add
        path: /spec/template/spec/containers/-
        value:
          name: send-wal
          image: local.bana/debian-postgresql:17
          command: [sh, -c, "trap exit TERM INT; sleep 86400 & wait"]
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
