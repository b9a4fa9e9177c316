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
apiVersion: projectcalico.org/v3
kind: GlobalNetworkPolicy
metadata: { name: other }
spec:
  selector: (app == "ledger" && projectcalico.org/namespace == "bank")
  ingress: [{ action: Allow, protocol: TCP, destination: { ports: [5432] } }]
  egress: [{ action: Allow, protocol: UDP, destination: { ports: [53] } }]
