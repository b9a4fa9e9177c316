#!/bin/sh
# The readiness probe, which runs every ten seconds. It also restarts a failed connector, because a separate probe would double the cost.
set -eu
. "${0%/*}/health.sh"

# restart REASON: kills the worker. In a graceful shutdown, Kafka Connect would wait up to a minute for the task, and no other worker could
# take over meanwhile.
restart() {
  echo "$1: the worker restarts" >>"$CONTAINER_LOG"
  # The next probe must not find the reason again.
  : >"$problems"
  : >"$LOGS/pauses.log"
  kill -KILL "$(cat "$PROCESS")"
  exit 0
}

# This restarts the worker only once per outage, because its attempts to reconnect do not count as established connections.
! cut_off || restart "$cut_off"
# A task that does not stop, for example during a snapshot, holds the replication slot for three minutes and blocks its replacement.
! grep -qs 'Graceful stop of task .* failed' "$problems" || restart "a task did not stop in time"
# A former leader that wakes up can fence the present one. If a request for a restart is the first to notice, Kafka Connect never claims the
# topic of configurations again, and refuses all further restarts and registrations until the group elects a leader anew.
! grep -qs 'without claiming write privileges' "$problems" || restart "the group's leader can no longer write its configuration"

# Check readiness before restarting a failed task, because the events that it sent before failing must not count as progress.
code=0
sh "${0%/*}/ready.sh" || code=$?
# The database has recorded the snapshot request. It repeats the snapshot, and reports any changes that the restart may have skipped.
[ "$code" = 0 ] || ! deadlocked || restart "a blocking snapshot did not begin"
sh "${0%/*}/restart-failed.sh" || true
exit "$code"
