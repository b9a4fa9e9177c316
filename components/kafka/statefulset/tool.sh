#!/bin/sh
# tool.sh NAME ARGUMENT...: runs kafka-NAME.sh against the brokers in BOOTSTRAP.
name=$1
shift
exec "$KAFKA_HOME/bin/kafka-$name.sh" --bootstrap-server "$BOOTSTRAP" "$@" </dev/null
