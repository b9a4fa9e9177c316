#!/bin/sh
# disconnect.sh ID: closes the connection of a client of this node, which frees its buffers. check.sh prints the ID.
set -eu
. "$(dirname "$0")/node.sh"

[ $# -eq 1 ] || fail "give the ID of one client, as the check prints it: sh /scripts/check.sh"
answer=$(myself client kill id "$1")
case $answer in
  1) log "client $1 is disconnected" ;;
  0) fail "$POD_NAME has no client $1. It may have disconnected already. Run the check again: sh /scripts/check.sh" ;;
  *) fail "client $1 was not disconnected: $answer" ;;
esac
