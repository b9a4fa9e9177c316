#!/bin/sh
# Readiness: the node has loaded its data, and a restarted replica follows its master again, so that a rollout never takes
# the last replica that does. Also adopts a new password and reconnects lost peers. Every node runs this every
# ten seconds, so it starts as few processes as it can.
set -eu
. "${0%/*}/node.sh"

# The kubelet has replaced the mounted password by a rotated one: from now on both are valid, here and for the
# connection to a master. The init Job retires the old password when all nodes know the new one.
adopt_password() {
  [ "$(content "$mounted_password")" != "$(content "$password")" ] || return 0
  for known in "$password" "$mounted_password"; do
    new=$(quoted "$mounted_password")
    answers=$(printf '%s\n' "ACL SETUSER default \">${new#\"}" "CONFIG SET masterauth $new" | ask "$known" 2>/dev/null) || continue
    if [ "$answers" = "OK
OK" ]; then
      keep_password
      return 0
    fi
  done
  log "the server accepts neither the mounted password nor the previous one"
  return 1
}

# RUN has a copy of the logins that were applied last.
adopt_logins() {
  if [ -e "$logins" ]; then
    ! cmp -s "$logins" "$RUN/logins" || return 0
    cat "$logins" >"$RUN/logins.new" && apply_logins myself >&2 && mv "$RUN/logins.new" "$RUN/logins"
  elif [ -e "$RUN/logins" ]; then
    apply_logins myself >&2 && rm "$RUN/logins"
  fi
}

# Applies the setting when it changes, so that a value that somebody has set with CONFIG SET stays until then.
adopt_min_replicas() {
  declared=$(content "${0%/*}/min-replicas-to-write")
  applied=$RUN/min-replicas-to-write
  [ ! -e "$applied" ] || [ "$declared" != "$(content "$applied")" ] || return 0
  [ "$(myself config set min-replicas-to-write "$declared" 2>&1)" = OK ] && echo "$declared" >"$applied"
}

adopt_password
adopt_min_replicas || log "the server does not accept min-replicas-to-write"
adopt_logins || log "the server does not accept the logins"
answers=$(printf 'ping\ninfo server replication\ncluster nodes\n' | ask "$password" 2>&1) || :
case $answers in
  PONG*) ;;
  *) echo "$answers" | head -n 1; exit 1 ;;
esac
# The next probe retries. A failure here does not make the node unready.
steps=$(echo "$answers" | awk -v patience=60 -f "${0%/*}/tend.awk" from=saved "$DATA/nodes.conf" from=server -) || :
[ -z "$steps" ] || echo "$steps" | timeout 4 sh "${0%/*}/tend.sh" || :
case $steps in
  behind*) echo "this replica does not follow its master yet"; exit 1 ;;
esac
