package io.kay.jdbc.tables;

import static io.kay.jdbc.tables.Statements.list;
import static io.kay.jdbc.tables.Statements.quoted;

import java.lang.AutoCloseable;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SnapshotException;

/**
 * Brings the tables of a schema up to date in one transaction. A table that exists is never replaced, so it keeps all
 * that its owner has set: its new rows are staged in another table, and then {@linkplain Merge merged}.
 */
final class Refresh implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Tables.class);

    /** Below PostgreSQL's usual deadlock timeout, so that this transaction gives way and no reader fails. */
    private static final String LOCK_TIMEOUT = "200ms";
    private static final Duration LOCK_PAUSE = Duration.ofMillis(800);
    private static final Duration LOCK_WAIT = Duration.ofMinutes(10);
    private static final Set<String> LOCK_FAILURES = Set.of("55P03", "40P01");
    /** A key is too long for an index, equals another since a character was replaced, or is null. */
    private static final Set<String> KEY_FAILURES = Set.of("54000", "23505", "23502");

    private final Statements sql;
    private final String schema;
    private final String application;
    /** Where the rows of each table are copied to: the table itself if it is new. */
    private final Map<Table, Relation> filled = new LinkedHashMap<>();
    private final Map<Table, Merge> merges = new LinkedHashMap<>();
    /** These are logged after the commit, as they are not true before. */
    private final List<String> notices = new ArrayList<>();
    private String searchPath = "";

    Refresh(Connection connection, String schema, String application) {
        this.sql = new Statements(connection);
        this.schema = quoted(schema);
        this.application = application;
    }

    void begin() throws SQLException {
        sql.connection().setAutoCommit(false);
        sql.execute("set transaction isolation level read committed; set local statement_timeout = 0;"
                + " set local idle_in_transaction_session_timeout = 0; set local jit = off");
        if (sql.connection().getMetaData().getDatabaseMajorVersion() >= 17) {
            sql.execute("set local transaction_timeout = 0");
        }
        searchPath = sql.texts("show search_path").getFirst();
        sql.execute("set local search_path = pg_catalog");
        if (!sql.holds("pg_try_advisory_xact_lock(hashtext('kay.tables'), hashtext(?))", schema)) {
            throw new SnapshotException(
                    "Another run is writing the tables in the schema " + schema + ". Try again when it has ended");
        }
        if (sql.holds("to_regnamespace(?) is null", schema)) {
            sql.execute("create schema " + schema);
        }
    }

    /** Creates an empty table that takes the rows, and returns its qualified name. */
    String stage(Table table) throws SQLException {
        Relation target = relation(table.name());
        if (target.has("relkind <> 'r'")) {
            throw foreign(target);
        }
        boolean exists = target.exists();
        Relation staged = exists ? relation("kay_new_" + filled.size()) : target;
        // An unlogged table is in no publication, not even in one for all tables.
        String create = (exists ? "create unlogged table " : "create table ") + staged;
        sql.execute(table.columns()
                .entrySet()
                .stream()
                .map(column -> quoted(column.getKey()) + " " + column.getValue())
                .collect(Collectors.joining(", ", create + " (", ")")));
        filled.put(table, staged);
        return staged.name();
    }

    /** The record of all staged tables, which the next run reads as its {@link LastRun}. */
    String layout() throws SQLException {
        StringJoiner layout = new StringJoiner(",", "{", "}");
        for (Map.Entry<Table, Relation> one : filled.entrySet()) {
            layout.add(sql.texts("""
                    select concat(to_json(?::text), ':', json_object_agg(attname, format_type(atttypid, atttypmod)))
                    from pg_attribute where attrelid = ?::regclass and attnum > 0""",
                    one.getKey().name(), one.getValue().name()).getFirst());
        }
        return layout.toString();
    }

    void commit() throws SQLException {
        for (Map.Entry<Table, Relation> one : filled.entrySet()) {
            prepare(one.getKey(), one.getValue());
        }
        sql.execute("set local lock_timeout = '" + LOCK_TIMEOUT + "'");
        long end = System.nanoTime() + LOCK_WAIT.toNanos();
        if (!sql.succeeds(this::apply, LOCK_FAILURES)) {
            LOG.info("The run waits up to ten minutes for the transactions that use the tables");
            do {
                LockSupport.parkNanos(LOCK_PAUSE.toNanos());
            } while (!sql.succeeds(this::apply, System.nanoTime() - end < 0 ? LOCK_FAILURES : Set.of()));
        }
        sql.connection().commit();
        notices.forEach(notice -> LOG.warn("{}", notice));
    }

    private void prepare(Table table, Relation staged) throws SQLException {
        Relation target = relation(table.name());
        List<String> key = addKey(table, staged, target.primaryKey());
        sql.execute("analyze " + staged);
        if (!staged.equals(target)) {
            merges.put(table, new Merge(target, staged, table.columns().keySet(), key));
            return;
        }
        sql.execute(sql.texts("select format('comment on table %s is %L', ?::text, ?::text)", target.name(),
                LastRun.mark(application)).getFirst());
        if (key.isEmpty()) {
            sql.execute("alter table " + target + " replica identity full");
        }
    }

    /** Returns the first key that the rows allow, beginning with the present one, on which others may rely. */
    private List<String> addKey(Table table, Relation staged, List<String> present) throws SQLException {
        List<List<String>> keys = table.keys();
        for (List<String> key : keys.subList(Math.max(0, keys.indexOf(present)), keys.size())) {
            if (sql.succeeds(() -> addKey(staged, key), KEY_FAILURES)) {
                return key;
            }
            LOG.warn("PostgreSQL cannot index a value of {} in {}, so the primary key is {}", key, table.name(),
                    Table.ID);
        }
        return List.of();
    }

    private void addKey(Relation to, List<String> key) throws SQLException {
        sql.execute("alter table " + to + " add primary key (" + list("", key) + ")");
    }

    /** Does all that needs locks on the existing tables. It is repeated if it does not get one. */
    private void apply() throws SQLException {
        notices.clear();
        lockAll("row exclusive");
        List<Relation> forced = liftRowSecurity();
        changeStructure();
        // The functions of triggers and constraints find their tables by the usual search path.
        var _ = sql.texts("select set_config('search_path', ?, true)", searchPath);
        Merge.run(sql, List.copyOf(merges.values()));
        sql.execute("set local search_path = pg_catalog");
        for (Merge merge : merges.values()) {
            if (!merge.key().isEmpty() && merge.target().primaryKey().isEmpty()) {
                addKey(merge.target(), merge.key());
            }
            sql.execute("drop table " + merge.staged() + "; analyze (skip_locked) " + merge.target());
        }
        for (Relation table : forced) {
            sql.execute("alter table " + table + " force row level security");
        }
    }

    /** Forced policies would hide rows from the merge. No other transaction ever sees that they were lifted. */
    private List<Relation> liftRowSecurity() throws SQLException {
        List<Relation> forced = new ArrayList<>();
        for (Merge merge : merges.values()) {
            Relation table = merge.target();
            if (table.has("row_security_active(oid)")) {
                if (!table.has("pg_has_role(relowner, 'usage')")) {
                    throw Refusals.of("the row security of " + table + " applies to this role",
                            "Let it own the table, or give it BYPASSRLS");
                }
                sql.execute("alter table " + table + " no force row level security");
                forced.add(table);
            }
        }
        return forced;
    }

    private void changeStructure() throws SQLException {
        LastRun last = LastRun.read(sql, schema, application);
        if (filled.containsValue(relation(LastRun.TABLE))) { // it is new, and has the record of this run
            last = last.withoutRecord();
        }
        List<Alteration> alterations = planAlterations(last);
        List<Relation> gone = planDrops(last);
        if (!alterations.isEmpty() || !gone.isEmpty() || merges.size() < filled.size()) {
            // Snapshots do not cover the structure, so a report that has read one table must end before any changes.
            lockAll("access exclusive");
        }
        for (Alteration alteration : alterations) {
            alteration.run();
            notices.add("The run has changed a table: " + alteration);
        }
        for (Relation table : gone) {
            sql.execute("drop table " + table);
            notices.add("The run has dropped " + table + ", as its type is gone");
        }
        for (Relation table : filled.values()) {
            table.publications()
                    .forEach(publication -> notices.add("The new table " + table + " is in " + publication
                            + ". Create it on each subscriber, and refresh the subscription"));
        }
    }

    private List<Alteration> planAlterations(LastRun last) throws SQLException {
        List<Alteration> alterations = new ArrayList<>();
        for (Map.Entry<Table, Merge> one : merges.entrySet()) {
            String name = one.getKey().name();
            if (!last.wrote(name, relation(name))) {
                throw foreign(relation(name));
            }
            alterations.add(new Alteration(one.getKey(), one.getValue(), last.columns(name)));
        }
        return alterations.stream().filter(Alteration::isNeeded).toList();
    }

    private List<Relation> planDrops(LastRun last) throws SQLException {
        List<Relation> gone = new ArrayList<>();
        for (String name : last.tables()) {
            Relation table = relation(name);
            if (filled.keySet().stream().anyMatch(one -> one.name().equals(name)) || !last.wrote(name, table)) {
                continue;
            }
            List<String> lost = new ArrayList<>(table.dependents());
            lost.addAll(table.publications());
            if (table.has("relrowsecurity")) {
                lost.add("row security");
            }
            Map<String, String> written = last.columns(name);
            for (String column : table.columns().keySet()) {
                if (!written.isEmpty() && !written.containsKey(column)) {
                    lost.add("your column " + quoted(column));
                }
            }
            if (!lost.isEmpty()) {
                throw Refusals.of("the type of " + table + " is gone, but the table has " + String.join(", ", lost),
                        "Drop the table, or move it to another schema");
            }
            gone.add(table);
        }
        return gone;
    }

    private void lockAll(String mode) throws SQLException {
        for (Merge merge : merges.values()) {
            sql.execute("lock table only " + merge.target() + " in " + mode + " mode");
        }
    }

    private SnapshotException foreign(Relation table) {
        return Refusals.of(table + " exists, and is not known from an earlier run of this application",
                "Set kay.tables.schema to a schema of its own. If kay did write the table, give it the comment '"
                        + LastRun.mark(application) + "' for one run");
    }

    private Relation relation(String table) {
        return new Relation(sql, schema + "." + quoted(table));
    }

    @Override
    public void close() throws SQLException {
        sql.connection().rollback();
    }
}
