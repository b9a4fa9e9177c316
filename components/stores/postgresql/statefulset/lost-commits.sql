-- Tells change data capture of a promotion without the former primary. Debezium does not wait for the replica, so its events and its
-- position can be ahead of this server.
select $$select debezium.note_gap('the replica was promoted without the lost primary, whose last commits may have events')$$
 where to_regproc('debezium.note_gap') is not null
\gexec
