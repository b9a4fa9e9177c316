#!/bin/sh
# Runs the pooler's command, and keeps its user list equal to the mounted Secrets: after a rotation, this pod serves on if its successor
# cannot start.
set -eu

while sleep 10; do
  next=$USERLIST.next
  if USERLIST=$next sh "$(dirname "$0")/write-userlist.sh" && ! cmp -s "$next" "$USERLIST"; then
    mv "$next" "$USERLIST"
    kill -HUP $$
  fi
done &
exec "$@"
