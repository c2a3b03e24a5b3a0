package io.kay.jdbc.tables;

import java.lang.AutoCloseable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SnapshotException;

/**
 * Replaces the tables of the last run in one transaction. The new ones are filled under other names, so readers wait only for the
 * renaming at the end. A comment marks the tables that are kay's to replace.
 */
final class Replacement implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Tables.class);

    /** Below PostgreSQL's usual deadlock timeout, so that this transaction gives way and no reader fails. */
    private static final String LOCK_TIMEOUT = "200ms";
    private static final Duration LOCK_PAUSE = Duration.ofMillis(800);
    private static final int LOCK_ATTEMPTS = 600;
    private static final Set<String> LOCK_FAILURES = Set.of("55P03", "40P01");
    /** A key is too long for an index, or equals another since a character was replaced. */
    private static final Set<String> KEY_FAILURES = Set.of("54000", "23505");
    private static final String OURS =
            "c.relnamespace = ?::regnamespace and c.relkind = 'r' and obj_description(c.oid, 'pg_class') = ?";

    private final Connection connection;
    private final String schema;
    private final String mark;
    private final List<Table> tables = new ArrayList<>();

    Replacement(Connection connection, String schema, String application) {
        this.connection = connection;
        this.schema = quoted(schema);
        this.mark = "Each run of kay.tables replaces this table of " + application;
    }

    void begin() throws SQLException {
        connection.setAutoCommit(false);
        execute("set transaction isolation level read committed; set local search_path = pg_catalog; set local statement_timeout = 0;"
                + " set local idle_in_transaction_session_timeout = 0");
        if (texts("select '' where pg_try_advisory_xact_lock(hashtext('kay.tables'), hashtext(?))", schema).isEmpty()) {
            throw new SnapshotException(
                    "Another run is writing the tables in the schema " + schema + ". Try again when it has ended");
        }
        if (texts("select '' where to_regnamespace(?) is not null", schema).isEmpty()) {
            execute("create schema " + schema);
        }
    }

    /** Creates an empty table, and returns its qualified name until the commit. */
    String stage(Table table) throws SQLException {
        if (!texts("select '' from pg_class c where oid = to_regclass(?) and (" + OURS + ") is not true",
                qualified(table.name()), schema, mark).isEmpty()) {
            throw new SnapshotException(
                    qualified(table.name()) + " exists, and is not from an earlier run of this application. Nothing was"
                            + " changed. Set kay.tables.schema to a schema of its own");
        }
        tables.add(table);
        execute(table.columns()
                .entrySet()
                .stream()
                .map(column -> quoted(column.getKey()) + " " + column.getValue())
                .collect(Collectors.joining(", ", "create table " + qualified(staged(table)) + " (", ")")));
        return qualified(staged(table));
    }

    private String staged(Table table) {
        return "kay_new_" + tables.indexOf(table);
    }

    void commit() throws SQLException {
        for (Table table : tables) {
            addKey(table);
            execute("analyze " + qualified(staged(table)));
            copyGrants(table);
        }
        execute("set local lock_timeout = '" + LOCK_TIMEOUT + "'");
        String swap = swap();
        for (int attempt = 1; !succeeds(swap, attempt < LOCK_ATTEMPTS ? LOCK_FAILURES : Set.of()); attempt++) {
            if (attempt == 1) {
                LOG.info("The new tables wait up to ten minutes for the readers of the old ones");
            }
            LockSupport.parkNanos(LOCK_PAUSE.toNanos());
        }
        connection.commit();
    }

    private void addKey(Table table) throws SQLException {
        for (List<String> key : table.keys()) {
            if (succeeds(
                    "alter table " + qualified(staged(table)) + " add constraint " + staged(table)
                            + "_pkey primary key ("
                            + key.stream().map(Replacement::quoted).collect(Collectors.joining(", ")) + ")",
                    KEY_FAILURES)) {
                return;
            }
            LOG.warn("PostgreSQL cannot index a value of {} in {}, so the primary key is {}", key, table.name(),
                    Table.ID);
        }
    }

    private void copyGrants(Table table) throws SQLException {
        execute(String.join(";",
                texts("""
                        select format('grant %s on %s to %s', privilege_type, ?::text, case grantee when 0 then 'public' else grantee::regrole::text end)
                        from pg_class, aclexplode(relacl) where oid = to_regclass(?)""",
                        qualified(staged(table)), qualified(table.name()))));
    }

    /** A view follows a renamed table, so it is defined again while both tables exist. */
    private String swap() throws SQLException {
        List<String> old = texts("select relname from pg_class c where " + OURS, schema, mark);
        List<String> statements = new ArrayList<>();
        old.forEach(
                name -> statements.add("alter table " + qualified(name) + " rename to kay_old_" + old.indexOf(name)));
        for (Table table : tables) {
            statements.add("alter table " + qualified(staged(table)) + " rename to " + quoted(table.name()));
            statements.addAll(texts("select format('comment on table %s is %L', ?::text, ?::text)",
                    qualified(table.name()), mark));
        }
        statements.addAll(
                texts("""
                        select distinct format('create or replace view %s %s as %s', v.oid::regclass,
                            'with (' || array_to_string(v.reloptions, ', ') || ')', pg_get_viewdef(v.oid))
                        from pg_class c
                        join pg_depend d on d.refobjid = c.oid and d.refclassid = 'pg_class'::regclass and d.classid = 'pg_rewrite'::regclass
                        join pg_rewrite r on r.oid = d.objid
                        join pg_class v on v.oid = r.ev_class and v.relkind = 'v'
                        """
                        + "where " + OURS, schema, mark));
        old.forEach(name -> statements.add("drop table " + qualified("kay_old_" + old.indexOf(name))));
        tables.forEach(table -> statements.add("alter index if exists " + qualified(staged(table) + "_pkey")
                + " rename to " + quoted(table.name() + "_pkey")));
        return String.join(";", statements);
    }

    /** Runs statements. If they fail with one of some SQL states, they are rolled back. */
    private boolean succeeds(String statements, Set<String> tolerated) throws SQLException {
        Savepoint before = connection.setSavepoint();
        try {
            execute(statements);
            return true;
        } catch (SQLException e) {
            if (!tolerated.contains(String.valueOf(e.getSQLState()))) {
                throw e;
            }
            connection.rollback(before);
            return false;
        }
    }

    private void execute(String statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(statements);
        }
    }

    private List<String> texts(String query, String... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            for (int i = 0; i < values.length; i++) {
                statement.setString(i + 1, values[i]);
            }
            List<String> texts = new ArrayList<>();
            for (ResultSet rows = statement.executeQuery(); rows.next();) {
                texts.add(rows.getString(1));
            }
            return texts;
        }
    }

    private String qualified(String table) {
        return schema + "." + quoted(table);
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    @Override
    public void close() throws SQLException {
        connection.rollback();
    }
}
