#!/bin/sh
# Runs beside the server and keeps the masters apart, and the pods of each shard: failovers, drains and rollouts may bring
# them together in one zone or on one machine. Only the first pod acts, since the plan waits for all nodes anyway.
set -eu
. "$(dirname "$0")/node.sh"
. "$(dirname "$0")/cluster.sh"

[ "${POD_NAME##*-}" = 0 ] || exit 0

# Exists from the reset of a replica until it follows its new master, so that a restart of this pod does not leave it out.
moving=$DATA/.moving-replica

# Prints the address, role and master of each node.
members() {
  myself cluster nodes 2>/dev/null | awk '{ print $2, $3, $4, $8 }' | sort
}

# Succeeds when nothing is left to move. Forming and enlarging the cluster is left to the init Job.
spread() {
  waits=0
  for _ in $(seq 100); do
    steps=$(plan 2>/dev/null) || return 1
    case $steps in
      done) resets=0; rm -f "$moving"; return 0 ;;
      promote*) waits=10 ;;
      *'cluster reset soft')
        # Each costs a full copy of a master's keys: give up on a plan that does not end.
        [ "$resets" -lt "$(wc -w <"$scripts/hosts")" ] || return 0
        resets=$((resets + 1)) waits=30
        : >"$moving"
        ;;
      run*) [ -e "$moving" ] || return 1 ;;
      wait*) waits=$((waits - 1)); [ "$waits" -ge 0 ] || return 1; sleep 1; continue ;;
      *) return 1 ;;
    esac
    # A failover pauses its master's writes: one that did not succeed is not repeated at once.
    case $steps in promote*) [ "$steps" != "$tried" ] || { sleep 60; return 1; } ;; esac
    tried=$steps
    carry_out "$steps" || return 1
  done
  return 1
}

last='' checked='' resets=0
while sleep 20; do
  now=$(members) tried=''
  # During a rollout they change all the time.
  if [ "$now" != "$last" ]; then
    last=$now checked=''
  elif [ -z "$checked" ] && spread; then
    checked=yes
  fi
done
