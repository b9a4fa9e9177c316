#!/bin/sh
# Fetches the snapshot from the node that has written it, and deletes it there.
#
# CHOSEN     file with the host of the node
# SNAPSHOTS  port of its server of snapshots, which is rclone's remote `node`
# PASSWORD   of that server
# NAME       folder of the snapshot there
# BACKUP     folder of the copy
# TLS_CA     file with the CA of that server, if it has TLS
set -eu

incomplete() {
  echo "ERROR: the snapshot lacks $1. Another backup may have deleted it: run one at a time" >&2
  exit 1
}

[ -z "${TLS_CA:-}" ] || export RCLONE_CA_CERT="$TLS_CA"
RCLONE_CONFIG_NODE_URL="http${TLS_CA:+s}://$(cat "$CHOSEN"):$SNAPSHOTS"
RCLONE_CONFIG_NODE_PASS=$(printf %s "$PASSWORD" | rclone obscure -)
export RCLONE_CONFIG_NODE_URL RCLONE_CONFIG_NODE_PASS
rm "$CHOSEN"

copied=0
rclone copy "node:$NAME" "$BACKUP" || copied=$?
rclone purge "node:$NAME" || echo "WARNING: the snapshot stays on the node's volume until the next backup" >&2
[ "$copied" -eq 0 ] || exit "$copied"
cd "$BACKUP"
# A backup that starts deletes the snapshots of all others, and rclone copies what is left. Raft lists a snapshot's files.
for each in state/snapshot/snapshot_*; do newest=$each; done
listed=$(tr -c 'A-Za-z0-9_./-' '\n' <"$newest/__raft_snapshot_meta" | grep -oE '(analytics_)?db_snapshot/.+') || incomplete "its list of files"
for file in $listed; do
  [ -e "$newest/$file" ] || incomplete "$file"
done
sums=$(find . -type f -exec sha256sum {} +)
echo "$sums" >SHA256SUMS
echo "$(wc -l <SHA256SUMS) files, $(du -sh . | cut -f 1)"
