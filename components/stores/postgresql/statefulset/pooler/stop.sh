#!/bin/sh
# stop.sh PID-FILE: preStop hook. On SIGTERM PgBouncer would wait until every client disconnects, and clients with
# connection pools never do; on SIGINT it waits for transactions only. The sleep lets the endpoint leave the Service
# first, so that no new client arrives.
sleep 5
read -r pid <"$1"
kill -INT "$pid"
# A second signal would stop PgBouncer immediately: wait for its exit, so that the kubelet's SIGTERM does not arrive
# earlier.
while kill -0 "$pid"; do sleep 0.2; done
