#!/bin/sh
# preStop hook. A fast shutdown ends the sessions and writes a checkpoint. The kubelet's SIGTERM (smart shutdown) would wait
# for clients to disconnect; after a fast one it has no effect. Without a server, it ends the start script.
[ ! -e "$PGDATA/postmaster.pid" ] || pg_ctl stop --mode=fast --no-wait
