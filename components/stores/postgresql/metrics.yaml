# Custom metrics, in the format that postgres_exporter and CloudNativePG share. CloudNativePG adds the prefix cnpg_.
bana_capture:
  master: true
  # Only CloudNativePG reads this key. Its servers run before the Job that creates the function.
  predicate_query: select exists (select from pg_catalog.pg_proc where proname = 'captured_until')
  query: select extract(epoch from pg_catalog.now() - debezium.captured_until())::float8 as age_seconds
  metrics:
    - age_seconds:
        usage: GAUGE
        description: Age of the newest commit that is known to have come through the slot into Kafka.
bana_capture_open:
  master: true
  predicate_query: select exists (select from pg_catalog.pg_proc where proname = 'open_gaps')
  query: select debezium.open_gaps()::float8 as gaps
  metrics:
    - gaps:
        usage: GAUGE
        description: Reasons why consumers of change events may lack rows or deletes.
