# Prometheus and Alertmanager, which read every PodMonitor and PrometheusRule of the cluster.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: prometheus
  namespace: monitoring
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: bana:prometheus
rules:
  - apiGroups: [""]
    resources: [endpoints, nodes, pods, services]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [nodes/proxy]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: bana:prometheus
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: bana:prometheus }
subjects:
  - { kind: ServiceAccount, name: prometheus, namespace: monitoring }
---
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata:
  name: bana
  namespace: monitoring
spec:
  image: ${PROMETHEUS_IMAGE}
  version: v2.53.3
  replicas: 1
  serviceAccountName: prometheus
  scrapeInterval: 15s
  evaluationInterval: 15s
  retention: 2d
  podMonitorSelector: {}
  podMonitorNamespaceSelector: {}
  ruleSelector: {}
  ruleNamespaceSelector: {}
  # For targets that are found by annotations of their Service, as in the configuration of Prometheus' own Helm chart, and for
  # the kubelets.
  additionalScrapeConfigs: { name: annotated-services, key: scrape.yaml }
  alerting:
    alertmanagers:
      - { namespace: monitoring, name: alertmanager-operated, port: web }
  resources:
    requests: { cpu: 50m, memory: 128Mi }
    limits: { memory: 768Mi }
---
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata:
  name: bana
  namespace: monitoring
spec:
  image: ${ALERTMANAGER_IMAGE}
  version: v0.28.1
  replicas: 1
  resources:
    requests: { cpu: 10m, memory: 32Mi }
    limits: { memory: 128Mi }
---
apiVersion: v1
kind: Secret
metadata:
  name: annotated-services
  namespace: monitoring
stringData:
  scrape.yaml: |
    - job_name: annotated-services
      kubernetes_sd_configs: [{ role: endpoints }]
      relabel_configs:
        - source_labels: [__meta_kubernetes_service_annotation_prometheus_io_scrape]
          action: keep
          regex: "true"
        - source_labels: [__meta_kubernetes_service_annotation_prometheus_io_path]
          regex: (.+)
          target_label: __metrics_path__
        - source_labels: [__address__, __meta_kubernetes_service_annotation_prometheus_io_port]
          regex: (.+?)(?::\d+)?;(\d+)
          replacement: $1:$2
          target_label: __address__
        - action: labelmap
          regex: __meta_kubernetes_service_annotation_prometheus_io_param_(.+)
          replacement: __param_$1
        - { source_labels: [__meta_kubernetes_namespace], target_label: namespace }
    # The containers' memory, through the API server.
    - job_name: cadvisor
      kubernetes_sd_configs: [{ role: node }]
      scheme: https
      tls_config: { ca_file: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt }
      authorization: { credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token }
      relabel_configs:
        - { target_label: __address__, replacement: "kubernetes.default.svc:443" }
        - source_labels: [__meta_kubernetes_node_name]
          replacement: /api/v1/nodes/$1/proxy/metrics/cadvisor
          target_label: __metrics_path__
      metric_relabel_configs:
        - { source_labels: [__name__], action: keep, regex: container_memory_rss }
