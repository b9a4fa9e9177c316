#!/bin/sh
# Starts an empty server with the given arguments, and creates the EXTENSIONS in it. Fails with PostgreSQL's message.
# NAMES are the declared parameters. Those in DEPLOYED have their value on the servers already, and so only get a warning.
set -eu
export LC_ALL=C PGDATA=/tmp/pgdata PGHOST=/tmp PGUSER=postgres
export PGOPTIONS='-c search_path=pg_catalog,pg_temp -c statement_timeout=0 -c transaction_timeout=0 -c idle_session_timeout=0 -c exit_on_error=off'

# rejected SETTING LOG: ends with the first error in the log.
rejected() {
  echo "PostgreSQL rejects $1: $(grep -E 'FATAL|ERROR' "$2" | head -n 1 | sed -E 's/.*(FATAL|ERROR): +//')" >&2
  exit 1
}

initdb --username=postgres --encoding=UTF8 --locale=C.UTF-8 --auth=trust --no-sync >/dev/null
postgres "$@" -c listen_addresses= -c unix_socket_directories=/tmp -c log_min_messages=warning -c lc_messages=C >/tmp/server.log 2>&1 &
server=$!
until pg_isready --quiet; do
  kill -0 "$server" 2>/dev/null || rejected postgresql.parameters /tmp/server.log
  sleep 0.2
done
psql --no-psqlrc --quiet --command='select' >/tmp/psql.log 2>&1 || rejected postgresql.parameters /tmp/psql.log
for name in $EXTENSIONS; do
  psql --no-psqlrc --quiet --command="set search_path = public; create extension if not exists \"$name\"" >/tmp/psql.log 2>&1 ||
    rejected "$name in postgresql.extensions" /tmp/psql.log
done
psql --no-psqlrc --quiet --tuples-only --no-align --set=ON_ERROR_STOP=1 --set=names="$NAMES" --file="$(dirname "$0")/trial.sql" \
  >/tmp/problems 2>/tmp/psql.log || rejected postgresql.parameters /tmp/psql.log
kill -QUIT "$server"

errors=
while IFS='|' read -r level name reason; do
  # A library keeps its default, and says why only in the log.
  reason=$(sed -n 's/.*WARNING: *//p' /tmp/server.log | grep -F -m 1 "\"$name\"" || printf '%s' "$reason")
  case "$level $DEPLOYED " in
    warning*) printf 'WARNING: postgresql.parameters: %s\n' "$reason" ;;
    *" $name "*) printf 'WARNING: postgresql.parameters: %s. This value is deployed, and does not work: correct or remove it\n' "$reason" ;;
    *) errors="${errors:+$errors; }$reason" ;;
  esac
done </tmp/problems
[ -n "$errors" ] || exit 0
printf 'PostgreSQL rejects postgresql.parameters: %s\n' "$errors" >&2
exit 1
