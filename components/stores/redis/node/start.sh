#!/bin/sh
# Starts a node with the server's arguments.
set -eu
. "$(dirname "$0")/node.sh"

# Locks the volume for this container. The server and its children inherit descriptor 9, so the lock is released only
# when the last of them has exited. So a pod that was deleted by force does not share its files with its successor.
lock_volume() {
  exec 9>"$DATA/.lock"
  if ! flock -n 9; then
    log "waiting for the previous server on this volume to exit"
    until flock -n 9; do sleep 1; done
  fi
}

# Nodes know each other by IP address, and pods' addresses change. Updates nodes.conf with the addresses that its host
# names resolve to now. A peer whose name does not resolve yet keeps its old address; tend.sh introduces it later. Redis 7.2
# to 7.4 do not start if a replica's shard id differs from its master's, as after an upgrade: without ids, they assign them.
repoint_peers() {
  conf=$DATA/nodes.conf
  [ -s "$conf" ] || return 0
  now=$(awk '{ split($2, at, ","); if (at[2] != "") print at[2] }' "$conf" |
    while read -r host; do echo "$host=$(address "$host")"; done | tr '\n' ' ')
  repointed=$(awk -v now="$now" -v ports="$PORT@${BUS_PORT:-$((PORT + 10000))}" '
    BEGIN {
      count = split(now, pairs, " ")
      for (i = 1; i <= count; i++) if (split(pairs[i], pair, "=") == 2 && pair[2] != "") ip[pair[1]] = pair[2]
    }
    {
      sub(/,shard-id=[0-9a-f]*/, "", $2)
      split($2, at, ",")
      if (at[2] in ip) {
        $2 = ip[at[2]] ":" ports substr($2, index($2, ","))
        sub(/,noaddr/, "", $3)
      }
      print
    }' "$conf")
  said=$(printf '%s\n' "$repointed" | dd of="$conf.new" conv=fsync 2>&1) || fail "nodes.conf cannot be written: $said"
  mv "$conf.new" "$conf"
}

# Writes the server's configuration file; the arguments are added to it.
write_configuration() {
  keep_password
  (umask 077 && printf '%s %s\n' requirepass "$(quoted "$password")" masterauth "$(quoted "$password")" >"$RUN/redis.conf")
  cat "${0%/*}/min-replicas-to-write" >"$RUN/min-replicas-to-write"
  echo "min-replicas-to-write $(content "$RUN/min-replicas-to-write")" >>"$RUN/redis.conf"
  [ ! -e "${0%/*}/tls.conf" ] || cat "${0%/*}/tls.conf" >>"$RUN/redis.conf"
  # Cluster clients reach a node before it is ready.
  each_login user >>"$RUN/redis.conf"
  # Unlike any declaration, so that the first probe compares the server with the one that is mounted by then.
  : >"$RUN/logins"
}

# Starts the scripts that run beside the server. A node without data must first rejoin the cluster.
start_helpers() {
  [ -s "$DATA/nodes.conf" ] || : >"$DATA/.without-data"
  if [ -e "$DATA/.without-data" ]; then beside rejoin.sh; fi
  beside spread.sh
}

# beside SCRIPT: runs it as no child of the server, which waits for the end of its children.
beside() {
  (sh "$(dirname "$0")/$1" 9>&- &)
}

lock_volume
repoint_peers
write_configuration
start_helpers
exec redis-server "$RUN/redis.conf" "$@"
