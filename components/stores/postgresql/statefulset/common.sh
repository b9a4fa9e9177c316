# Shared by the scripts of the primary and of the replica; sourced, never executed. Expects PGDATA. The volume is
# mounted one level above it: an ext4 volume has a `lost+found` that initdb refuses. Directories beside PGDATA:
# `.partial` is being filled (garbage after a crash), `.new` is complete and must only be renamed.
# shellcheck shell=sh

# Marker beside PGDATA: the files belong to the primary, or to a former primary that does not follow its successor yet.
# They may contain data that no other server has.
# shellcheck disable=SC2034 # used by the scripts that source this file
primary_files=${PGDATA%/*}/.primary

# Exists from a promotion without the former primary until lost-commits.sql has told change data capture.
# shellcheck disable=SC2034 # used by the scripts that source this file
lost_commits=$PGDATA/lost_commits

export LC_ALL=C
export PGHOST=/var/run/postgresql PGUSER=postgres PGDATABASE=postgres PGCONNECT_TIMEOUT=5

# A script that is stopped completes its current command first, such as a recovery.
trap 'exit 143' TERM INT

log() {
  printf '%s %s\n' "$(date -u '+%Y-%m-%d %H:%M:%S UTC')" "$*" >&2
}

fail() {
  log "ERROR: $*"
  exit 1
}

# sql ARGUMENT...: those of psql; prints rows as lines, with `|` between columns. The application can leave objects in its database
# that are called like PostgreSQL's own: only these must be found with the rights of a superuser, or of replication.
sql() {
  PGOPTIONS="-c search_path=pg_catalog,pg_temp ${session_options:-}" \
    psql --no-psqlrc --no-password --quiet --tuples-only --no-align --set=ON_ERROR_STOP=1 "$@"
}

# Like `sql`, but can write although somebody has made transactions read-only by default. Its errors are in English.
writing_sql() (
  session_options='-c default_transaction_read_only=off -c lc_messages=C'
  sql "$@"
)

# Locks the volume for this container. Every PostgreSQL process inherits descriptor 9, so the lock is released only when
# the last of them has exited. So a pod that was deleted by force does not share its files with its successor, and it is
# safe to remove the lock files of a killed server. PostgreSQL does not start if the process id in them is in use, and a new
# pod has the same ids again: the pause container is always 1.
lock_volume() {
  command -v flock >/dev/null || fail "this image has no flock, and without it the volume cannot be locked"
  exec 9>"${PGDATA%/*}/.lock"
  if ! flock -n 9; then
    log "waiting for the previous PostgreSQL on this volume to exit"
    until flock -n 9; do sleep 1; done
  fi
  rm -f "$PGDATA/postmaster.pid" "$PGHOST"/.s.PGSQL.*.lock
}

# control FIELD: prints one value of pg_controldata, such as 'Database system identifier'.
control() {
  pg_controldata -D "$PGDATA" | sed -n "s/^$1: *//p"
}
