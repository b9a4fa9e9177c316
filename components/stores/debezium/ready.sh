#!/bin/sh
# The pod is ready while changes reach Kafka. If none has done so for a minute, this script prints the reason and fails.
set -eu
. "$(dirname "$0")/health.sh"

if ! answers; then
  echo "the worker does not answer"
  exit 1
fi
mark=$(mark)
if [ ! -e "$progress" ] || { [ -n "$mark" ] && [ "$mark" != "$(sed 1d "$progress")" ]; }; then
  # Events that were sent before the task failed do not count as progress, because each restart may send some of them again.
  if [ -e "$progress" ] && failed; then
    time=$(sed -n 1p "$progress")
  else
    time=$(date +%s)
    rm -f "$restarts"
    [ ! -s "$problems" ] || : >"$problems"
  fi
  printf '%s\n' "$time" "$mark" >"$progress.new"
  mv "$progress.new" "$progress"
fi
if stalled; then
  report "$(disturbance)"
  exit 1
fi
