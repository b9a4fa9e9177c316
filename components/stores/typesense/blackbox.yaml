modules:
  # A node that has no leader, lags behind, or has no room on its volume answers with 503.
  typesense:
    prober: http
    timeout: 5s
    http:
      method: GET
      valid_status_codes: [200]
      preferred_ip_protocol: ip4
