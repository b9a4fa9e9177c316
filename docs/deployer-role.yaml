# The rights that a deployer of the stack `staging` needs inside the layer's six namespaces, in addition to preview-role.yaml.
# Bind this role with a RoleBinding in each namespace. A ClusterRoleBinding would expose every Secret in the cluster.
# The commands are in docs/install.md, "Deploy without cluster-admin".
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: bana-data-layer-deployer
rules:
  # The objects that the program declares. Pulumi uses server-side apply, so it does not need the verb `update`.
  - apiGroups: [""]
    resources: [configmaps, persistentvolumeclaims, secrets, serviceaccounts, services]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [apps]
    resources: [deployments, statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [batch]
    resources: [cronjobs, jobs]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [monitoring.coreos.com]
    resources: [podmonitors, prometheusrules]
    verbs: [get, list, watch, create, patch, delete]
  # An update follows each rollout, reports why it is stuck, and deletes pods that are stuck on an outdated template.
  # The takeover of an existing layer also labels its ReplicaSets and pods.
  - apiGroups: [""]
    resources: [endpoints, events]
    verbs: [get, list, watch]
  - apiGroups: [apps]
    resources: [replicasets]
    verbs: [get, list, watch, patch]
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, patch, delete]
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
  # Updates, `status` and `connect` query the servers. A connection over WebSocket needs the verb `get`.
  - apiGroups: [""]
    resources: [pods/exec, pods/portforward]
    verbs: [get, create]
