# Shared by the scripts of a node and of the init Job; sourced, never executed.
# Expects PORT, and CREDENTIALS: the mounted Secret. With TLS on that port, also TLS_CA, the file of its CA, and BUS_PORT.
# shellcheck shell=sh

# As process 1 a shell ignores SIGTERM unless it traps it, and the pod would take its whole grace period to stop.
trap 'exit 143' TERM INT

export mounted_password="$CREDENTIALS/REDIS_PASSWORD"

log() {
  printf '%s %s\n' "$(date -u '+%Y-%m-%d %H:%M:%S UTC')" "$*" >&2
}

fail() {
  log "ERROR: $*"
  exit 1
}

# address HOST: prints its IP address; nothing if the name does not resolve.
address() {
  timeout 2 getent hosts "$1" | awk '{ print $1; exit }'
}

# quoted FILE: prints its content as redis.conf and redis-cli read it.
quoted() {
  printf '"%s"' "$(sed 's/["\\]/\\&/g' "$1")"
}

# content FILE: prints its only line, without a process.
content() {
  IFS= read -r line <"$1" || :
  printf '%s' "$line"
}

# exec_client SECONDS PASSWORD-FILE ARGUMENTS: replaces the shell with redis-cli, which has no time limit if SECONDS is empty. The
# password is in no command line.
exec_client() {
  seconds=$1 REDISCLI_AUTH=$(content "$2")
  export REDISCLI_AUTH
  shift 2
  set -- redis-cli -p "$PORT" ${TLS_CA:+--tls --cacert "$TLS_CA"} "$@"
  [ -z "$seconds" ] || set -- timeout "$seconds" "$@"
  exec "$@"
}

# ask PASSWORD-FILE ARGUMENTS: for commands that answer immediately.
ask() {
  (exec_client 5 "$@")
}

# ask_within SECONDS ARGUMENTS: for those that take their time.
ask_within() (
  seconds=$1
  shift
  exec_client "$seconds" "$mounted_password" "$@"
)
