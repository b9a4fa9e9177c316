#!/bin/bash
# Prints each problem of the cluster, as the broker in this pod sees it, on a line of its own with its fix, and exits 1 if
# there is any.
set -eu

problems=0
if ! timeout 15 bash "$SCRIPTS/quorum.sh" 127.0.0.1 >/dev/null 2>&1; then
  problems=1
  echo "no controller leads: topics, users and offsets cannot change. Two of the nodes nx-kafka-0, 1 and 2 must run with" \
    "their volumes. See why they do not: kubectl logs --namespace nx-broker nx-kafka-0 --all-containers --tail 20." \
    'If two of their volumes are lost: docs/lost-volumes.md'
fi
timeout 15 bash "$SCRIPTS/replication.sh" problems || problems=1
if [ -e "$SCRIPTS/client-acls" ] && [ "$problems" -eq 0 ]; then
  # The tool shares the container's memory with the broker.
  if ! acls=$(KAFKA_HEAP_OPTS=-Xmx64m KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1' KAFKA_OPTS='' KAFKA_LOG4J_OPTS='' \
    KAFKA_HOME=/opt/kafka BOOTSTRAP="127.0.0.1:${TOOLS_PORT:-$INTERNAL_PORT}" timeout 25 sh "$SCRIPTS/tool.sh" acls --list --topic '*' 2>&1); then
    problems=1
    echo "the ACLs of kafka.enforceClientRights cannot be listed: $(echo "${acls:-no answer}" | head -n 1)"
  elif [[ $acls != *principal=* || $acls == *'principal=User:*,'* ]]; then
    problems=1
    echo "every login may use all topics, despite kafka.enforceClientRights. Apply the ACLs again:" \
      "kubectl delete job --namespace nx-broker nx-kafka-acls --ignore-not-found && pulumi up --refresh --run-program"
  fi
fi
exit $problems
