package io.kay.jdbc;

import java.io.IOException;
import java.sql.SQLException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the tables the settings that keep vacuum from delaying commits, or tells their owner to. kay works without them, so
 * they never fail a start. They have a script of their own, as applications keep a checksum of the one for the tables.
 */
final class VacuumSettings {

    static final String SCRIPT = "io/kay/jdbc/schema-" + Schema.VERSION + "-vacuum.sql";

    private static final Logger LOG = LoggerFactory.getLogger(JdbcStore.class);
    /** Whoever has set the option, to whatever value, has decided. A partitioned table takes no such options. */
    private static final String MISSING = """
            select from pg_class where relnamespace = to_regnamespace(?) and relname = 'kay_log' and relkind = 'r'
            and not exists (select from unnest(reloptions) o where starts_with(o, 'vacuum_truncate='))""";

    private VacuumSettings() {}

    /** Returns whether the tables have them now. */
    static boolean ensure(Sql sql, JdbcStoreSettings settings) throws SQLException, IOException {
        if (!sql.exists(MISSING, sql.schema())) {
            return true;
        }
        String reason = "kay.store.jdbc.initialize-schema is false";
        if (settings.initializeSchema()) {
            try {
                sql.update(Schema.script(SCRIPT));
                return true;
            } catch (SQLException e) { // such as a missing right, or a vacuum that keeps its lock
                reason = "PostgreSQL says: " + String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            }
        }
        LOG.warn("kay's tables in the schema {} lack their settings for vacuum, so that may delay commits. Run {} from"
                + " the jar kay-jdbc there, as with Flyway or Liquibase. kay has not done it, as {}", sql.schema(),
                SCRIPT, reason);
        return false;
    }
}
