#!/bin/bash
# server-alive.sh HOST: liveness of a node that has peers. HOST is where its API answers.
set -eu
http=$(dirname "$0")/http.sh

# Raft can deadlock in a leader that wakes up after a pause, while the API's port stays open. This page needs Raft's lock. Unlike /health,
# it also answers while a node loads its data or has no leader. The probe's own timeout would end only this script, and containerd
# would then wait for the request, which keeps the output open.
PORT=$RAFT_PORT TLS_CA='' TYPESENSE_API_KEY='' timeout 5 bash "$http" "$TYPESENSE_PEERING_ADDRESS" /raft_stat/default_group >/dev/null

# A node that has caught up from the leader's snapshot lists the right API keys, but accepts those that it had before, with their former
# rights, until it restarts. keys.mjs keeps a key whose right changes with every other key, so that this shows. No answer proves nothing.
read -r witness _ < <(printf 'witness %s' "$TYPESENSE_API_KEY" | sha256sum)
# While the admin key is rotated, the stored key can belong to another admin key than this node has.
[[ $(timeout 2 bash "$http" "$1" /keys 2>/dev/null) =~ nx-keys-${witness:0:8}-[0-9a-f]{16} ]] || exit 0
if [[ $(TYPESENSE_API_KEY=$witness timeout 2 bash "$http" "$1" "/collections/${BASH_REMATCH[0]}" 2>/dev/null) == *Forbidden* ]]; then
  echo "this node has missed a change of the clients' API keys, and may accept a revoked key until it restarts"
  exit 1
fi
