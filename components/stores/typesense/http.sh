#!/bin/bash
# http.sh HOST PATH [JSON]: sends a request to a node, prints the response's body, and fails unless its status says success: with 9 if
# it says "Conflict" (409). Typesense's image has no HTTP client.
#
# METHOD  default: GET, or POST with the JSON
# PORT    default: PEERING_PORT, which the sidecar has, or else that of the API
# LOGIN   header with the login; default: TYPESENSE_API_KEY, if there is one
# TLS_CA  file with the CA of a port that has TLS
set -eu
host=$1 path=$2 json=${3-}
method=${METHOD:-${json:+POST}}
login=${LOGIN:-${TYPESENSE_API_KEY:+X-TYPESENSE-API-KEY: $TYPESENSE_API_KEY}}

port=${PORT:-${PEERING_PORT:-8108}}

request() {
  # By HTTP 1.0, the body is not in chunks.
  printf '%s\r\n' "${method:-GET} $path HTTP/1.0" "Host: $host" ${login:+"$login"} ${json:+"Content-Type: application/json"} \
    "Connection: close" "Content-Length: ${#json}" ''
  printf '%s' "$json"
}

if [ -n "${TLS_CA:-}" ]; then
  exec 3< <(request | openssl s_client -quiet -verify_quiet -verify_return_error -verify_hostname "$host" -CAfile "$TLS_CA" \
    -connect "$host:$port")
else
  exec 3<>"/dev/tcp/$host/$port"
  request >&3
fi
read -r _ status _ <&3
# Raft's server keeps the connection open.
body=(cat)
while read -r name value && [ "$name" != $'\r' ]; do
  [ "${name,,}" != content-length: ] || body=(head -c "${value%$'\r'}")
done <&3
"${body[@]}" <&3
[[ $status != 409 ]] || exit 9
[[ $status == 2* ]]
