#!/bin/sh
# Prepares the primary for the search workers. Runs again whenever their declaration changes.
set -eu
PGPASSWORD=$(cat "$CREDENTIALS/superuser/password")
PGUSER=$(cat "$CREDENTIALS/superuser/username")
# The application can leave objects in its database that are called like PostgreSQL's own: only these must be found.
PGOPTIONS='-c search_path=pg_catalog,pg_temp'
export PGPASSWORD PGUSER PGOPTIONS PGCONNECT_TIMEOUT=5
until pg_isready --quiet; do
  echo "waiting for $PGHOST" >&2
  sleep 2
done
exec psql --no-psqlrc --quiet --tuples-only --set=ON_ERROR_STOP=1 --single-transaction --file="$(dirname "$0")/search.sql"
