#!/bin/sh
# offsets-topic.sh NAME: gives the topic of Debezium's offsets the configuration in offsets-topic.properties. Kafka Connect configures the
# topic only when it creates it, so the topic of an older layer lacks these values.
set -eu

if ! said=$(sh "${0%/*}/tool.sh" configs --alter --topic "$1" --add-config-file "${0%/*}/offsets-topic.properties" 2>&1); then
  case $said in
    # In a new layer, Kafka Connect has not created the topic yet.
    *UnknownTopicOrPartitionException*) ;;
    *) printf '%s\n' "$said" >&2 && exit 1 ;;
  esac
fi
