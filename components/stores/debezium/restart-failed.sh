#!/bin/sh
# Restarts a failed connector or task, because neither restarts automatically and a new worker would find it still failed. The
# pause after each restart grows from 10 s to a minute, and is reset when a change reaches Kafka.
set -eu
. "$(dirname "$0")/health.sh"

failed || exit 0
# If another worker runs the task, that worker restarts it.
! elsewhere || exit 0
read -r count next 2>/dev/null <"$restarts" || { count=0 next=0; }
now=$(date +%s)
[ "$now" -ge "$next" ] || exit 0
pause=$((count < 3 ? 10 << count : 60))
echo "$((count + 1)) $((now + pause))" >"$restarts"
# Record the reason in the container's log.
report "$(disturbance)" >>"$CONTAINER_LOG" || true
curl --silent --show-error --fail --max-time 5 --output /dev/null --request POST \
  "$WORKER/connectors/$CONNECTOR/restart?includeTasks=true&onlyFailed=true" 2>>"$CONTAINER_LOG" || true
