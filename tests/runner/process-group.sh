#!/bin/bash
# Runs a command in a process group of its own, and kills the group when standard input ends. That is a pipe from the
# test runner, so no server and no Pulumi outlives the runner, even if that is killed.
set -m
"$@" </dev/null &
group=$!
{
  read -r _
  kill -KILL -- "-$group"
} >/dev/null 2>&1 &
set +m
wait "$group"
