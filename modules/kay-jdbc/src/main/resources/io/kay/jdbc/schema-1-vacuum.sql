-- Settings for version 1 of kay's tables. They change no data, and may be applied while any release of kay runs.
-- Rows of these two tables are written once and deleted in bulk, and their room is soon needed again. So vacuum neither
-- rewrites new rows nor shortens the tables, which would lock out commits. Statistics of the bodies serve no query.
alter table kay_log
    set (vacuum_truncate = off, toast.vacuum_truncate = off,
         autovacuum_vacuum_insert_threshold = -1, toast.autovacuum_vacuum_insert_threshold = -1),
    alter body set statistics 0;
alter table kay_piece
    set (vacuum_truncate = off, toast.vacuum_truncate = off,
         autovacuum_vacuum_insert_threshold = -1, toast.autovacuum_vacuum_insert_threshold = -1),
    alter body set statistics 0;
