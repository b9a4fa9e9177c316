# What `pulumi preview` reads, without Secrets. Bind it to the user of a CI job that only previews: docs/clusters.md, "Rights for previews".
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: bana-data-layer-preview
rules:
  - apiGroups: [""]
    resources:
      [configmaps, limitranges, namespaces, nodes, persistentvolumeclaims, persistentvolumes, resourcequotas, services]
    verbs: [get, list]
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list]
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: [get, list]
  - apiGroups: [apps]
    resources: [daemonsets, deployments, statefulsets]
    verbs: [get, list]
  - apiGroups: [batch]
    resources: [cronjobs, jobs]
    verbs: [get, list]
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [get, list]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get, list]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterrolebindings]
    verbs: [get, list]
  - apiGroups: [scheduling.k8s.io]
    resources: [priorityclasses]
    verbs: [get, list]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get, list]
  # Objects of the operators.
  - apiGroups: [postgresql.cnpg.io, barmancloud.cnpg.io, kafka.strimzi.io, cert-manager.io, monitoring.coreos.com]
    resources: ["*"]
    verbs: [get, list]
