#!/bin/sh
# Prints each problem of the cluster, as this node sees it, on a line of its own with its fix, and exits 1 if there is any.
set -eu
. "$(dirname "$0")/node.sh"

scripts=$(dirname "$0")

# Redis refuses a script with this first line whenever it would refuse a write.
like_a_write='#!lua
return 1'

# Prints `resolves HOST IP` for every declared node, `runs HOST ZONE/MACHINE` for those that answer, and `writes HOST REPLY` for masters.
resolved() {
  # shellcheck disable=SC2013 # words of a line
  for host in $(cat "$scripts/hosts"); do
    {
      ip=$(address "$host")
      echo "resolves $host $ip"
      # syslog-ident holds the machine's name, see pods.ts.
      [ -z "$ip" ] || echo "runs $host $(myself -h "$ip" config get syslog-ident 2>/dev/null | tail -n 1)"
      if [ -n "$ip" ] && echo "$view" | grep -q " $ip:[^ ]* \(myself,\)\?master "; then
        echo "writes $host $(myself -h "$ip" eval "$like_a_write" 0 2>/dev/null | head -n 1)"
      fi
    } &
  done
  wait
}

# No answer would look like a cluster that has lost all slots.
if ! info=$(myself -e cluster info 2>&1) || ! view=$(myself -e cluster nodes 2>&1); then
  echo "$POD_NAME does not tell the state of the cluster: $(echo "${view-$info}" | grep -m 1 . || echo no answer)." \
    "See why: kubectl logs --namespace nx-broker $POD_NAME --container redis --tail 20"
  exit 1
fi

{
  resolved
  echo "$info" | tr -d '\r' | sed 's/:/ /; s/^/info /'
  echo "$view" | sed 's/^/view /'
} | awk -v masters="$(cat "$scripts/masters")" -v replicas="$(cat "$scripts/replicas-per-master")" -f "$scripts/check.awk"
