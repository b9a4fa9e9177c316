#!/bin/sh
# Prints each problem of the cluster, as this node sees it, on a line of its own with its fix, and exits 1 if one is a failure.
set -eu
. "$(dirname "$0")/node.sh"

scripts=$(dirname "$0")
percent=$(cat "$scripts/memory-percent")

# Redis refuses a script with this first line whenever it would refuse a write.
like_a_write='#!lua
return 1'

# memory HOST IP: prints the lines `memory` and `clients` of check.awk if the node is nearly full.
memory() {
  full=$(myself -h "$2" info memory 2>/dev/null | tr -d '\r' | awk -F : -v percent="$percent" '
    { info[$1] = $2 }
    END {
      used = info["used_memory"] - info["mem_not_counted_for_evict"]
      if (info["maxmemory"] > 0 && used * 100 > info["maxmemory"] * percent) printf "%.0f %s %s", used, info["maxmemory"], info["maxmemory_policy"]
    }')
  [ -n "$full" ] || return 0
  evictable=0
  [ "${full##* }" = noeviction ] || evictable=$(myself -h "$2" eval "$(cat "$scripts/evictable.lua")" 0 "${full##* }" 2>/dev/null | head -n 1)
  echo "memory $1 ${full% *} $evictable"
  # The connections of replication have the flags S and M.
  myself -h "$2" client list 2>/dev/null | awk -v host="$1" '
    { for (i = 1; i <= NF; i++) { at = index($i, "="); client[substr($i, 1, at - 1)] = substr($i, at + 1) } }
    !/^id=/ || client["flags"] ~ /[SM]/ { next }
    { bytes = client["tot-mem"] + 0; total += bytes }
    bytes > most { most = bytes; largest = client["id"] " " client["addr"] " " client["user"] " " client["cmd"] }
    END { if (most) printf "clients %s %.0f %.0f %s\n", host, total, most, largest }'
}

# Prints `resolves HOST IP` for every declared node, `runs HOST ZONE/MACHINE` for those that answer, and `writes HOST REPLY` for masters.
resolved() {
  # shellcheck disable=SC2013 # words of a line
  for host in $(cat "$scripts/hosts"); do
    {
      ip=$(address "$host")
      echo "resolves $host $ip"
      # syslog-ident holds the machine's name, see pods.ts.
      [ -n "$ip" ] || exit 0
      machine=$(myself -h "$ip" config get syslog-ident 2>/dev/null | tail -n 1)
      echo "runs $host $machine"
      # Each further question to a node that hangs would wait as long as this one.
      [ -n "$machine" ] || exit 0
      memory "$host" "$ip"
      if echo "$view" | grep -q " $ip:[^ ]* \(myself,\)\?master "; then
        echo "writes $host $(myself -h "$ip" eval "$like_a_write" 0 2>/dev/null | head -n 1)"
      fi
    } &
  done
  wait
}

# No answer would look like a cluster that has lost all slots.
if ! info=$(myself -e cluster info 2>&1) || ! view=$(myself -e cluster nodes 2>&1); then
  echo "failure: [redis-unhealthy] $POD_NAME does not tell the state of the cluster: $(echo "${view-$info}" | grep -m 1 . || echo no answer)." \
    "See why: kubectl logs --namespace nx-broker $POD_NAME --container redis --tail 20"
  exit 1
fi

{
  resolved
  echo "$info" | tr -d '\r' | sed 's/:/ /; s/^/info /'
  echo "$view" | sed 's/^/view /'
} | awk -v masters="$(cat "$scripts/masters")" -v replicas="$(cat "$scripts/replicas-per-master")" -v percent="$percent" \
  -f "$scripts/check.awk"
