# Expected: an error that names the misspelt policy of the configuration.
apiVersion: v1
kind: Namespace
metadata:
  {
    name: shop,
    labels: { pod-security.kubernetes.io/enforce: privileged, pod-security.kubernetes.io/enforce-version: v1.34 },
  }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: deny, namespace: shop }
spec: { podSelector: {}, policyTypes: [Ingress, Egress] }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: logs, namespace: shop }
spec:
  selector: { matchLabels: { app: logs } }
  template:
    metadata: { labels: { app: logs } }
    spec:
      volumes: [{ name: v, hostPath: { path: /var/log } }]
      securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
      containers:
        [
          {
            name: c,
            image: "r.example/a:1",
            ports: [{ containerPort: 8080 }],
            securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } },
          },
        ]
