#!/bin/sh
# tool.sh NAME ARGUMENT...: runs kafka-NAME.sh against the brokers in BOOTSTRAP, with the properties in the file CLIENT_CONFIG, if any.
name=$1
shift
exec "$KAFKA_HOME/bin/kafka-$name.sh" --bootstrap-server "$BOOTSTRAP" ${CLIENT_CONFIG:+--command-config "$CLIENT_CONFIG"} "$@" </dev/null
