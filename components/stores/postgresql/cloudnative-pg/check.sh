#!/bin/sh
# Check of `npm run status`, in the primary's container: check.sh SERVERS SYNCHRONOUS MINUTES [BYTES]. Prints each problem of the
# cluster on a line, with the command that fixes it, and exits 1 if there is any. WAL should be archived after MINUTES, and BYTES
# is the declared size of the volume.
set -eu
servers=$1 synchronous=$2 minutes=$3 bytes=${4:-}
here=${0%/*}
. "$here/common.sh"

healthy=true
problem() {
  echo "$*"
  healthy=false
}

pods="kubectl get pods --namespace nx-persistent --selector cnpg.io/podRole=instance --output wide"
log="kubectl logs --namespace nx-persistent service/nx-postgresql-primary --container postgres --tail=100"

streaming=$(ask "select count(*) from pg_stat_replication where usename = 'streaming_replica' and state = 'streaming'")
if [ "$streaming" -lt $((servers - 1)) ]; then
  # The operator promotes a replica only if those that are ready include one with every acknowledged commit.
  failover=
  [ "$synchronous" -eq 0 ] || [ $((streaming + synchronous)) -ge "$servers" ] ||
    failover=" Until more do, none takes over from a lost primary."
  problem "$streaming of $((servers - 1)) replicas stream from the primary.$failover A server comes back when its node does;" \
    "if the node is lost for good, or the operator has fenced the server, see docs/production.md, \"Replace a server\". Find it: $pods"
fi

# The operator names the slot of a replica after its pod. Debezium gets only what all of these slots have passed. The watchdog
# advances those of absent replicas, which resets inactive_since.
absent=$(ask "select replace(substr(slot_name, 7), '_', '-') from pg_replication_slots
               where slot_name = any (string_to_array(current_setting('synchronized_standby_slots'), ','))
                 and inactive_since < now() - interval '30 seconds' and coalesce(restart_lsn < pg_current_wal_lsn(), true)
               order by 1")
for replica in $absent; do
  if [ "$synchronous" -gt 0 ] && [ "$streaming" -ge "$synchronous" ]; then
    problem "change events wait for replica $replica, because the watchdog does not advance its slot. See why:" \
      "kubectl logs --namespace nx-persistent deployment/nx-postgresql-watchdog --tail=20"
  else
    problem "change events wait for replica $replica until it streams again or is replaced: without synchronous replicas," \
      "a failover could take their commits back"
  fi
done

waiting=$(ask "select count(*) from pg_stat_activity where wait_event = 'SyncRep' and state_change < now() - interval '10 seconds'")
if [ "$synchronous" -gt "$streaming" ]; then
  problem "commits wait: $synchronous replicas must have each commit (postgresql.synchronousReplicas), and $streaming stream." \
    "Find out why: $pods"
elif [ "$waiting" -gt 0 ]; then
  problem "$waiting commits have waited for more than 10 s for a replica. See: $log"
fi

lost=$(ask "select string_agg(slot_name, ', ') from pg_replication_slots where slot_type = 'physical' and wal_status in ('unreserved', 'lost')")
if [ -n "$lost" ]; then
  problem "the slot $lost has lost WAL: its replica fell further behind than postgresql.maxSlotWalKeepSize. If it does not" \
    "catch up from the archive, delete its pod and volume claim, and the operator clones it again: $pods"
fi

replicas=$(ask "select application_name || '/' || host(client_addr) from pg_stat_replication
                 where usename = 'streaming_replica' and state = 'streaming'
                   and exists (select from pg_replication_slots where slot_name = 'nx_debezium')")
for replica in $replicas; do
  if ! copied=$(ask_other "${replica#*/}" "select count(*) from pg_replication_slots where slot_name = 'nx_debezium'
      and synced and not temporary and wal_status <> 'lost' and not conflicting" 2>&1); then
    problem "${replica%/*} could not be asked for its copy of Debezium's slot: $(printf '%s' "$copied" | tr '\n' ' ')"
  elif [ "$copied" != 1 ]; then
    problem "${replica%/*} has no usable copy of Debezium's slot: if it became the primary now, changes would" \
      "be missing from Kafka. The copy takes a minute or two after a switchover or a new start; if this line stays:" \
      "kubectl logs --namespace nx-persistent ${replica%/*} --container postgres --tail=100"
  fi
done

archive=$(sql --file="$here/archive-problems.sql" --set=minutes="$minutes")
[ -z "$archive" ] || problem "$archive. Drain no node and switch no primary over until then: the former primary would not come back"

others=$(sql --file="$here/primary-problems.sql" --dbname=nx_seller_core --set=declared="$bytes")
[ -z "$others" ] || problem "$others"
"$healthy"
