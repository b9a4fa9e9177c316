apiVersion: v1
kind: Namespace
metadata:
  name: shop
  labels: { pod-security.kubernetes.io/enforce: restricted, pod-security.kubernetes.io/enforce-version: v1.34 }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: shop }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      automountServiceAccountToken: false
      containers:
        - name: web
          image: web:1
          ports: [{ containerPort: 8080 }]
          resources: { limits: { cpu: "1", memory: 1Gi } }
          securityContext:
            {
              runAsNonRoot: true,
              allowPrivilegeEscalation: false,
              readOnlyRootFilesystem: true,
              capabilities: { drop: [ALL] },
              seccompProfile: { type: RuntimeDefault },
            }
---
apiVersion: crd.antrea.io/v1beta1
kind: ClusterGroup
metadata: { name: ledger }
spec:
  namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: bank } }
  podSelector: { matchLabels: { app: ledger } }
---
apiVersion: crd.antrea.io/v1beta1
kind: ClusterNetworkPolicy
metadata: { name: other }
spec:
  priority: 5
  tier: securityops
  appliedTo: [{ group: ledger }]
  ingress: [{ action: Drop }]
  egress: [{ action: Drop }]
