# Shared by the scripts that carry out the plan for the whole cluster; sourced, never executed. The files hosts, masters
# and replicas-per-master beside it declare the cluster. The kubelet updates them in running pods.
# shellcheck shell=sh disable=SC2013,SC2154 # words of a line; common.sh sets mounted_password

scripts=$(dirname "$0")

# node IP COMMAND: runs the command on that node and prints its answer.
node() {
  [ -n "$1" ] || return 1
  ask "$mounted_password" -h "$@" </dev/null
}

# field NAME: prints its value from an answer to INFO.
field() {
  tr -d '\r' | sed -n "s/^$1://p"
}

# Prints the input of plan-cluster.awk; `-` for values that are not available. syslog-ident holds the machine's name,
# see pods.ts.
look() {
  for host in $(cat "$scripts/hosts"); do
    ip=$(address "$host")
    machine=$(node "$ip" config get syslog-ident | tail -n 1)
    # Each further question to a node that hangs would wait as long as this one.
    [ -n "$machine" ] || ip=
    state=$(node "$ip" cluster info | field cluster_state)
    replication=$(node "$ip" info replication keyspace) || :
    link=$(echo "$replication" | field master_link_status)
    down=$(echo "$replication" | field master_link_down_since_seconds)
    offset=$(echo "$replication" | field slave_repl_offset)
    keys=$(echo "$replication" | field db0)
    echo "node $host ${ip:--} ${machine:--} ${state:--} ${link:--} ${down:--} ${offset:--} ${keys:--}"
    node "$ip" cluster nodes | sed 's/^/view /'
  done
}

# plan [VARIABLE=VALUE]: prints the next steps.
plan() {
  look | awk -v masters="$(cat "$scripts/masters")" -v replicas="$(cat "$scripts/replicas-per-master")" -v port="$PORT" \
    -v bus="${BUS_PORT:-}" -v "${1:-lost=}" -f "$scripts/plan-cluster.awk" -f "$scripts/placement.awk"
}

# numbered NUMBER: prints the name of a node, counted from 0.
numbered() {
  cut -d ' ' -f "$(($1 + 1))" "$scripts/hosts"
}

# order NUMBER COMMAND: runs a command on a node. Fails if the node refuses it.
order() {
  host=$(numbered "$1")
  shift
  log "$host: $*"
  # If there is no answer, the next look shows whether the command took effect.
  answer=$(node "$(address "$host")" "$@") || return 0
  [ "$answer" = OK ] || { log "$host refuses '$*': $answer"; return 1; }
}

# promote NUMBER: has a replica take over from its master, without losing a write. Redis gives up after five seconds.
promote() {
  order "$1" cluster failover || return 1
  host=$(numbered "$1")
  seconds=0
  until [ "$(node "$(address "$host")" role | head -n 1)" = master ] || [ "$seconds" = 6 ]; do
    seconds=$((seconds + 1))
    sleep 1
  done
}

# across COMMAND ARGUMENTS: runs one of redis-cli's commands for a whole cluster, which move keys. A master receives a key as
# one command of an ordinary client, so maxmemory-clients is lifted meanwhile: it would refuse a larger key.
across() (
  limits=''
  trap 'for limit in $limits; do order "${limit%=*}" config set maxmemory-clients "${limit#*=}" || :; done' EXIT
  trap 'exit 143' TERM INT
  number=0
  for host in $(cat "$scripts/hosts"); do
    limit=$(node "$(address "$host")" config get maxmemory-clients | tail -n 1)
    case $limit in [1-9]*)
      limits="$limits $number=$limit"
      order "$number" config set maxmemory-clients 0 || exit 1
      ;;
    esac
    number=$((number + 1))
  done
  log "redis-cli --cluster $*"
  ask_within '' --cluster "$@" --cluster-yes </dev/null
)

# carry_out STEPS: fails if a node refused one of them.
carry_out() {
  echo "$1" | {
    refused=0
    while read -r step arguments; do
      # shellcheck disable=SC2086 # words of a command
      case $step in
        fix) across fix $arguments || refused=1 ;;
        rebalance) across rebalance $arguments --cluster-use-empty-masters || refused=1 ;;
        promote) promote "$arguments" || refused=1 ;;
        run) order $arguments || refused=1 ;;
        *) fail "unknown step $step" ;;
      esac
    done
    return $refused
  }
}
