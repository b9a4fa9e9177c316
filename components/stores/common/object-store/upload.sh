#!/bin/sh
# Copies a backup to the object store, and deletes those that are older than the retention.
#
# BACKUP     folder of the backup, which is emptied
# DIRECTORY  in the object store, with the bucket; each backup has a folder there, named by its time
# RETENTION  days
# RESULT     file for the backup's name, and below it those of all backups in the store, for `npm run backups`
set -eu

# Deletes what the store then no longer lists. `rclone purge` would delete the versions of a versioned bucket too.
delete() {
  # First: a backup without it is not whole.
  rclone delete --include /complete "store:$DIRECTORY/$1/" </dev/null &&
    rclone delete "store:$DIRECTORY/$1/" </dev/null
}

now=$(date +%s)
name=$(date -u -d "@$now" +%Y%m%dT%H%M%SZ)
oldest=$(date -u -d "@$((now - RETENTION * 86400))" +%Y%m%dT%H%M%SZ)
# With a slash at the end, rclone does not ask first whether a folder is a file.
rclone copy --exclude /complete "$BACKUP" "store:$DIRECTORY/$name/"
# Last: a backup without it is not whole. From a file: a stream gets no Content-MD5, which a bucket with Object Lock demands.
echo "$name" >"$BACKUP/complete"
rclone copy --include /complete "$BACKUP" "store:$DIRECTORY/$name/"
echo "backup $name is in the store"
echo "$name" >"$RESULT"
rm -rf "${BACKUP:?}"/*
# The backup is made: what fails from here on is only a warning.
folders=$(rclone lsf --dirs-only "store:$DIRECTORY/") || echo "WARNING: old backups were not looked for" >&2
# Only folders that have the name of a backup.
echo "$folders" | sed -n 's|^\([0-9]\{8\}T[0-9]\{6\}Z\)/$|\1|p' | sort |
  awk -v oldest="$oldest" '$1 < oldest' |
  while read -r old; do
    if delete "$old"; then
      echo "backup $old was older than $RETENTION days: deleted"
    else
      echo "WARNING: backup $old is older than $RETENTION days, and could not be deleted" >&2
    fi
  done
# The kubelet reads at most 4096 bytes.
if names=$(sh "$(dirname "$0")/list.sh"); then
  echo "$names" | head -n 200 >>"$RESULT"
fi
