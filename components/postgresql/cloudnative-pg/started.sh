#!/bin/sh
# Startup probe of a server: started.sh PRIMARY_HOST SECONDS. A replica has started when it has copies of the primary's failover
# slots. The operator switches over to any replica that is ready, and changes would get no event on one without Debezium's slot.
# PostgreSQL completes a copy only while Debezium reads, so the wait ends after SECONDS.
set -eu
primary=$1 seconds=$2
export PGOPTIONS='-c search_path=pg_catalog,pg_temp' PGCONNECT_TIMEOUT=3

ask() {
  psql --no-psqlrc --quiet --tuples-only --no-align --dbname="dbname=postgres $1" --command="$2"
}
usable="failover and not temporary and invalidation_reason is null"

copies=$(ask user=postgres "select array(select slot_name from pg_replication_slots where synced and $usable)
                             where pg_is_in_recovery() and now() < pg_postmaster_start_time() + interval '$seconds s'")
[ -n "$copies" ] || exit 0

certificate=/controller/certificates/streaming_replica
# If the primary does not answer, a failover needs this replica.
missing=$(ask "host=$primary user=streaming_replica sslcert=$certificate.crt sslkey=$certificate.key" \
  "select string_agg(slot_name, ', ') from pg_replication_slots where $usable and slot_name <> all ('$copies')") || exit 0
[ -z "$missing" ] || {
  echo "waiting for a copy of the replication slot $missing, for at most $seconds s"
  exit 1
}
