#!/bin/sh
# Brings the ACLs that allow something to what the files beside this script declare: `client-acls`, and all rights for the logins in
# `unrestricted-users` and `other-users`. An ACL is a line of user, pattern type, resource type, name and operation, with tabs between.
set -eu
here=$(dirname "$0")
export LC_ALL=C
tab=$(printf '\t')

acls() {
  sh "${0%/*}/tool.sh" acls "$@"
}

# Reads users, and prints their ACLs.
all_rights() {
  awk -v OFS="$tab" 'NF {
    count = split("CLUSTER DELEGATION_TOKEN GROUP TOPIC TRANSACTIONAL_ID USER", types, " ")
    for (each = 1; each <= count; each++) print $0, "LITERAL", types[each], (each == 1 ? "kafka-cluster" : "*"), "ALL"
  }'
}

# change --add|--remove: reads ACLs. Each call starts a JVM, so a user's resources with the same operations share one.
change() {
  awk -F "$tab" '
    {
      option = tolower($3); sub(/_/, "-", option)
      option = $3 == "CLUSTER" ? option : $3 == "USER" ? "user-principal=" $4 : option "=" $4
      operation = $5; gsub(/_/, "", operation)
      key = "--allow-principal=User:" $1 FS "--resource-pattern-type=" $2 SUBSEP FS "--" option
      operations[key] = operations[key] FS "--operation=" operation
    }
    END {
      for (key in operations) { split(key, part, SUBSEP); call = part[1] operations[key]; resources[call] = resources[call] part[2] }
      for (call in resources) print call resources[call]
    }' | while read -r options; do
    # shellcheck disable=SC2086 # split at the tabs
    (set -f; IFS=$tab; acls "$1" --force $options)
  done
}

# only_in FILE OTHER
only_in() {
  awk 'FILENAME == ARGV[1] { other[$0]; next } !($0 in other)' "$PRIVATE/$2" "$PRIVATE/$1"
}

{
  cat "$here/client-acls"
  all_rights <"$here/unrestricted-users"
  # A login of a layer that was taken over may have become a client.
  [ ! -e "$here/other-users" ] ||
    awk -F "$tab" 'FILENAME == ARGV[1] { clients[$1]; next } !($0 in clients)' "$here/client-acls" "$here/other-users" | all_rights
} >"$PRIVATE/declared"

acls --list >"$PRIVATE/listed"
awk -v OFS="$tab" '
  function between(before, after, text) { text = $0; sub(".*" before, "", text); sub(after ".*", "", text); return text }
  /^Current ACLs/ { resource = between("patternType=", "[)]") OFS between("resourceType=", ",") OFS between(", name=", ", patternType=") }
  /principal=User:.*, host=[*], .*permissionType=ALLOW/ { print between("principal=User:", ", host="), resource, between("operation=", ",") }
' "$PRIVATE/listed" >"$PRIVATE/present"

# The first ACL of a resource shuts all other users out. So the first ones are for everybody, and go with the undeclared ones.
if ! grep -qv "^[*]$tab" "$PRIVATE/present"; then
  echo '*' | all_rights | tee -a "$PRIVATE/present" | change --add
fi
only_in declared present | change --add
only_in present declared | change --remove
