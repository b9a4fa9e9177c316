#!/bin/sh
# Has Kafka validate the server.properties beside this script, as it does before it formats a volume. Fails with its message.
set -eu

{
  cat "$(dirname "$0")/server.properties"
  printf '%s\n' node.id=0 process.roles=broker,controller log.dirs=/tmp/data controller.quorum.voters=0@localhost:9093 \
    listeners=INTERNAL://localhost:29092,CLIENT://localhost:9092,CONTROLLER://localhost:9093
} >/tmp/server.properties
export KAFKA_HEAP_OPTS=-Xmx128m KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1' LOG_DIR=/tmp
/opt/kafka/bin/kafka-storage.sh format --cluster-id=trialtrialtrialtrial0A --config /tmp/server.properties >/tmp/log 2>&1 && exit
echo "Kafka rejects kafka.config: $(grep -m 1 Exception /tmp/log | sed 's/.*Exception: //' | grep . || tail -n 1 /tmp/log)" >&2
exit 1
