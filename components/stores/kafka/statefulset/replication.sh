#!/bin/bash
# replication.sh caught-up|dispensable|problems: checks how partitions are replicated, in the view of the broker in this
# pod.
#   caught-up    it is registered, and in sync in every partition that it has a replica of
#   dispensable  without it, every such partition keeps MIN_IN_SYNC replicas in sync, or all others if there are fewer
#   problems     every partition of every broker has a leader and all replicas in sync; prints a line for each problem
#
# Probes run every few seconds, and Kafka's own clients are Java programs that take seconds of CPU time to start. So
# this script sends the only request that it needs, Metadata version 1 for all topics: size, key 3, version 1,
# correlation, no client id, null.
set -eu -o pipefail
question=$1

exec 3<>"/dev/tcp/127.0.0.1/$INTERNAL_PORT"
printf '\0\0\0\016\0\003\0\001\0\0\0\0\377\377\377\377\377\377' >&3
# shellcheck disable=SC2046 # four numbers
set -- $(dd bs=1 count=4 <&3 2>/dev/null | od -An -v -tu1)
[ $# -eq 4 ] || { echo "the broker closed the connection" >&2; exit 1; }

size=$(((($1 * 256 + $2) * 256 + $3) * 256 + $4))
# A cluster may have tens of thousands of partitions. So awk keeps one line of the answer at a time, in which each byte is a
# number of four characters.
head -c "$size" <&3 | od -An -v -tu1 -w128 | awk -v question="$question" -v node="${POD_NAME##*-}" -v least="$MIN_IN_SYNC" '
  # Reads the next bytes.
  function take(bytes,  from) {
    for (bytes *= 4; length(text) - at < bytes; at = 0) {
      if ((getline line) <= 0) { print "the broker closed the connection" >"/dev/stderr"; exit 1 }
      text = substr(text, at + 1) line
    }
    from = at + 1
    at += bytes
    return substr(text, from, bytes)
  }
  # The value of an integer. There are few different ones, and each is computed once.
  function number(bytes,  i, value) {
    if (!(bytes in numbers)) {
      for (i = 1; i < length(bytes); i += 4) value = value * 256 + substr(bytes, i, 4)
      numbers[bytes] = value
    }
    return numbers[bytes]
  }
  function int32() { return number(take(4)) }
  function string(  length_) { length_ = number(take(2)); return length_ < 65535 ? take(length_) : "" }
  # Reads a list of nodes; returns their number, and sets `mine` if this node is among them.
  function nodes(list,  i) {
    mine = 0
    for (i = 1; i < length(list); i += 16) {
      id = number(substr(list, i, 16))
      if (id == node) mine = 1
      if (!(id in known)) missing[id] = 1
    }
    return length(list) / 16
  }
  # Judges a state of a partition: its leader and both lists. There are few different ones here too.
  function judge(state, leader, replicas, in_sync,  spare, has) {
    replicas = nodes(replicas); has = mine
    in_sync = nodes(in_sync)
    judged[state] = 1
    no_leader[state] = number(leader) > 2147483647
    incomplete[state] = in_sync < replicas
    too_few[state] = in_sync < least && in_sync < replicas
    spare = least < replicas - 1 ? least : replicas - 1
    lags[state] = has && !mine
    needs[state] = has && mine && in_sync - 1 < spare
  }
  function names(topics_,  topic_, text_, i) {
    for (topic_ in topics_) {
      text_ = text_ " "
      for (i = 1; i < length(topic_); i += 4) text_ = text_ sprintf("%c", substr(topic_, i, 4) + 0)
    }
    return text_
  }
  function fail(code, message) { print "failure: [" code "] " message; failed = 1 }
  BEGIN {
    int32() # correlation
    for (brokers = int32(); brokers > 0; brokers--) {
      id = int32()
      known[id] = 1
      if (id == node) registered = 1
      string(); int32(); string() # host, port, rack
    }
    int32() # controller
    for (topics = int32(); topics > 0; topics--) {
      take(2); topic = string(); take(1) # error, is internal
      for (partitions = int32(); partitions > 0; partitions--) {
        start = take(14) # error, number, leader, number of replicas
        leader = substr(start, 25, 16)
        replicas = take(4 * number(substr(start, 41)))
        in_sync = take(4 * int32())
        state = leader replicas "/" in_sync
        if (!(state in judged)) judge(state, leader, replicas, in_sync)
        if (no_leader[state]) { offline++; offline_in[topic] = 1 }
        if (too_few[state]) { few++; few_in[topic] = 1 }
        under += incomplete[state]
        lagging += lags[state]
        needed += needs[state]
      }
    }
    if (question == "problems") {
      for (id in missing) fail("kafka-broker-down", "broker nx-kafka-" id " is not in service. " \
        "See why: kubectl logs --namespace nx-broker nx-kafka-" id " --all-containers --tail 20")
      if (offline) fail("kafka-partitions-offline", offline " partitions have no leader, of the topics" names(offline_in) \
        ": they can neither be read nor written. Bring back the brokers that have them")
      if (few) fail("kafka-refuses-writes", few " partitions have fewer than " least " replicas in sync, of the topics" \
        names(few_in) ": writes with acks=all fail")
      if (under) fail("kafka-under-replicated", under " partitions are not fully replicated yet: " \
        "brokers that come back catch up by themselves")
      exit failed
    }
    if (question == "caught-up" && !registered) { print "not in service"; exit 1 }
    if (question == "caught-up" && lagging) { print lagging " partitions are not in sync"; exit 1 }
    if (question == "dispensable" && needed) { print needed " partitions need this broker"; exit 1 }
  }'
