#!/bin/sh
# Applies passwords that have changed in the primary's mounted Secrets. The applications get them at once, while the primary's restart
# waits for the standby's, and never comes if the update fails before it. After a start at the wraparound limit, this script also
# records the lost commits that the init container could not record.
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
    writing_sql --file="$(dirname "$0")/unlogged.sql" --file=- <<'END'
\set name `cat "$LOGIN/username"`
\set password `cat "$LOGIN/password"`
set statement_timeout = '2s';
alter role :"name" password :'password';
END
  fi
  echo "$mounted" >"$applied"
done

if [ -e "$lost_commits" ]; then
  writing_sql --dbname="$APP_DATABASE" --output=/dev/null --command="set statement_timeout = '2s'" --file="$(dirname "$0")/lost-commits.sql"
  rm "$lost_commits"
fi
