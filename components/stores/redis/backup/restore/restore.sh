#!/bin/sh
# Writes the keys of a backup into the cluster, each to the master that has its slot now: the cluster may have other
# masters than the one that was backed up. Each file is loaded by a server in this pod, twice: first to find out whether
# the masters have room, then to write its keys. No setting of the cluster is changed.
#
# HOST           the cluster's Service
# BACKUP         folder of the backup
# INTO_EXISTING  "true": also if the cluster has keys. Keys of the same names are replaced, the others stay.
# MEMORY_LIMIT   bytes of a node's container, and of this one
set -eu
# shellcheck source=../../common.sh
. "$(dirname "$0")/common.sh"

# Only this pod's processes can reach it, so it has no password.
own=7000

mine() {
  redis-cli -p "$own" "$@" </dev/null
}

# The loading server holds several copies of a batch.
batch_bytes=$((MEMORY_LIMIT < 1 << 29 ? MEMORY_LIMIT / 128 : 4 << 20))

# What a failure leaves behind.
outcome="Nothing was changed"

give_up() {
  fail "${1%.}. $outcome"
}

# node IP COMMAND: prints that node's answer without carriage returns.
node() {
  ask "$mounted_password" -h "$@" </dev/null | tr -d '\r'
}

# field NAME: prints its value from an answer to INFO.
field() {
  tr -d '\r' | sed -n "s/^$1://p"
}

# lua FILE...: prints one script of these files.
lua() {
  (cd "$(dirname "$0")" && cat keys.lua "$@")
}

# Sets `ranges`, a line for each range of slots: the address of its master, first and last slot; `masters`, these addresses;
# and `covered`, the number of these slots.
look() {
  ranges=$(node "$HOST" cluster nodes | awk '
    $3 ~ /master/ && $3 !~ /fail|noaddr|handshake/ {
      ip = $2
      sub(/:[0-9]*@.*/, "", ip)
      for (field = 9; field <= NF; field++) {
        if ($field ~ /^\[/) continue
        count = split($field, ends, "-")
        print ip, ends[1], ends[count]
      }
    }' | sort -n -k 2)
  masters=$(echo "$ranges" | cut -d ' ' -f 1 | sort -u)
  covered=$(echo "$ranges" | awk 'NF { sum += $3 - $2 + 1 } END { print sum + 0 }')
}

# Waits until every slot has a master. Network policies may open a new pod's connections only after some seconds.
await_cluster() {
  attempts=0
  look
  while [ "$covered" != 16384 ]; do
    attempts=$((attempts + 1))
    [ "$attempts" -lt 12 ] || give_up "only $covered of 16384 slots are served. Bring the cluster up first (kubectl get pods --namespace nx-broker)"
    sleep 5
    look
  done
}

# Sets `keys`: how many the cluster has.
count_keys() {
  keys=0
  for ip in $masters; do
    answer=$(ask "$mounted_password" -h "$ip" dbsize </dev/null) || answer="no answer"
    case $answer in
      '' | *[!0-9]*) give_up "the master at $ip does not say how many keys it has: $answer" ;;
    esac
    keys=$((keys + answer))
  done
}

# Two restores would mix the pieces of a large key. The lock is a subscription, because that ends with a Job that is killed.
lock() {
  : >"$BACKUP/lock"
  exec_client '' "$mounted_password" -h "${ranges%% *}" subscribe nx-restore </dev/null >"$BACKUP/lock" 2>&1 &
  subscriber=$!
  until [ -s "$BACKUP/lock" ]; do sleep 0.1; done
  case $(node "${ranges%% *}" pubsub numsub nx-restore | tail -n 1) in
    1) ;;
    '' | 0 | *[!0-9]*) give_up "the master at ${ranges%% *} does not say whether another restore is running: $(cat "$BACKUP/lock")" ;;
    *) give_up "another restore is running. Wait for its Job, or delete it (kubectl get jobs --namespace nx-broker)" ;;
  esac
}

# load FILE: starts a server with the keys of the file, and sets `count`, their number.
load() {
  # With the cluster's encodings, a key takes as much memory here as there.
  encodings=$(node "${ranges%% *}" config get '*-max-listpack-*' set-max-intset-entries list-compress-depth | sed 's/^[a-z]/--&/')
  [ -n "$encodings" ] || give_up "the master at ${ranges%% *} does not answer"
  # shellcheck disable=SC2086 # several arguments
  redis-server $encodings --port "$own" --bind 127.0.0.1 --dir "$BACKUP" --dbfilename "$1" --save '' --appendonly no \
    --cluster-enabled yes --cluster-require-full-coverage no --cluster-config-file "nodes-$1.conf" >"$BACKUP/server.log" &
  server=$!
  # No number before it has loaded the file.
  until count=$(mine dbsize 2>/dev/null) && [ "$count" -ge 0 ] 2>/dev/null; do await_server "$1"; done
  # A node takes over the slots of the keys that it finds, and answers to writes after two seconds.
  until [ "$count" = 0 ] || mine cluster info | grep -q '^cluster_state:ok'; do await_server "$1"; done
}

await_server() {
  kill -0 "$server" 2>/dev/null ||
    give_up "the server that loads $1 has ended. Unless its log has an error, raise redis.resources.limits.memory: $(tail -n 3 "$BACKUP/server.log")"
  sleep 0.5
}

unload() {
  left=$(mine dbsize)
  [ "$left" = 0 ] || give_up "$left keys of a file have not been read"
  mine shutdown nosave
  wait "$server"
  server=
}

# each_batch SCRIPT ARGUMENT FUNCTION: empties the server with that script, and calls the function for each batch, with `ip` set
# to its master.
each_batch() {
  script=$(mine script load "$(lua pieces.lua "$1")")
  while read -r ip first last; do
    cursor="{\"slot\":$first,\"last\":$last,\"batch_bytes\":$batch_bytes}"
    while [ "$cursor" != 'done' ]; do
      mine evalsha "$script" 0 "$cursor" "$2" >"$BACKUP/batch" || give_up "the server that has loaded the backup does not answer"
      read -r cursor <"$BACKUP/batch"
      case $cursor in '{'* | 'done') "$3" ;; *) give_up "the backup cannot be read: $cursor" ;; esac
    done
  done <<END
$ranges
END
}

batch() {
  tail -n +2 "$BACKUP/batch"
}

# Prints the batch's lines for room.awk.
measure_batch() {
  # redis-cli succeeds even if its commands fail, so the answers are counted.
  answers=$(batch | ask_within 300 -h "$ip" 2>&1) || :
  [ "$(echo "$answers" | grep -c '^keys ')" = "$(batch | grep -c '^evalsha')" ] ||
    give_up "the master at $ip does not say how large its keys are: $(echo "$answers" | grep -v '^keys ' | head -n 1)"
  printf 'master %s\n%s\n' "$ip" "$answers"
}

# Sets `info`, the answer of the master at `ip` to INFO.
read_info() {
  info=$(ask_within 60 -h "$ip" info memory persistence stats replication </dev/null 2>&1 | tr -d '\r')
  case $info in *evicted_keys:*) ;; *) give_up "the master at $ip does not answer: $info" ;; esac
}

# Prints the input of room.awk.
measure() {
  for ip in $masters; do
    # FLUSHALL ASYNC returns before the memory is free.
    until read_info && [ "$(echo "$info" | field lazyfree_pending_objects)" = 0 ]; do sleep 1; done
    printf 'master %s\n%s\n' "$ip" "$info"
    growth=$(node "$ip" script load "$(lua growth.lua)")
  done
  for file in "$BACKUP"/*.rdb; do
    log "${file##*/}: checking that its keys fit"
    load "${file##*/}"
    echo "loaded $(mine info memory | field used_memory)"
    [ "$count" = 0 ] || each_batch measure.lua "$growth" measure_batch
    unload
  done
}

# Succeeds while writes would take more memory than was measured: a node that has forked copies each page that changes, a master
# buffers all writes for a replica that gets its first copy, and a large key is freed in the background.
is_busy() {
  read_info
  replicas=$(node "$ip" cluster nodes | awk '
    $3 ~ /myself/ { id = $1 }
    $3 == "slave" { sub(/:[0-9]*@.*/, "", $2); of[$4] = of[$4] " " $2 }
    END { print of[id] }')
  case $info$(for replica in $replicas; do node "$replica" info persistence; done) in
    *_in_progress:1* | *state=wait_bgsave* | *state=send_bulk* | *lazyfree_pending_objects:[1-9]*) return 0 ;;
    *) return 1 ;;
  esac
}

write_batch() {
  waits=0
  while is_busy; do
    waits=$((waits + 1))
    [ $((waits % 300)) != 0 ] || log "waiting until the shard of $ip has rewritten its append-only files, and its replicas are in sync"
    sleep 0.2
  done
  outcome="The restore is incomplete. When npm run status shows Redis as ready, repeat the command with --into-existing"
  # WAIT keeps the replicas' output buffers at one batch. An element cannot be divided, so it may exceed maxmemory-clients.
  answer=$({ echo 'CLIENT NO-EVICT on' && batch && echo "WAIT $(echo "$info" | grep -c state=online) 20000"; } |
    ask_within '' -h "$ip" --pipe --pipe-timeout 60 2>&1 >/dev/null) || case $answer in
    *OOM*) filled_up "refuses writes" ;;
    *) give_up "keys could not be written to $ip: $(echo "$answer" | head -n 1)" ;;
  esac
  [ -e "$BACKUP/evicted-$ip" ] || echo "$info" | field evicted_keys >"$BACKUP/evicted-$ip"
  read_info
  evicted=$(($(echo "$info" | field evicted_keys) - $(content "$BACKUP/evicted-$ip")))
  [ "$evicted" -le 0 ] || filled_up "has evicted $evicted keys"
}

filled_up() {
  fail "the master at $ip has filled up since the check, and $1. The restore is incomplete. Stop the applications that write," \
    "or raise redis.maxmemory. Then repeat the command with --into-existing"
}

server='' subscriber=''
trap 'kill $server $subscriber 2>/dev/null || :; wait' EXIT

await_cluster
lock
count_keys
if [ "$keys" != 0 ] && [ "$INTO_EXISTING" != true ]; then
  fail "the cluster has $keys keys, and nothing was changed. To add the backup to them, and replace keys of the" \
    "same names, repeat the command with --into-existing"
fi
measure >"$BACKUP/sizes"
advice=$(awk -v limit="$MEMORY_LIMIT" -f "$(dirname "$0")/room.awk" "$BACKUP/sizes") ||
  fail "the backup does not fit, and nothing was changed. $advice"
total=0
for file in "$BACKUP"/*.rdb; do
  await_cluster
  load "${file##*/}"
  log "${file##*/}: $count keys"
  [ "$count" = 0 ] || each_batch write.lua "$INTO_EXISTING" write_batch
  unload
  total=$((total + count))
done
count_keys
log "$total keys were written, the cluster has $keys"
