apiVersion: v1
kind: Namespace
metadata: { name: reports }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: reports, namespace: reports }
spec:
  serviceName: reports
  selector: { matchLabels: { app: reports } }
  template:
    metadata: { labels: { app: reports } }
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: { runAsNonRoot: true, runAsUser: 70, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: reports
          image: local.bana/debian-postgresql:17
          command: [sleep, "86400"]
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
---
apiVersion: v1
kind: Service
metadata: { name: for-reports, namespace: nx-persistent }
spec: { selector: { app: nx-postgresql-primary }, ports: [{ port: 5432 }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: for-reports, namespace: nx-persistent }
spec:
  podSelector: { matchLabels: { app: nx-postgresql-primary } }
  policyTypes: [Ingress]
  ingress:
    - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: reports } } }]
      ports: [{ port: 5432 }]
