#!/bin/sh
# Gives all nodes the declared logins at once. A node would find them by itself, but only when the kubelet has updated its Secret,
# which takes about a minute. So one that is away is left out.
set -eu
. "$(dirname "$0")/common.sh"
. "$(dirname "$0")/logins.sh"

answers() {
  [ "$(ask "$mounted_password" -h "$1" ping 2>&1 </dev/null)" = PONG ]
}

# Network policies may open a new pod's connections only after some seconds.
until answers "$HOST"; do
  log "waiting for $HOST"
  sleep 1
done
for node in $HOSTS; do
  if answers "$node" || answers "$node"; then
    said=$(apply_logins ask "$mounted_password" -h "$node" 2>&1) || fail "$node does not accept the logins: $said"
  else
    log "$node does not answer, and gets the logins when it is back"
  fi
done
