-- Debezium does not answer on its replication connection while it reads tables for a blocking snapshot. By default PostgreSQL ends
-- such a connection after a minute, on CloudNativePG after 5 s, and Debezium would read all tables again, for ever.
alter role :"cdc_user" set wal_sender_timeout = 0;

-- Without that limit, the connection of a worker whose machine is lost would keep the slot from its successor. An idle one ends when
-- the other machine does not acknowledge three probes. One with changes to send would last until TCP gives up, a quarter of an hour:
-- Debezium calls this function whenever it connects, and it ends the connection of a worker elsewhere that was silent for longer
-- than the five seconds between its queries. Kafka gives a lost worker's task to another one after ten.
alter role :"cdc_user" set tcp_keepalives_idle = 10;
alter role :"cdc_user" set tcp_keepalives_interval = 10;
alter role :"cdc_user" set tcp_keepalives_count = 3;
-- It would replace the number of probes, and end the connection while Kafka is away and Debezium reads no changes.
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
