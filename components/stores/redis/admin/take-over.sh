#!/bin/sh
# For a person to run in any node's pod when a majority of the masters is lost for good, as with their zone: then no replica
# can be elected. The newest replica of each lost master takes over. What only the lost masters had is gone, and so is what
# clients still write to them, if they only seem lost.
set -eu
. "$(dirname "$0")/node.sh"
. "$(dirname "$0")/cluster.sh"

steps=$(plan lost=1)
case $steps in refuse*) fail "${steps#refuse }" ;; esac
# Only the roles afterwards count. The first takeover can restore the majority, and a replica that it elects refuses its own
# order. An order without an answer does not fail.
carry_out "$steps" || :
for number in $(echo "$steps" | cut -d ' ' -f 2); do
  host=$(numbered "$number")
  [ "$(node "$(address "$host")" role | head -n 1)" = master ] || fail "$host has not taken over. Repeat the command"
done
