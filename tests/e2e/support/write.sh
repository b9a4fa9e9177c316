#!/bin/sh
# Inserts rows into the table "written", each over a new connection, and prints the number of every committed row.
# Continues after errors, and ends when the file named by the argument exists. The login is in PostgreSQL's environment
# variables.

# A longer wait for a server that is gone would count as part of the outage.
export PGCONNECT_TIMEOUT=5
number=0
until [ -e "$1" ]; do
  number=$((number + 1))
  if psql -qXw -v ON_ERROR_STOP=1 -c "insert into written (id) values ($number)" >&2; then echo "$number"; fi
  # Without it, new connections would take the processor that the servers need.
  sleep 0.1
done
