# Arguments: [TOOL ARGUMENT...]. Runs in a Kafka pod: one of Kafka's tools on the inter-broker listener, which requires
# no password; without arguments, a shell.
# shellcheck shell=sh
export PATH="/opt/kafka/bin:$PATH"
# The broker's logging and JVM options do not suit a tool: the tool shares the container's memory limit with the broker.
unset KAFKA_LOG4J_OPTS
export KAFKA_HEAP_OPTS=-Xmx128m KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1" KAFKA_OPTS=

strimzi=/tmp/strimzi.properties
if [ -f "$strimzi" ]; then
  # There the listener asks for a certificate. The broker's configuration says where its own is, and does not contain the key.
  KAFKA=$(sed -n 's|^advertised\.listeners=.*REPLICATION-9091://\([^,]*\).*|\1|p' "$strimzi")
  export KAFKA KAFKA_CLIENT=/tmp/client.properties LOG_DIR=/tmp
  {
    echo security.protocol=SSL
    sed -n -e '/^config\.providers/p' -e '/\.ssl\.[a-z]*store\./s/^listener\.name\.replication-9091\.//p' "$strimzi"
  } >"$KAFKA_CLIENT.$$"
  mv "$KAFKA_CLIENT.$$" "$KAFKA_CLIENT"
else
  export KAFKA="localhost:${TOOLS_PORT:-$INTERNAL_PORT}" KAFKA_CLIENT="${CLIENT_CONFIG:-}"
fi

if [ $# -eq 0 ]; then
  echo "Kafka's tools are on PATH. Example: kafka-topics.sh --bootstrap-server \$KAFKA${KAFKA_CLIENT:+ --command-config \$KAFKA_CLIENT} --list" >&2
  exec sh
fi
tool=$1
shift
case $tool in
  kafka-console-consumer.sh | kafka-consumer-perf-test.sh) option=--consumer.config ;;
  kafka-console-producer.sh) option=--producer.config ;;
  kafka-producer-perf-test.sh)
    exec "$tool" ${KAFKA_CLIENT:+--producer.config "$KAFKA_CLIENT"} --producer-props "bootstrap.servers=$KAFKA" "$@"
    ;;
  kafka-leader-election.sh) option=--admin.config ;;
  *) option=--command-config ;;
esac
# From Kafka 4.2 on, these tools take the common option, and print a warning among their output if they get the older one.
# If the version cannot be found, the older option stays, because every version accepts it.
case $(echo /opt/kafka/libs/kafka-clients-*.jar) in
  */kafka-clients-3.* | */kafka-clients-4.[01].* | *'*'*) ;;
  *) option=--command-config ;;
esac
[ -z "$KAFKA_CLIENT" ] || set -- "$option" "$KAFKA_CLIENT" "$@"
exec "$tool" --bootstrap-server "$KAFKA" "$@"
