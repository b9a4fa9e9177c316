#!/bin/sh
# Has Redis read the given arguments. Fails with its message, whose last lines are the directive and the reason.
set -eu

# The process that reads the arguments ends when the server has moved to the background, where it ends with the container.
said=$(redis-server "$@" --daemonize yes --port 0 --unixsocket /tmp/socket --pidfile /tmp/pid --dir /tmp 2>&1) && exit
echo "Redis rejects redis.config: $(printf '%s\n' "$said" | tail -n 2 | tr '\n' ' ')" >&2
exit 1
