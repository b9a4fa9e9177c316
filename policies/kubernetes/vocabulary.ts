const capabilities = `ALL AUDIT_CONTROL AUDIT_READ AUDIT_WRITE BLOCK_SUSPEND BPF CHECKPOINT_RESTORE CHOWN DAC_OVERRIDE
  DAC_READ_SEARCH FOWNER FSETID IPC_LOCK IPC_OWNER KILL LEASE LINUX_IMMUTABLE MAC_ADMIN MAC_OVERRIDE MKNOD NET_ADMIN
  NET_BIND_SERVICE NET_BROADCAST NET_RAW PERFMON SETFCAP SETGID SETPCAP SETUID SYSLOG SYS_ADMIN SYS_BOOT SYS_CHROOT
  SYS_MODULE SYS_NICE SYS_PACCT SYS_PTRACE SYS_RAWIO SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG WAKE_ALARM`;

const constants = `0 true false default latest privileged baseline restricted Default Unmasked RuntimeDefault Localhost
  Unconfined ReadOnly ReadWrite TCP UDP SCTP Ingress Egress In NotIn Exists DoesNotExist 0.0.0.0/0 ::/0
  ClusterIP NodePort LoadBalancer ExternalName None kubernetes.io/metadata.name`;

const words: ReadonlySet<string> = new Set(`${capabilities} ${constants}`.split(/\s+/));

/** Whether a text is a constant of the Kubernetes API, rather than something that a user chose. */
export function isApiWord(text: string): boolean {
  return words.has(text);
}
