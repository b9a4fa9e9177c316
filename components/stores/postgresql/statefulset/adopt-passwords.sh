#!/bin/sh
# Applies passwords that have changed in the primary's mounted Secrets. The applications get them at once, while the primary's restart
# waits for the standby's, and never comes if the update fails before it.
set -eu
. "$(dirname "$0")/common.sh"

umask 077
for role in app superuser; do
  export LOGIN="$CREDENTIALS/$role"
  mounted=$(sha256sum <"$LOGIN/password")
  applied=$PGHOST/applied-$role
  # Without that file, the init container has just applied it.
  if [ -s "$applied" ]; then
    [ "$mounted" != "$(cat "$applied")" ] || continue
    sql --file="$(dirname "$0")/unlogged.sql" --file=- <<'END'
\set name `cat "$LOGIN/username"`
\set password `cat "$LOGIN/password"`
set statement_timeout = '2s';
alter role :"name" password :'password';
END
  fi
  echo "$mounted" >"$applied"
done
