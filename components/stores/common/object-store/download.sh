#!/bin/sh
# Copies a backup from the object store, and checks that it is whole.
#
# FROM       name of the backup, or "latest"
# BACKUP     folder of the copy
# DIRECTORY  in the object store, with the bucket
set -eu

fail() {
  echo "ERROR: $*" >&2
  exit 1
}

names=$(sh "$(dirname "$0")/list.sh") || fail "the object store cannot be read"
[ -n "$names" ] || fail "there is no backup in $DIRECTORY"
name=$FROM
if [ "$FROM" = latest ]; then
  name=$(echo "$names" | head -n 1)
  # After a disaster, the newest backup may be of a store that is still empty. check-object-store.py writes this time.
  since=$(rclone cat --max-depth 1 --include /taken-over "store:${DIRECTORY%/*}/postgresql/") || fail "the object store cannot be read"
  former=$(echo "$names" | awk -v since="$since" '$1 < since' | head -n 1)
  [ -z "$former" ] || [ "$former" = "$name" ] ||
    fail "this layer took the backups over at $since, so name one: --from $former is the former layer's last, --from $name this one's newest"
fi
echo "$names" | grep -qx -- "$name" ||
  fail "there is no backup $name. The newest are: $(echo "$names" | head -n 10 | tr '\n' ' ')"
mkdir -p "$BACKUP"
rm -rf "${BACKUP:?}"/*
# Typesense starts again on this volume, which half a backup may have filled.
trap '[ $? = 0 ] || rm -rf "${BACKUP:?}"/*' EXIT
rclone copy "store:$DIRECTORY/$name/" "$BACKUP"
cd "$BACKUP"
sha256sum -c SHA256SUMS >/dev/null || fail "the backup $name is damaged: a checksum differs"
echo "backup $name was read"
