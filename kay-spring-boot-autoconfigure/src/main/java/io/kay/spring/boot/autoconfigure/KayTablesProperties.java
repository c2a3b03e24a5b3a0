package io.kay.spring.boot.autoconfigure;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Writing the state as ordinary tables.
 *
 * @param schema Schema of PostgreSQL into which the application writes its stored state as ordinary tables, instead of starting.
 * @param url JDBC URL of the database that gets the tables. By default, that of the application.
 * @param username User for that URL.
 * @param password Password for that URL.
 */
@ConfigurationProperties("kay.tables")
record KayTablesProperties(@Nullable String schema, @Nullable String url, @Nullable String username,
        @Nullable String password) {

    static final String SCHEMA = "kay.tables.schema";

    KayTablesProperties {
        if (schema != null && !schema.matches("[\\w-]{1,63}")) {
            throw new InvalidConfigurationPropertyValueException(SCHEMA, schema,
                    "It must be 1 to 63 letters, digits, hyphens and underscores.");
        }
    }
}
