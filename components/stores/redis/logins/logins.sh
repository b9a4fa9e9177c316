# The logins of clients and of the exporter, which a server forgets when it stops; sourced, never executed. The Secret has a line for
# each, as ACL SETUSER reads it, and no such file if there are none.
# shellcheck shell=sh

logins=$CREDENTIALS/logins

# The digest of no password marks these users, so that those which people have made stay.
mark='#0000000000000000000000000000000000000000000000000000000000000000'

# each_login PREFIX: prints the declared logins with their mark.
each_login() {
  [ ! -e "$logins" ] || awk -v prefix="$1" -v mark="$mark" '{ print prefix, $0, mark }' "$logins"
}

# apply_logins COMMAND...: gives a node exactly these logins. COMMAND runs redis-cli on it. Deleting a user ends its connections.
apply_logins() {
  known=$("$@" acl list </dev/null) || return
  answers=$(
    {
      each_login 'ACL SETUSER'
      printf '%s\n' "$known" | grep -F "$mark" | while read -r _ user _; do
        grep -qs "^$user " "$logins" || echo "ACL DELUSER $user"
      done
    } | "$@"
  ) || return
  case $known in user*) ;; *) answers=$known ;; esac
  ! printf '%s\n' "$answers" | grep -vE '^(OK|[01]|)$'
}
