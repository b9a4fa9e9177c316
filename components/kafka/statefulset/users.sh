#!/bin/sh
# Creates, updates and removes SCRAM users as declared: CREDENTIALS has a file for each, named as the user, that
# contains the password.
set -eu

configs() {
  sh "${0%/*}/tool.sh" configs --entity-type users "$@"
}

# The file as Java's properties write it, whatever its characters: \u and the number of each, in UTF-16.
escaped() {
  od -An -v -tu1 "$1" | awk '
    function write(unit) { printf "\\u%04x", unit }
    {
      for (field = 1; field <= NF; field++) {
        byte = $field
        if (byte < 128) { code = byte; left = 0 }
        else if (byte < 192) { code = code * 64 + byte - 128; left-- }
        else if (byte < 224) { code = byte - 192; left = 1 }
        else if (byte < 240) { code = byte - 224; left = 2 }
        else { code = byte - 240; left = 3 }
        if (left > 0) continue
        if (code < 65536) { write(code) }
        else { write(55296 + int((code - 65536) / 1024)); write(56320 + code % 1024) }
      }
    }'
}

# Passwords go through a file in memory: everybody on the machine can read arguments.
umask 077
for file in "$CREDENTIALS"/*; do
  printf 'SCRAM-SHA-512=iterations=8192,password=%s\n' "$(escaped "$file")" >"$PRIVATE/credential.properties"
  configs --alter --entity-name "${file##*/}" --add-config-file "$PRIVATE/credential.properties"
done

# A user that is no longer declared must lose access. Those that were there before the layer was taken over stay.
configs --describe >"$PRIVATE/users"
sed -n "s/^SCRAM credential configs for user-principal '\(.*\)' are .*/\1/p" "$PRIVATE/users" | while read -r user; do
  if [ ! -e "$CREDENTIALS/$user" ] && ! grep -qxF "$user" "$(dirname "$0")/other-users" 2>/dev/null; then
    configs --alter --entity-name "$user" --delete-config SCRAM-SHA-512
  fi
done
