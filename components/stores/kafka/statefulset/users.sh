#!/bin/sh
# Creates, updates and locks SCRAM users as declared: CREDENTIALS has a file for each, named as the user, that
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

# set_password USER ITERATIONS PASSWORD: through a file in memory, because everybody on the machine can read a program's arguments.
set_password() {
  printf 'SCRAM-SHA-512=iterations=%s,password=%s\n' "$2" "$3" >"$PRIVATE/credential.properties"
  configs --alter --entity-name "$1" --add-config-file "$PRIVATE/credential.properties"
}

umask 077
for file in "$CREDENTIALS"/*; do
  set_password "${file##*/}" 8192 "$(escaped "$file")"
done

# A user that is no longer declared gets a password that nobody knows, marked by this number of iterations. It is not deleted: a broker
# that replays a deletion before its first snapshot with users can forget all of them (ScramDelta.apply in Kafka 4.1).
locked=8191
configs --describe >"$PRIVATE/users"
sed -n "/SHA-512=iterations=$locked/d; s/^SCRAM credential configs for user-principal '\(.*\)' are .*/\1/p" "$PRIVATE/users" | while read -r user; do
  # Those that were there before the layer was taken over stay.
  if [ ! -e "$CREDENTIALS/$user" ] && ! grep -qxF "$user" "$(dirname "$0")/other-users" 2>/dev/null; then
    unknown=$(cat /proc/sys/kernel/random/uuid)
    set_password "$user" "$locked" "$unknown"
  fi
done

# This Job is the only one that runs in every layer before Debezium starts.
[ -z "${OFFSETS_TOPIC:-}" ] || sh "${0%/*}/offsets-topic.sh" "$OFFSETS_TOPIC"
