apiVersion: v1
kind: Namespace
metadata:
  name: shop
  labels: { pod-security.kubernetes.io/enforce: restricted, pod-security.kubernetes.io/enforce-version: v1.34 }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: deny, namespace: shop }
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: { name: metrics, namespace: shop }
spec:
  hostNetwork: true
  securityContext: { runAsUser: 0 }
---
apiVersion: opentelemetry.io/v1beta1
kind: OpenTelemetryCollector
metadata: { name: logs, namespace: shop }
spec:
  mode: daemonset
  hostNetwork: true
  volumes: [{ name: logs, hostPath: { path: /var/log } }]
