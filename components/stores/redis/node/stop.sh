#!/bin/sh
# preStop hook: hands a master's slots over to one of its replicas, so that they stay available. On the SIGTERM that
# follows, the server flushes its data and exits.
set -eu
. "$(dirname "$0")/node.sh"

setting() {
  myself config get "$1" | tail -n 1
}

# On the way to `tls.mode: required`, peers that have restarted have only the port with TLS.
if [ "$(setting tls-cluster)" = yes ]; then
  tls_port=$(setting tls-port)
  TLS_CA=$(setting tls-ca-cert-file)
  PORT=$tls_port
fi

id=$(myself cluster myid)

role() {
  myself role | head -n 1
}

# Prints the addresses of the replicas that answer.
replicas() {
  myself cluster nodes | awk -v id="$id" '$4 == id && $3 !~ /fail|noaddr/ { sub(/:[0-9]*@.*/, "", $2); print $2 }'
}

# followers [-h ADDRESS]: prints the number of replicas that follow this node, or that one.
followers() {
  myself "$@" info replication | grep -c '^slave[0-9]*:.*state=online' || :
}

# Succeeds if this node is a replica, and its master answers and has only one follower.
is_needed() {
  master=$(myself info replication | tr -d '\r' | sed -n 's/^master_host://p')
  [ -n "$master" ] && [ "$(followers -h "$master")" -eq 1 ]
}

# Starts a failover to the first replica that has all keys and accepts it. Redis itself would also promote one that is still
# waiting for its first copy, and all keys of the shard would be gone.
hand_over() {
  for ip in $(replicas); do
    if myself -h "$ip" info replication | grep -q '^master_link_status:up'; then
      [ "$(myself -h "$ip" cluster failover)" != OK ] || return 0
    fi
  done
}

before=$(followers)
seconds=0
while [ "$seconds" -lt 20 ] && [ "$(role)" = master ] && [ -n "$(replicas)" ]; do
  # Redis aborts a failover that does not complete within five seconds: try again every six.
  [ $((seconds % 6)) -gt 0 ] || hand_over
  seconds=$((seconds + 1))
  sleep 1
done

# A master without a replica refuses writes, and the other replicas can be late: one that hears of the failover from this node
# first stays with it until its next readiness probe.
while [ "$seconds" -lt 40 ] && [ "$before" -ge 2 ] && is_needed; do
  seconds=$((seconds + 1))
  sleep 1
done

# After the first copy from its master, a server ignores SIGTERM until it has written its append-only file: the pod would be
# killed at the end of its grace period.
while [ "$seconds" -lt 60 ] && myself info persistence | grep -q '^aof_rewrite_in_progress:1'; do
  seconds=$((seconds + 1))
  sleep 1
done
