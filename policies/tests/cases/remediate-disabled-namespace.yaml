# Expected: remediation leaves the Deployment of a disabled namespace unchanged.
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: legacy }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      securityContext: {}
      containers: [{ name: c, image: "nginx:1.27", ports: [{ containerPort: 8080 }], securityContext: {} }]
