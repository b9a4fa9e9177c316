-- Debezium does not answer on its replication connection during a blocking snapshot. By default, PostgreSQL ends such a connection after a
-- minute, or after 5 s on CloudNativePG. Debezium would then restart the snapshot endlessly.
alter role :"cdc_user" set wal_sender_timeout = 0;

-- Without that timeout, the connection of a worker on a lost machine would hold the slot and block the next worker. An idle connection ends
-- after three unanswered keepalive probes, but a connection with unsent changes lasts until TCP gives up after 15 minutes. Debezium
-- therefore calls free_slot() whenever it connects. That function ends the connection of another worker that has been silent for longer
-- than the five seconds between its queries. Kafka reassigns a lost worker's task after ten seconds.
alter role :"cdc_user" set tcp_keepalives_idle = 10;
alter role :"cdc_user" set tcp_keepalives_interval = 10;
alter role :"cdc_user" set tcp_keepalives_count = 3;
-- This timeout would override the number of probes, and end the connection while Debezium stops reading during a Kafka outage.
alter role :"cdc_user" set tcp_user_timeout = 0;
create or replace function debezium.free_slot() returns void
  language sql security definer set search_path = pg_catalog, pg_temp as $$
  select pg_terminate_backend(reader.pid, 5000)
    from debezium.declaration d
    join pg_replication_slots slot on slot.slot_name = d.slot
    join pg_stat_activity reader on reader.pid = slot.active_pid
   where reader.client_addr <> inet_client_addr()
     and not exists (
       select from pg_stat_activity a
        where a.usename = d.role and a.client_addr = reader.client_addr and a.backend_type = 'client backend'
          and a.state_change > now() - interval '7 seconds'
     )
$$;
grant execute on function debezium.free_slot to :"cdc_user";
