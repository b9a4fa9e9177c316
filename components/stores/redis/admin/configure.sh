#!/bin/sh
# configure.sh NAME VALUE: changes a setting of this node until it restarts.
set -eu
. "${0%/*}/node.sh"
# The caller limits the time, and then names the pod. The five seconds of `myself` are too few on a busy node.
exec_client "" "$password" -e config set "$@" >&2
