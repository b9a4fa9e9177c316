#!/bin/sh
# Passes if the server process answers. A server that is still recovering rejects connections; that counts as alive, for
# any time.
pg_isready --quiet --host=/var/run/postgresql --timeout=4
status=$?
# Only the primary mounts this Secret. The next probe repeats a failed attempt, and `npm run status` reports a password that differs.
if [ "$status" -eq 0 ] && [ -d "$CREDENTIALS/app" ]; then sh "$(dirname "$0")/adopt-passwords.sh"; fi
[ "$status" -lt 2 ]
