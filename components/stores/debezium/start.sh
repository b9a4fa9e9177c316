#!/bin/sh
# start.sh COMMAND...: runs the worker as a child process. The probe ends a hanging worker with SIGKILL, and the kernel would ignore that
# signal if the worker were the container's first process.
#
# PROCESS  file for the worker's process ID
set -eu

# Set the trap before the worker starts. Otherwise an early signal would end only this script.
trap 'kill "$!"' TERM
"$@" &
worker=$!
echo "$worker" >"$PROCESS"
# A signal interrupts `wait` before the worker has stopped, so wait again.
while
  code=0
  wait "$worker" || code=$?
  kill -0 "$worker" 2>/dev/null
do :; done
exit "$code"
