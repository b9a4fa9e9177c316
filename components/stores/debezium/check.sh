#!/bin/sh
# The check of `npm run status`. It works like the readiness probe, but reports a connector that is not running without waiting a minute.
set -eu
. "$(dirname "$0")/health.sh"

found=$(disturbance)
if [ -n "$found" ] || stalled; then
  code=${found%% *}
  printf 'failure: [%s] %s\n' "${code:-capture-delayed}" "$(report "$found")"
  exit 1
fi
