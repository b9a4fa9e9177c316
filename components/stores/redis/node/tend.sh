#!/bin/sh
# Keeps this node connected to its peers: carries out the lines of tend.awk on standard input.
set -eu
. "${0%/*}/node.sh"

while read -r step host known; do
  case $step in
    # A server that learns a peer's name does not save it until something else changes too. The next start needs all names,
    # to find peers whose address has changed.
    save) myself cluster saveconfig </dev/null ;;
    # A node learns a peer's new address only from that peer. If all addresses change together, no node can reach another.
    # CLUSTER MEET sends a known node this node's new address.
    meet)
      ip=$(address "$host")
      if [ -n "$ip" ] && [ "$ip" != "$known" ]; then myself cluster meet "$ip" "$PORT" ${BUS_PORT:+"$BUS_PORT"} </dev/null; fi
      ;;
    # A replica that learned its master's new address from another node goes on asking at the old one, and a master without
    # replicas refuses writes (github.com/redis/redis/issues/14633).
    follow) myself cluster replicate "$host" </dev/null ;;
  esac
done
