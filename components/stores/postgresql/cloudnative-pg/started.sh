#!/bin/sh
# Startup probe of a server: started.sh PRIMARY_HOST SECONDS. A replica has started when it has copies of the primary's failover
# slots. The operator switches over to any replica that is ready, and changes would get no event on one without Debezium's slot.
# PostgreSQL completes a copy only while Debezium reads, so the wait ends after SECONDS.
set -eu
primary=$1 seconds=$2
. "${0%/*}/common.sh"
usable="failover and not temporary and invalidation_reason is null"

waits=$(ask "select pg_is_in_recovery() and now() < pg_postmaster_start_time() + interval '$seconds s'")
[ "$waits" = t ] || exit 0

# If the primary does not answer, a failover needs this replica.
slots=$(ask_other "$primary" \
  "select coalesce(json_agg(slot), '[]')
   from (select slot_name, catalog_xmin, pg_current_wal_flush_lsn() as flushed from pg_replication_slots where $usable) slot") || exit 0

# A copy from before an absence looks usable until the replica replays the vacuum that invalidates it.
missing=$(ask "
  select string_agg(slot_name, ', ')
  from json_to_recordset('$slots') as original (slot_name name, catalog_xmin xid, flushed pg_lsn)
  where not exists (select from pg_replication_slots
                    where slot_name = original.slot_name and synced and $usable
                      and (catalog_xmin = original.catalog_xmin or pg_last_wal_replay_lsn() >= original.flushed))")
[ -z "$missing" ] || {
  echo "waiting for a copy of the replication slot $missing, for at most $seconds s"
  exit 1
}
