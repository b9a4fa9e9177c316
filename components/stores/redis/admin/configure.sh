#!/bin/sh
# configure.sh NAME VALUE: changes a setting of this node until it restarts.
set -eu
. "${0%/*}/node.sh"
myself -e config set "$@" >&2
