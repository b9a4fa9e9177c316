#!/bin/sh
# For a person to run in any node's pod when a majority of the masters is lost for good, as with their zone: then no replica
# can be elected. The newest replica of each lost master takes over. What only the lost masters had is gone, and so is what
# clients still write to them, if they only seem lost.
set -eu
. "$(dirname "$0")/node.sh"
. "$(dirname "$0")/cluster.sh"

steps=$(plan lost=1)
case $steps in refuse*) fail "${steps#refuse }" ;; esac
carry_out "$steps"
