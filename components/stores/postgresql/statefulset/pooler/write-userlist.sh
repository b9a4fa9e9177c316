#!/bin/sh
# Writes PgBouncer's userlist.txt from the mounted Secrets: CREDENTIALS has a directory with username and password for
# each role, and METRICS_LOGIN, if set, is that of the exporter.
set -eu

# userlist.txt escapes a quotation mark by doubling it.
quoted() {
  sed 's/"/""/g; s/^/"/; s/$/"/' "$1"
}

umask 077
for role in "$CREDENTIALS"/* ${METRICS_LOGIN:+"$METRICS_LOGIN"}; do
  printf '%s %s\n' "$(quoted "$role/username")" "$(quoted "$role/password")"
done >"$USERLIST"
