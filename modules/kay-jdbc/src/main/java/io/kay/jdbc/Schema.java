package io.kay.jdbc;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SnapshotException;

/** Creates the tables, and refuses those that this application must not use. A refusal changes nothing. */
final class Schema {

    static final int VERSION = 1;
    static final String SCRIPT = "io/kay/jdbc/schema-" + VERSION + ".sql";
    static final List<String> TABLES = List.of("kay_store", "kay_domain", "kay_log", "kay_snapshot", "kay_piece",
            "kay_file", "kay_entry", "kay_machine");

    private static final Logger LOG = LoggerFactory.getLogger(JdbcStore.class);
    private static final String UNTRANSLATABLE = "22P05";

    private final Sql sql;
    private final JdbcStoreSettings settings;

    Schema(Sql sql, JdbcStoreSettings settings) {
        this.sql = sql;
        this.settings = settings;
    }

    void open() throws SQLException, IOException {
        requireSynchronousCommit();
        requireEncodable();
        requireGranted(sql.login(), new Blockers(sql).missingRights());
        List<String> found = tables();
        if (found.isEmpty()) {
            create();
        } else {
            requireRights(found);
            new TableChecks(sql).requireSound();
            requireVersion(found);
        }
        requireApplication();
        if (settings.domains() > 0) { // a single system may look at a cluster's state, for a dry run or an export
            requireDomains();
        }
        if (sql.setting("fsync").equals("off")) {
            LOG.warn("PostgreSQL has fsync=off: a power cut may lose or damage the state. Use that only in tests");
        }
    }

    /** kay's transactions raise it if it is lowered later. At a start, somebody is there to settle the conflict. */
    private void requireSynchronousCommit() throws SQLException {
        String value = sql.found("synchronous_commit");
        if (value.equals("off") || (value.equals("local") && !sql.setting("synchronous_standby_names").isEmpty())) {
            throw new SnapshotException("PostgreSQL has synchronous_commit=" + value + ", so a crash or failover would"
                    + " lose what kay has acknowledged. Run: alter role " + sql.login()
                    + " set synchronous_commit = on");
        }
    }

    private void requireEncodable() throws SQLException {
        try {
            sql.update("select ?::text", settings.application());
        } catch (SQLException e) {
            if (!UNTRANSLATABLE.equals(e.getSQLState())) {
                throw e;
            }
            throw new SnapshotException("The database has the encoding " + sql.setting("server_encoding")
                    + ", which cannot hold the name [" + settings.application() + "]. Set kay.store.application to"
                    + " a name in ASCII", e);
        }
    }

    private void create() throws SQLException, IOException {
        String byHand = "Run " + SCRIPT + " from the jar kay-jdbc there, as with Flyway or Liquibase, or ";
        if (!settings.initializeSchema()) {
            throw refusal("has no tables of kay. " + byHand + "start with kay.store.jdbc.initialize-schema=true");
        }
        String script = script(SCRIPT);
        try {
            sql.transaction(_ -> {
                if (sql.exists("select where to_regnamespace(?) is null", sql.schema())) {
                    sql.update("create schema " + sql.schema());
                }
                sql.update(script);
                requireRights(TABLES); // default privileges and event triggers have had their say
                new TableChecks(sql).requireSound();
                return true;
            });
            LOG.info("kay's tables were created in the schema {}", sql.schema());
        } catch (SQLException e) {
            if (!Sql.NO_RIGHT.equals(e.getSQLState())) {
                throw e;
            }
            throw new SnapshotException("The role " + sql.role() + " may not create kay's tables in the schema "
                    + sql.schema() + ". " + byHand + "create that schema and run: grant usage, create on schema "
                    + sql.schema() + " to " + sql.role() + ". PostgreSQL says: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
        }
    }

    static String script(String resource) throws IOException {
        try (InputStream in = Objects.requireNonNull(Schema.class.getResourceAsStream("/" + resource))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void requireRights(List<String> tables) throws SQLException {
        List<String> missing =
                sql.exists("select where has_schema_privilege(to_regnamespace(?), 'usage')", sql.schema())
                        ? sql.query("""
                                select string_agg(r, ', ') || ' on ' || t
                                from unnest(?::text[]) t, unnest(array['select', 'insert', 'update', 'delete']) r
                                where not has_table_privilege(t, r) group by t order by t""", row -> row.getString(1),
                                (Object) tables.stream()
                                        .map(table -> sql.schema() + "." + table)
                                        .toArray(String[]::new))
                        : List.of("usage on schema " + sql.schema());
        requireGranted(sql.role(), missing);
    }

    private static void requireGranted(String role, List<String> missing) {
        if (!missing.isEmpty()) {
            throw new SnapshotException("The role " + role + " lacks rights that kay needs. Run: "
                    + missing.stream()
                            .map(right -> "grant " + right + " to " + role)
                            .collect(Collectors.joining("; ")));
        }
    }

    private void requireVersion(List<String> found) throws SQLException {
        long version = found.contains("kay_store") ? sql.number("select max(version) from kay_store") : VERSION;
        if (version != VERSION) {
            throw refusal("has version " + version + " of kay's tables, but this kay needs version " + VERSION + ". "
                    + (version > VERSION ? "Run the newer kay that has written them"
                            : "Restore the row of kay_store from a backup, or create all tables anew by " + SCRIPT));
        }
        if (!found.containsAll(TABLES)) {
            throw refusal("lacks the tables " + TABLES.stream().filter(table -> !found.contains(table)).toList()
                    + ". Restore all of kay's tables from one backup, or drop the others to start empty");
        }
    }

    private void requireApplication() throws SQLException {
        String stored = sql.text("select coalesce(application, ?) from kay_store", settings.application());
        if (!stored.equals(settings.application())) {
            throw refusal("has the state of the application [" + stored + "], but this is [" + settings.application()
                    + "]. Give each application its own kay.store.jdbc.schema. If it was only renamed, set"
                    + " kay.store.application=" + stored);
        }
    }

    /** A single system may become a cluster, but the number of a cluster never changes. */
    void requireDomains() throws SQLException {
        long fixed = sql.number("select coalesce(domains, 0) from kay_store");
        String here = settings.domains() == 0 ? "this is a single system. Set kay.cluster.enabled=true and"
                : "kay.cluster.domains is " + settings.domains() + ". Set";
        if (fixed > 0 && fixed != settings.domains()) {
            throw refusal("has a cluster with " + fixed + " domains, but " + here + " kay.cluster.domains=" + fixed
                    + ": the number is fixed, as ids name their domain");
        }
        int stored = domains(sql).size();
        if (stored > Math.max(1, settings.domains())) {
            throw refusal("is to keep " + stored + " domains, but " + here + " kay.cluster.domains=" + stored);
        }
    }

    static SortedSet<Integer> domains(Sql sql) throws SQLException {
        return new TreeSet<>(sql.query("select domain from kay_snapshot", row -> row.getInt(1)));
    }

    /** Makes the schema this application's. Until the end of the transaction, no other claim or import begins. */
    void occupy() throws SQLException {
        sql.update("select from kay_store for update");
        requireApplication();
        sql.update("update kay_store set application = ? where application is null", settings.application());
    }

    /** In the transaction of a claim. */
    void admit(int domain) throws SQLException {
        occupy();
        requireDomains();
        long other = sql.number("select domain from kay_domain where domain <> ?", domain);
        if (settings.domains() == 0 && other >= 0) {
            throw refusal("has domain " + other + ", but kay.domain is " + domain + ". Set kay.domain=" + other
                    + ", or use another kay.store.jdbc.schema");
        }
        sql.update("update kay_store set domains = ? where domains is distinct from ?", settings.domains(),
                settings.domains());
    }

    private SnapshotException refusal(String text) {
        return new SnapshotException("The schema " + sql.schema() + " " + text);
    }

    private List<String> tables() throws SQLException {
        return sql.query("select relname from pg_class where relnamespace = to_regnamespace(?)"
                + " and relname = any(?::text[])", row -> row.getString(1), sql.schema(),
                TABLES.toArray(String[]::new));
    }

    /** The checks for one who only reads. */
    void requireState() throws SQLException {
        List<String> found = tables();
        if (!found.isEmpty()) {
            requireVersion(found);
            requireApplication();
        }
        if (found.isEmpty() || domains(sql).isEmpty()) {
            throw refusal("has no state. Check spring.datasource.url and kay.store.jdbc.schema");
        }
    }
}
