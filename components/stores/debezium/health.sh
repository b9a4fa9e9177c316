# shellcheck shell=sh
# Change data capture is healthy while the connector's committed offset advances. The offset advances only when a change has gone through
# the replication slot and Kafka has acknowledged it. Debezium writes a heartbeat to the database every few seconds, so the offset also
# advances in an idle database. The probe's scripts and check.sh source this file.
#
# WORKER     URL of the worker in this pod
# POD_IP     address by which the other workers know this worker
# CONNECTOR  name of the connector
# STATE      folder of the files that the probes keep; it survives a restart of the container
# LOGS       folder of the log files problems.log, offsets.log, columns.log, snapshot.log and pauses.log
# SOCKETS    folder of the kernel's lists of connections, tcp and tcp6
# DATABASE_PORT  port of the database, as the connector connects to it

# This file has the time of the last progress, and then the output of mark() at that time.
progress=$STATE/progress
# This file has the number of restarts since the last progress, and the earliest time for the next restart.
restarts=$STATE/restarts
# This log has the errors since the last progress. After some errors, Debezium restarts itself while the task's state stays RUNNING.
problems=$LOGS/problems.log
# This line of that log stands for a restart of the failed task.
attempt='Next attempt'
# After this many seconds without progress, the connector counts as stalled.
patience=60

get() {
  curl --silent --max-time 3 "$WORKER$1" || true
}

answers() {
  curl --silent --fail --max-time 3 --output /dev/null "$WORKER/"
}

# Whether the connector or its task has failed.
failed() {
  case $(get "/connectors/$CONNECTOR/status") in
    *'"state":"FAILED"'*) ;;
    *) return 1 ;;
  esac
}

# elsewhere STATE: whether the connector's task has this state on another worker.
elsewhere() {
  at=$(get "/connectors/$CONNECTOR/status" |
    sed -n 's/.*"tasks":\[{"id":0,"state":"'"$1"'","worker_id":"\([^"]*\)".*/\1/p')
  case $at in
    '' | "$POD_IP":*) return 1 ;;
  esac
}

# Whether an open connection to the database is dead. That is the case if a packet is still unacknowledged after six retransmissions, which
# take 13 seconds. A lost or isolated machine does not close its connections, so Debezium would wait until the kernel gives up after 15
# minutes. A server that is only slow, as during a snapshot, does not count, because its kernel still acknowledges packets.
cut_off() {
  # The pattern matches the remote port, the state "established", the queues, the retransmission timer and the number of retransmissions.
  grep -Eqs "$(printf ':%04X 01 [0-9A-F]+:[0-9A-F]+ 01:[0-9A-F]+ 0*([6-9A-F]|[1-9A-F][0-9A-F]+) ' "$DATABASE_PORT")" \
    "$SOCKETS/tcp" "$SOCKETS/tcp6"
}

# Prints a text that changes with every progress, or nothing if the worker knows of none. The committed offset comes from the log, because
# Kafka Connect would answer a request for it by logging in to Kafka and reading the whole topic of the offsets. A snapshot commits the same
# offset for all rows of a table, so its row count is progress too. Only the worker that runs the task has these logs, so only that worker
# reports a stall of a running task.
mark() {
  if elsewhere RUNNING; then
    date +%s
  else
    grep -s '^Committing offset' "$LOGS/offsets.log" | tail -n 1
    tail -n 1 "$LOGS/snapshot.log" 2>/dev/null || true
  fi
}

# Seconds since the last progress, or since the pod's first probe.
silence() {
  # Read the file before the clock, because a probe may write a later time in between.
  last=$(sed -n 1p "$progress" 2>/dev/null || date +%s)
  echo $(($(date +%s) - last))
}

# Whether there has been no progress for too long. A new pod gets the same grace period, so that a broken connector does not block the
# rollout that may fix it.
stalled() {
  [ "$(silence)" -ge "$patience" ]
}

# Whether streaming is paused while no snapshot runs, as in a deadlock of Debezium before 3.6.
deadlocked() {
  steps='Context created|Streaming will now pause|Streaming resumed|Starting snapshot|Snapshot ended|Error while executing'
  case $(grep -Eos "$steps" "$LOGS/pauses.log" | tail -n 2 | tr '\n' ,) in
    *'will now pause,' | 'Starting snapshot,Snapshot ended,' | *'Error while executing,') stalled ;;
    *) return 1 ;;
  esac
}

# exception STATUS: prints the first line and the last cause of the stack trace in a connector's status.
exception() {
  trace=$(printf '%s\n' "$1" | sed -n 's/.*"trace":"//p' | sed 's/\([^\\]\)"}.*/\1/')
  first=${trace%%\\n*}
  cause=${trace##*\\nCaused by: }
  [ "$cause" = "$trace" ] || first="$first: ${cause%%\\n*}"
  printf '%s\n' "$first" | sed 's/\\"/"/g; s/\\t/ /g'
}

# culprit EXCEPTION: prints the table that made the task fail, and the fix, if the logs name a table. Few exceptions do so themselves.
culprit() {
  case $1 in
    *'null used for required field: "'* | *'null value for field that is required'*)
      # Debezium also logs the nullable columns that it cannot convert, although they do not stop it.
      field=$(printf '%s\n' "$1" | sed -n 's/.*required field: "\(.*\)", schema type.*/.\1/p')
      sed -n -e "s/^Failed to properly convert data value for '\(.*\)' of type .*/\1:/p" \
        -e 's/^No converter found for column \(.*\) of type .*/\1:/p' "$LOGS/columns.log" 2>/dev/null |
        grep -F -e "$field:" | tail -n 1 | sed -e 's/"/""/g' -e 's/^\([^.]*\)\.\(.*\)\.\(.*\):$/'"$unconverted/"
      ;;
    *'is referenced as PRIMARY KEY, but a matching column is not defined in table'*)
      printf '%s ' 'Debezium takes a unique index on an expression as the key of the table below. Add a primary key, or drop that index.'
      ;;
    *RecordTooLargeException*)
      # The first one of the last attempt is the cause. With fencing, the other events of its transaction fail with the same exception.
      echo "$attempt" | cat - "$problems" 2>/dev/null | sed -n -e "/^$attempt\$/p" \
        -e '/failed to send record to /{ N; s/.* record to \([A-Za-z0-9._-]*\):.*RecordTooLargeException.*/'"$too_large/p; }" |
        grep -A 1 -x "$attempt" | grep '^an event' | tail -n 1
      ;;
  esac
}
unconverted='Debezium cannot convert a value in the column \3 of table \1.\2. Capture resumes after: alter table "\1"."\2" alter "\3"'
unconverted="$unconverted"' drop not null. Then see docs\/events.md, "When a table stops capture". '
too_large='an event for the topic \1 is too large: see docs\/change-data-capture.md, "Pass over one bad row". '

# A worker or task that starts reads the topic of the offsets to its end, and silently waits for any transaction that is open there.
hanging='If this lasts for minutes, run find-hanging on the topic nx-debezium-offsets (docs/on-call.md, "A hanging Kafka transaction")'

cut_off="the connection to PostgreSQL is dead, because the primary's machine is lost or cut off"

# request METHOD PATH: prints the command with which a user can send this request about the connector to Kafka Connect.
request() {
  echo "\`kubectl exec --namespace nx-search deployment/nx-debezium --container debezium --" \
    "curl --silent --show-error --request $1 '$WORKER/connectors/$CONNECTOR/$2'\`"
}

# Prints on one line the problem's code, a space, and why the connector is not running. Prints nothing if it is running.
disturbance() {
  if cut_off; then
    echo "capture-stopped $cut_off. The worker restarts in a moment"
    return
  fi
  status=$(get "/connectors/$CONNECTOR/status")
  case $status in
    '') echo "capture-stopped the worker does not answer" ;;
    *'"error_code":404'*)
      # A worker that is starting also answers 404, but with a different message.
      case $(get "/connectors/$CONNECTOR/config") in
        *"Connector $CONNECTOR not found"*)
          echo "capture-stopped the connector is not registered. Register it:" \
            "\`kubectl delete job --namespace nx-search $CONNECTOR-init && pulumi up --refresh --run-program\`"
          ;;
        *) echo "capture-stopped the worker is starting, and does not know the connector's state yet. $hanging" ;;
      esac
      ;;
    *'"state":"FAILED"'*)
      error=$(exception "$status")
      printf 'connector-failed the connector failed: %s%s\n' "$(culprit "$error")" "$error"
      ;;
    *'"connector":{"state":"PAUSED"'* | *'"connector":{"state":"STOPPED"'*)
      echo "capture-stopped the connector was paused or stopped. Resume it:" \
        "$(request PUT resume)"
      ;;
  esac
}

# Prints the last exception or error in the log. It can repeat a user's names and values, so it is quoted if `status` could take a part of
# it for a command.
logged() {
  sed -n -e 's/^Caused by: //p' -e '/^[a-z][A-Za-z0-9.$]*: /p' -e '/ ERROR /p' "$problems" 2>/dev/null | tail -n 1 |
    sed -E '/kubectl|npm run|pulumi|alter table/ { s/"/""/g; s/.*/"&"/; }'
}

unexplained="the connector runs, and its log has no error. It waits while PostgreSQL or Kafka has a problem. $hanging.\
 If both stores are healthy and it does not read a large table, restart it:\
 $(request POST 'restart?includeTasks=true')"

# report DISTURBANCE: prints one line with the reason, the number of restarts, and the time since the last progress.
report() {
  seconds=$(silence)
  reason=${1#* }
  reason=${reason:-$(logged)}
  read -r count next 2>/dev/null <"$restarts" || count=0
  [ "$count" = 0 ] || again="; restarted $count times, again in $((next > $(date +%s) ? next - $(date +%s) : 0)) s"
  printf '%s%s; no change got through for %s s\n' \
    "${reason:-$unexplained}" "${again:-}" "$seconds" | sed 's/^\(.\{800\}\).*/\1.../'
}
