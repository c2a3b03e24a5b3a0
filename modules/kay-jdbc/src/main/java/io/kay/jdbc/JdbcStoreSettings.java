package io.kay.jdbc;

import java.nio.file.Path;
import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Durations;

/**
 * Where and for whom a {@link JdbcStore} keeps state.
 *
 * @param application its name; a schema that has the state of another one is refused
 * @param schema that of the tables, spelt as in the catalog; null for the current schema of a connection
 * @param initializeSchema whether to create the schema and the tables if they are missing
 * @param cache where local copies lie, and stay for the next start; null for temporary files
 * @param domains the fixed number of domains of a cluster, 0 for a single system
 * @param timeout how long the database may be away or silent before calls are refused, up to an hour
 */
public record JdbcStoreSettings(String application, @Nullable String schema, boolean initializeSchema,
        @Nullable Path cache, int domains, Duration timeout) {

    /** Checks the ranges. */
    public JdbcStoreSettings {
        if (application.isBlank()) {
            throw new IllegalArgumentException("application is blank; use the name of the application");
        }
        if (schema != null && !schema.matches("[\\w-]{1,63}")) {
            throw new IllegalArgumentException(
                    "kay.store.jdbc.schema is [" + schema + "]; use 1 to 63 letters, digits, hyphens and underscores");
        }
        if (domains < 0) {
            throw new IllegalArgumentException("domains is " + domains + "; use 1 or more, or 0 without a cluster");
        }
        Durations.requirePositive("The timeout of the store", timeout, Duration.ofHours(1));
    }

    /**
     * For a single system in the current schema, whose tables kay creates, with a timeout of ten seconds.
     *
     * @param application as {@link #application()}
     * @return the settings
     */
    public static JdbcStoreSettings of(String application) {
        return new JdbcStoreSettings(application, null, true, null, 0, Duration.ofSeconds(10));
    }

    /**
     * Changes the schema.
     *
     * @param value as {@link #schema()}
     * @return a copy with this value
     */
    public JdbcStoreSettings schema(@Nullable String value) {
        return new JdbcStoreSettings(application, value, initializeSchema, cache, domains, timeout);
    }

    /**
     * Changes whether kay creates the tables.
     *
     * @param value as {@link #initializeSchema()}
     * @return a copy with this value
     */
    public JdbcStoreSettings initializeSchema(boolean value) {
        return new JdbcStoreSettings(application, schema, value, cache, domains, timeout);
    }

    /**
     * Changes the place of the cache.
     *
     * @param value as {@link #cache()}
     * @return a copy with this value
     */
    public JdbcStoreSettings cache(@Nullable Path value) {
        return new JdbcStoreSettings(application, schema, initializeSchema, value, domains, timeout);
    }

    /**
     * Changes the number of domains.
     *
     * @param value as {@link #domains()}
     * @return a copy with this value
     */
    public JdbcStoreSettings domains(int value) {
        return new JdbcStoreSettings(application, schema, initializeSchema, cache, value, timeout);
    }

    /**
     * Changes the timeout.
     *
     * @param value as {@link #timeout()}
     * @return a copy with this value
     */
    public JdbcStoreSettings timeout(Duration value) {
        return new JdbcStoreSettings(application, schema, initializeSchema, cache, domains, value);
    }
}
