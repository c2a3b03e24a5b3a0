package io.kay.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What each of kay's transactions sets for itself, and what it learns about its server. Nothing outlasts the
 * transaction, as a pooler may give the next one another session, and this session to another client.
 */
final class LocalSettings {

    /** A statement of its own, as the session's timeout would apply to a query that lifts it. */
    private static final String NO_TIMEOUT = "set local statement_timeout = 0";

    private static final Map<String, String> FIXED = Map.ofEntries(
            // No function, operator or temporary table may stand in for PostgreSQL's. kay's tables are qualified.
            Map.entry("search_path", "pg_catalog, pg_temp"),
            // A policy then fails a statement, instead of hiding rows from it.
            Map.entry("row_security", "off"),
            Map.entry("default_transaction_isolation", "read committed"),
            Map.entry("lock_timeout", "1s"),
            // The connection must outlive a lock timeout, to end the blockers.
            Map.entry("exit_on_error", "off"),
            Map.entry("idle_in_transaction_session_timeout", "60s"),
            // Only a warning tells of a cancelled wait for the standby.
            Map.entry("client_min_messages", "warning"),
            // The commits of a round would spill into a file, which temp_file_limit may forbid.
            Map.entry("work_mem", "1GB"),
            Map.entry("bytea_output", "hex"),
            Map.entry("jit", "off"),
            // A plan is made once, perhaps while the log is empty, and must serve when it has a million rows.
            Map.entry("plan_cache_mode", "force_generic_plan"),
            Map.entry("enable_seqscan", "off"),
            Map.entry("enable_indexscan", "on"));

    /** It runs under the session's search path, so each name in it is qualified. */
    private static final String QUERY = """
            select pg_catalog.current_setting('transaction_read_only'),
              extract(epoch from pg_catalog.pg_postmaster_start_time())::pg_catalog.text,
              pg_catalog.set_config('synchronous_commit', case
                when pg_catalog.current_setting('synchronous_commit') operator(pg_catalog.=) any ('{off,local}')
                then 'on' else pg_catalog.current_setting('synchronous_commit') end, true),
            """;

    private final List<String> names;
    private final String statements;
    private final boolean writes;
    private String server = "";

    LocalSettings(String applicationName, int majorVersion, boolean writes) {
        this.writes = writes;
        Map<String, String> values = new TreeMap<>(FIXED);
        values.put("application_name", applicationName);
        if (applicationName.endsWith(Sql.SNAPSHOTS)) {
            // Else the operating system collects the pages that this session writes, and commits wait for all at once.
            values.put("backend_flush_after", "256kB");
        }
        if (majorVersion >= 14) {
            values.put("idle_session_timeout", "0");
        }
        if (majorVersion >= 17) {
            values.put("transaction_timeout", "0");
        }
        names = Stream.concat(Stream.of("statement_timeout", "synchronous_commit"), values.keySet().stream()).toList();
        statements = NO_TIMEOUT + "; " + QUERY + values.entrySet()
                .stream()
                .map(one -> "pg_catalog.set_config('" + one.getKey() + "', '" + one.getValue() + "', true)")
                .collect(Collectors.joining(", "));
    }

    List<String> names() {
        return names;
    }

    /** They begin a transaction, and return one row for {@link #requireSamePrimary}. */
    String statements() {
        return statements;
    }

    /**
     * A standby would confirm a claim that is long gone, and a former primary lacks commits. A pooler may turn to
     * either between two transactions, without ending the connection.
     */
    void requireSamePrimary(ResultSet row) throws SQLException {
        if (writes && row.getString(1).equals("on")) {
            throw new SQLException("The server is a standby or read-only, but kay needs the primary", "25006");
        }
        String started = row.getString(2);
        if (!server.isEmpty() && !server.equals(started)) {
            throw new SQLException("The pooler has turned to another server, or the server has restarted", "08006");
        }
        server = started;
    }
}
