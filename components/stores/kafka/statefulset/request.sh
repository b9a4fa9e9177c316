#!/bin/bash
# request.sh HOST PORT FILE: sends the request in that file, whose bytes are written as \xHH, to a broker. Prints each byte of the
# answer as a number of four characters. If the brokers require TLS, it uses the port and the CA of Kafka's own tools instead.
set -eu -o pipefail
host=$1 port=$2 request=$(<"$3")

if [ -n "${TOOLS_PORT:-}" ]; then
  exec 3< <(exec openssl s_client -quiet -verify_quiet -verify_return_error -verify_hostname "$host" -connect "$host:$TOOLS_PORT" \
    -CAfile "$(sed -n 's/^ssl.truststore.location=//p' "$CLIENT_CONFIG")" < <(printf '%b' "$request"))
  # The broker keeps the connection open.
  trap 'kill $! 2>/dev/null || :' EXIT
else
  exec 3<>"/dev/tcp/$host/$port"
  printf '%b' "$request" >&3
fi
# shellcheck disable=SC2046 # four numbers
set -- $(dd bs=1 count=4 <&3 2>/dev/null | od -An -v -tu1)
[ $# -eq 4 ] || exit 1
head -c $(((($1 * 256 + $2) * 256 + $3) * 256 + $4)) <&3 | od -An -v -tu1 -w128
