#!/bin/sh
# The readiness probe, every ten seconds. Also restarts what has failed: a second probe for it would cost as much again.
set -eu
. "${0%/*}/health.sh"

# restart REASON: ends the worker at once. Kafka Connect would wait for its task for up to a minute, and another worker for the task.
restart() {
  echo "$1: the worker restarts" >>"$CONTAINER_LOG"
  # The next probe must not find the reason again.
  : >"$problems"
  : >"$LOGS/pauses.log"
  kill -KILL "$(cat "$PROCESS")"
  exit 0
}

# Only once, however long the database is away: what connects to it meanwhile is no open connection.
! cut_off || restart "$cut_off"
# Such a task, as in the middle of a snapshot, keeps the replication slot for three minutes from the task that replaced it.
! grep -qs 'Graceful stop of task .* failed' "$problems" || restart "a task did not stop in time"

# In this order: what a failed task sent before it failed is no progress.
code=0
sh "${0%/*}/ready.sh" || code=$?
# The database has recorded that snapshot. It repeats it, and reports what the restart may have skipped.
[ "$code" = 0 ] || ! deadlocked || restart "a blocking snapshot did not begin"
sh "${0%/*}/restart-failed.sh" || true
exit "$code"
