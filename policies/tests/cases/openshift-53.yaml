# Expected: the Fix line names the configured DNS (openshift-dns, 5353), not kube-system and 53.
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
          to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: openshift-dns } } }],
          ports: [{ port: 53, protocol: UDP }, { port: 53 }],
        },
      ],
  }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: shop }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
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
apiVersion: apps/v1
kind: Deployment
metadata: { name: api, namespace: shop }
spec:
  selector: { matchLabels: { app: api } }
  template:
    metadata: { labels: { app: api } }
    spec:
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
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: out, namespace: shop }
spec:
  {
    podSelector: { matchLabels: { app: web } },
    policyTypes: [Egress],
    egress: [{ to: [{ podSelector: { matchLabels: { app: api } } }], ports: [{ port: 8080 }] }],
  }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: in, namespace: shop }
spec:
  {
    podSelector: { matchLabels: { app: api } },
    ingress: [{ from: [{ podSelector: { matchLabels: { app: web } } }], ports: [{ port: 8080 }] }],
  }
