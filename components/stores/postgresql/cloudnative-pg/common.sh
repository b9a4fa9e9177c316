# How the scripts in a server's container reach PostgreSQL; sourced, never executed.
# shellcheck shell=sh

# The application can leave objects in its database that are called like PostgreSQL's own: only these must be found.
export PGOPTIONS='-c search_path=pg_catalog,pg_temp' PGUSER=postgres PGDATABASE=postgres

# sql OPTION...: on this server, as superuser.
sql() {
  psql --no-psqlrc --quiet --tuples-only --no-align --set=ON_ERROR_STOP=1 "$@"
}

ask() {
  sql --command="$1"
}

# sql_on HOST OPTION...: on another server, over the connection that replication uses. Its role reads statistics, and only in the
# database postgres.
sql_on() {
  other=$1
  shift
  certificate=/controller/certificates/streaming_replica
  PGSSLMODE=${PGSSLMODE:-verify-ca} PGSSLROOTCERT=${certificate%/*}/server-ca.crt \
    sql "$@" "host=$other user=streaming_replica connect_timeout=3 sslcert=$certificate.crt sslkey=$certificate.key"
}

# ask_other HOST QUERY
ask_other() {
  sql_on "$1" --command="$2"
}
