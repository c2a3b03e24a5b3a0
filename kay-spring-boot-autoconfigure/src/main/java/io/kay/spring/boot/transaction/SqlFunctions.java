package io.kay.spring.boot.transaction;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;

import io.kay.spring.boot.transaction.SqlText.Setting;

/**
 * Reads the application's functions in PostgreSQL's catalog. A read-only transaction lets them change settings, notify and
 * lock, and PostgreSQL cannot be asked afterwards whether they have. Nothing is cached, as a migration may replace them.
 */
final class SqlFunctions {

    /** A body of {@code begin atomic} is stored only in its parsed form. */
    private static final String BODIES = """
            select distinct p.proname,
                case when p.prosrc = '' then pg_catalog.pg_get_functiondef(p.oid) else p.prosrc end
            from pg_catalog.pg_proc p join pg_catalog.pg_namespace n on n.oid = p.pronamespace
            where n.nspname <> 'pg_catalog' and p.proname = any (cast(? as name[]))""";

    private SqlFunctions() {}

    /** What the functions, and those that they call, may set. Throws if one has an effect that kay cannot keep. */
    static Setting setBy(Set<String> functions, Connection connection, String origin) throws SQLException {
        Setting setting = Setting.NONE;
        Set<String> seen = new HashSet<>();
        Set<String> open = new HashSet<>(functions);
        while (!open.isEmpty()) {
            seen.addAll(open);
            try (PreparedStatement bodies = connection.prepareStatement(BODIES)) {
                bodies.setArray(1, connection.createArrayOf("text", open.toArray()));
                try (ResultSet rows = bodies.executeQuery()) {
                    while (rows.next()) {
                        setting = setting.or(SqlText.ofFunction(rows.getString(1), rows.getString(2), origin));
                        open.addAll(SqlText.functionsOfBody(rows.getString(2)));
                    }
                }
            }
            open.removeAll(seen);
        }
        return setting;
    }
}
