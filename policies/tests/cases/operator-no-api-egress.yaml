# Expected: network says that a pod with a role and a token cannot reach the API server.
apiVersion: v1
kind: Namespace
metadata:
  {
    name: shop,
    labels: { pod-security.kubernetes.io/enforce: restricted, pod-security.kubernetes.io/enforce-version: v1.34 },
  }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: deny, namespace: shop }
spec: { podSelector: {}, policyTypes: [Ingress, Egress] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: dns, namespace: shop }
spec:
  {
    podSelector: {},
    policyTypes: [Egress],
    egress:
      [
        {
          to:
            [
              {
                namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } },
                podSelector: { matchLabels: { k8s-app: kube-dns } },
              },
            ],
          ports: [{ port: 53, protocol: UDP }, { port: 53 }],
        },
      ],
  }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: operator, namespace: shop }
spec:
  selector: { matchLabels: { app: operator } }
  template:
    metadata: { labels: { app: operator } }
    spec:
      serviceAccountName: operator
      automountServiceAccountToken: true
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
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: operator, namespace: shop }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: operator, namespace: shop }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects: [{ kind: ServiceAccount, name: operator, namespace: shop }]
