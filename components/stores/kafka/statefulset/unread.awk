# Warns of consumer groups that have no members, and whose unread messages are on their way to being deleted. The messages' age
# decides, so a consumer that only restarts is not reported. Needs protocol.awk.
# Variables: first (a broker, as "HOST PORT"), now (seconds since 1970), hours (for which a message may wait), event_topics (a file with
# two regular expressions: Debezium's topics match the first, but not the second).
#
# Kafka's own tools would need three JVMs for these questions, which take seconds each and share the broker's memory limit.

BEGIN {
  getline included < event_topics
  getline excluded < event_topics
  find_brokers(0)
  for (broker in brokers) find_positions(broker)
  if (!topic_count) exit
  find_retentions()
  for (broker in brokers) {
    find_offsets(broker, "start")
    find_offsets(broker, "recent")
    find_offsets(broker, "end")
    find_sizes(broker)
  }
  for (key in position) judge(key)
  for (group in findings) if (++reported <= 10) report(group)
  if (reported > 10) print "warning: [messages-unread] " reported - 10 " more consumer groups have unread messages and no members"
}

# ListGroups and OffsetFetch, of the empty groups that this broker coordinates. Debezium and the search workers commit no offsets.
function find_positions(broker,  count, groups, body, group, topics, topic, partitions, partition, offset) {
  ask(broker, 16, 4, 1, put_compact_length(1) put_compact_string(encoded("Empty")) put(0, 1))
  take(4) # throttle time
  check_coordinator(integer(2))
  groups = compact_length()
  if (groups <= 0) return
  for (count = groups; count > 0; count--) {
    body = body put_compact_string(compact_string()) put(0, 2) # all topics, no tags
    compact_string(); compact_string(); skip_tags() # protocol, state
  }
  ask(broker, 9, 8, 1, put_compact_length(groups) body put(0, 2))
  take(4) # throttle time
  for (count = compact_length(); count > 0; count--) {
    group = compact_string()
    for (topics = compact_length(); topics > 0; topics--) {
      topic = compact_string()
      for (partitions = compact_length(); partitions > 0; partitions--) {
        partition = integer(4)
        offset = integer(8)
        take(4); compact_string(); take(2); skip_tags() # epoch, metadata, error
        if (offset >= 0) remember(group, topic, partition, offset)
      }
      skip_tags()
    }
    check_coordinator(integer(2))
    skip_tags()
  }
}

# The errors 14 to 16 last only for the moment in which groups move to another broker.
function check_coordinator(error) {
  if (error != 0 && (error < 14 || error > 16)) give_up("answers with the error code " error)
}

function has_markers(topic) {
  return decoded(topic) ~ "^(" included ")$" && decoded(topic) !~ "^(" excluded ")$"
}

# A consumer that has read all events may have committed the offset of the marker that ends their transaction. Skipping one offset hides no
# unread event, because another marker follows that event.
function remember(group, topic, partition, offset) {
  position[group, topic, partition] = offset + has_markers(topic)
  if ((topic, partition) in is_wanted) return
  is_wanted[topic, partition] = 1
  if (!(topic in partitions_of)) topic_count++
  partitions_of[topic] = partitions_of[topic] " " partition
}

# DescribeConfigs. Sets each topic's `patience` in seconds, and `kept_seconds` and `kept_bytes` if it deletes messages by age or size.
function find_retentions(  keys, topic, body, count, entries, name, config) {
  keys = put(3, 4) put_string(encoded("cleanup.policy")) put_string(encoded("retention.ms")) put_string(encoded("retention.bytes"))
  for (topic in partitions_of) body = body put(2, 1) put_string(topic) keys
  ask(first, 32, 1, 0, put(topic_count, 4) body put(0, 1))
  take(4) # throttle time
  for (count = integer(4); count > 0; count--) {
    take(2); take_string(); take(1) # error, which a deleted topic has, its message, and the type
    topic = take_string()
    split("", config)
    for (entries = integer(4); entries > 0; entries--) {
      name = decoded(take_string())
      config[name] = decoded(take_string())
      take(7) # three flags, no synonyms
    }
    patience[topic] = hours * 3600
    if (config["cleanup.policy"] !~ /delete/) continue
    if (config["retention.bytes"] + 0 >= 0) kept_bytes[topic] = config["retention.bytes"] + 0
    if (config["retention.ms"] + 0 < 0) continue
    kept_seconds[topic] = config["retention.ms"] / 1000
    if (kept_seconds[topic] / 2 < patience[topic]) patience[topic] = kept_seconds[topic] / 2
  }
}

# The list of all wanted partitions. With `which`, each has the time for which ListOffsets returns that offset.
function put_partitions(which,  topic, time, count, numbers, i, body, list) {
  for (topic in partitions_of) {
    time = which == "" ? "" : put(which == "start" ? -2 : which == "end" ? -1 : (now - int(patience[topic])) * 1000, 8)
    count = split(partitions_of[topic], numbers, " ")
    list = ""
    for (i = 1; i <= count; i++) list = list put(numbers[i] + 0, 4) time
    body = body put_string(topic) put(count, 4) list
  }
  return put(topic_count, 4) body
}

# ListOffsets, which a broker answers for the partitions that it leads. "recent" is the first message that has not waited too long.
function find_offsets(broker, which,  topics, topic, partitions, partition, error, offset) {
  ask(broker, 2, 1, 0, put(-1, 4) put_partitions(which))
  for (topics = integer(4); topics > 0; topics--) {
    topic = take_string()
    for (partitions = integer(4); partitions > 0; partitions--) {
      partition = integer(4)
      error = integer(2)
      take(8) # time
      offset = integer(8)
      if (error == 0) offsets[which, topic, partition] = offset
    }
  }
}

# DescribeLogDirs.
function find_sizes(broker,  folders, topics, topic, partitions, partition) {
  ask(broker, 35, 1, 0, put_partitions(""))
  take(4) # throttle time
  for (folders = integer(4); folders > 0; folders--) {
    if (integer(2) != 0) give_up("cannot tell the sizes of its partitions")
    take_string() # path
    for (topics = integer(4); topics > 0; topics--) {
      topic = take_string()
      for (partitions = integer(4); partitions > 0; partitions--) {
        partition = integer(4)
        size[topic, partition] = integer(8)
        take(9) # lag, is future
      }
    }
  }
}

function judge(key,  parts, group, topic, place, start, recent, end, from, of_topic) {
  split(key, parts, SUBSEP)
  group = parts[1]; topic = parts[2]; place = topic SUBSEP parts[3]; of_topic = group SUBSEP topic
  # The partition was deleted, or its leader is changing.
  if (!(("start", place) in offsets && ("recent", place) in offsets && ("end", place) in offsets)) return
  start = offsets["start", place]; recent = offsets["recent", place]; end = offsets["end", place]
  from = position[key] > start ? position[key] : start
  deleted[of_topic] += from - position[key]
  if (from < end) {
    unread[of_topic] += end - from
    if (recent < 0 || recent > from) is_old[of_topic] = 1
    if (topic in kept_bytes && size[place] * (end - from) / (end - start) > kept_bytes[topic] / 2) is_large[of_topic] = 1
  }
  if (!(deleted[of_topic] || is_old[of_topic] || is_large[of_topic]) || of_topic in is_found) return
  is_found[of_topic] = 1
  findings[group] = findings[group] "," topic
}

function report(group,  count, topics, i, text, name, is_plain) {
  count = split(substr(findings[group], 2), topics, ",")
  for (i = 1; i <= count && i <= 3; i++) text = text " " finding(group SUBSEP topics[i], topics[i])
  if (count > 3) text = text " It has unread messages in " count - 3 " more topics."
  name = decoded(group)
  is_plain = name ~ /^[A-Za-z0-9][A-Za-z0-9._-]*$/
  print "warning: [messages-unread] the consumer group " (is_plain ? name : "\"" name "\"") " has no members." text \
    " Start its consumers. If the group is no longer used, delete it" (!is_plain ? ", as docs/on-call.md describes" : \
    ": kubectl exec --namespace nx-broker service/nx-kafka --container kafka -- env -u KAFKA_LOG4J_OPTS -u KAFKA_OPTS " \
    "KAFKA_HEAP_OPTS=-Xmx128m /opt/kafka/bin/kafka-consumer-groups.sh --bootstrap-server localhost:29092 --delete --group " name)
}

function finding(of_topic, topic,  text) {
  text = "In the topic " decoded(topic) ", " (has_markers(topic) ? "up to " : "")
  if (deleted[of_topic]) return text messages(deleted[of_topic], "was", "were") " deleted unread, and " sprintf("%.0f", unread[of_topic]) \
    (unread[of_topic] == 1 ? " is" : " are") " left to read."
  text = text messages(unread[of_topic], "is", "are") " unread"
  if (is_large[of_topic]) return text ". They fill over half of a partition's retention.bytes, beyond which Kafka deletes them."
  return text ", some for more than " duration(patience[topic]) "." \
    (topic in kept_seconds ? " Kafka deletes them after " duration(kept_seconds[topic]) "." : "")
}

function messages(count, singular, plural) { return count == 1 ? "1 message " singular : sprintf("%.0f messages %s", count, plural) }

function duration(seconds) {
  if (seconds < 120) return int(seconds) " seconds"
  if (seconds < 7200) return int(seconds / 60) " minutes"
  return seconds < 172800 ? int(seconds / 3600) " hours" : int(seconds / 86400) " days"
}
