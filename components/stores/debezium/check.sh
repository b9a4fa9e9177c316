#!/bin/sh
# The check of `npm run status`. It works like the readiness probe, but reports a connector that is not running without waiting a minute.
set -eu
. "$(dirname "$0")/health.sh"

reason=$(disturbance)
if [ -n "$reason" ] || stalled; then
  report "$reason"
  exit 1
fi
