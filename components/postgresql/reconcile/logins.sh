#!/bin/sh
# Runs logins.sql as soon as the primary answers. The same update may be restarting it, and changing the superuser's password.
set -eu
export PGOPTIONS='-c search_path=pg_catalog,pg_temp'

until PGPASSWORD=$(cat "$SUPERUSER/password") psql --no-psqlrc --quiet --file="$(dirname "$0")/logins.sql"; do
  # The exit code for a connection that failed.
  [ $? -eq 2 ] || exit 1
  sleep 2
done
