#!/bin/sh
# sql-job.sh OPTION...: runs psql as superuser, as soon as the primary accepts that login and those in AWAITED. The same update may be
# restarting it, or changing their passwords. CREDENTIALS has a mounted Secret for each.
set -eu
cd "$(dirname "$0")"
# The application can leave objects in its database that are called like PostgreSQL's own: only these must be found.
export PGOPTIONS='-c search_path=pg_catalog,pg_temp' PGCONNECT_TIMEOUT=10

# sql OPTION...: with the Secret `login`.
sql() {
  PGUSER=$(cat "$CREDENTIALS/$login/username") PGPASSWORD=$(cat "$CREDENTIALS/$login/password") \
    psql --no-psqlrc --quiet --output=/dev/null --set=ON_ERROR_STOP=1 "$@"
}

said='' refusals=0
for login in ${AWAITED:-} superuser; do
  until answer=$(sql --command=select 2>&1); do
    [ "$answer" = "$said" ] || printf '%s\n' "$answer" >&2
    said=$answer
    # A mounted Secret follows within two minutes. At the Job's deadline, the pod would be deleted with this message.
    ! pg_isready --quiet || refusals=$((refusals + 1))
    [ "$refusals" -lt 120 ] || exit 2
    sleep 1
  done
done
sql --file=unlogged.sql "$@"
