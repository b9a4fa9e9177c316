#!/bin/sh
# Prints the names of the whole backups in the object store, the newest first.
#
# DIRECTORY  in the object store, with the bucket
set -eu

# With a slash at the end, rclone does not ask first whether a folder is a file.
whole=$(rclone lsf --recursive --files-only --include '/*/complete' "store:$DIRECTORY/")
echo "$whole" | sed -n 's|^\([0-9]\{8\}T[0-9]\{6\}Z\)/complete$|\1|p' | sort -r
