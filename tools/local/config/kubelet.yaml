apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
address: ${NODE_ADDRESS}
healthzBindAddress: 127.0.0.1
readOnlyPort: 0
authentication:
  anonymous: { enabled: false }
  webhook: { enabled: true }
  x509: { clientCAFile: "${CONTROL_PKI}/ca.crt" }
authorization: { mode: Webhook }
tlsCertFile: ${PKI}/kubelet.crt
tlsPrivateKeyFile: ${PKI}/kubelet.key
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
clusterDNS: ["${DNS_ADDRESS}"]
clusterDomain: ${CLUSTER_DOMAIN}
# An empty file: CoreDNS has no upstream name server.
resolvConf: /etc/resolv.conf
cgroupDriver: cgroupfs
cgroupRoot: /${CGROUP}
failCgroupV1: false
failSwapOn: false
enforceNodeAllocatable: []
makeIPTablesUtilChains: true
maxPods: 110
podPidsLimit: 4096
seccompDefault: true
serializeImagePulls: false
# Short backoff: images are never pulled, so a longer one has no benefit.
crashLoopBackOff: { maxContainerRestartPeriod: 20s }
featureGates: { KubeletCrashLoopBackOffMax: true }
nodeStatusUpdateFrequency: 5s
nodeStatusReportFrequency: 1m
syncFrequency: 20s
# Never garbage-collect images: they are imported once and cannot be pulled.
imageGCHighThresholdPercent: 100
# Absolute values: percentages would evict pods on a large disk that is mostly full.
evictionHard: { memory.available: 100Mi, nodefs.available: 500Mi, imagefs.available: 500Mi, nodefs.inodesFree: "1%" }
containerLogMaxSize: 10Mi
containerLogMaxFiles: 3
logging: { verbosity: 1 }
