#!/bin/sh
# Restarts a failed connector or task, because neither restarts automatically and a new worker would find it still failed. The
# pause after each restart grows from 10 s to a minute, and is reset when a change reaches Kafka.
set -eu
. "$(dirname "$0")/health.sh"

failed || exit 0
# The worker at which the task has failed restarts it. That worker may be gone, because a fenced worker can still report its own failure as
# the task's state. So after a minute without progress, every worker does it.
! elsewhere '[A-Z]*' || stalled || exit 0
read -r count next 2>/dev/null <"$restarts" || { count=0 next=0; }
now=$(date +%s)
[ "$now" -ge "$next" ] || exit 0
pause=$((count < 3 ? 10 << count : 60))
echo "$((count + 1)) $((now + pause))" >"$restarts"
# Record the reason in the container's log.
report "$(disturbance)" >>"$CONTAINER_LOG" || true
echo "$attempt" >>"$problems" || true
curl --silent --show-error --fail --max-time 5 --output /dev/null --request POST \
  "$WORKER/connectors/$CONNECTOR/restart?includeTasks=true&onlyFailed=true" 2>>"$CONTAINER_LOG" || true
