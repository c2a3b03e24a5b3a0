package io.kay.events.intake;

import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.kay.events.inbound.StoredMessage;
import io.kay.events.runtime.Operated;
import io.kay.events.runtime.Operated.Backlog;
import io.kay.events.runtime.Operated.Failure;
import io.kay.events.runtime.Postgres;
import io.kay.events.runtime.Reasons;
import io.kay.events.runtime.SetupException;

/**
 * The table {@code kay_outgoing}. Only the insert is part of the caller's transaction. Each other statement commits by
 * itself, so a process that freezes holds no lock. Any thread.
 */
final class OutgoingTable {

    /** The unique constraint is there for its index, which one statement thus creates together with the table. */
    static final String CREATE = """
            create table kay_outgoing (
                id bigint generated always as identity primary key,
                token bigint not null,
                intake varchar(255) not null,
                format smallint not null,
                recipient varchar(400000) not null,
                birth_class varchar(1000) not null,
                birth varchar(400000) not null,
                message_class varchar(1000) not null,
                message varchar(400000) not null,
                created_at timestamp with time zone default current_timestamp not null,
                failed boolean default false not null,
                failed_at timestamp with time zone,
                attempts integer default 0 not null,
                failure varchar(1000),
                unique (intake, failed, id)
            )""";

    /** The most rows of a batch. */
    static final int BATCH = 1000;
    /** A batch also ends with the row that reaches this size. */
    static final int BATCH_BYTES = 256 << 10;

    private static final int TIMEOUT_SECONDS = 30;

    /** A row that has failed holds up the later ones to its recipient. */
    private static final String READY = """
            from kay_outgoing o where o.intake = ? and o.failed = false and not exists (
                select 1 from kay_outgoing f
                where f.intake = o.intake and f.failed = true and f.recipient = o.recipient and f.id < o.id)
            """;
    private static final String FAILED_AFTER =
            "from kay_outgoing o where o.intake = ? and o.failed = true and o.id > ?";

    /** Some rows, in order, and whether they have reached a limit. */
    record Batch(List<Row> rows, boolean full) {}

    /**
     * Where the table is that kay reads.
     *
     * @param database the URL and the catalog
     * @param schema as SQL
     */
    private record Home(String database, String schema, boolean postgres) {

        String durably() {
            return postgres ? Postgres.DURABLY : "true";
        }
    }

    private record Sized(Row row, long bytesSoFar) {}

    private final DataSource dataSource;
    private final JdbcTemplate inTransaction;
    private final SecureRandom tokens = new SecureRandom();
    /** Volatile: set by whichever thread has seen the table. */
    private volatile boolean seen;
    private volatile @Nullable Home home;

    OutgoingTable(DataSource given) {
        // A transaction manager binds its connection to the target, too.
        this.dataSource = given instanceof TransactionAwareDataSourceProxy proxy
                ? Objects.requireNonNull(proxy.getTargetDataSource())
                : given;
        this.inTransaction = new JdbcTemplate(dataSource);
    }

    /** Runs statements that each commit, on a connection that belongs to no transaction. */
    private <T> T alone(Function<JdbcTemplate, T> statements) {
        try (Connection connection = dataSource.getConnection()) {
            boolean autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(true);
            try {
                JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
                jdbc.setQueryTimeout(TIMEOUT_SECONDS);
                return statements.apply(jdbc);
            } finally {
                if (!autoCommit && !connection.isClosed()) {
                    connection.setAutoCommit(false);
                }
            }
        } catch (SQLException e) {
            throw new CannotGetJdbcConnectionException("No connection for kay_outgoing: " + e.getMessage(), e);
        }
    }

    boolean exists() {
        return seen || alone(this::exists);
    }

    private boolean exists(JdbcTemplate jdbc) {
        try {
            jdbc.execute("select id from kay_outgoing where 1 = 0");
            seen = true;
            return true;
        } catch (BadSqlGrammarException _) {
            return false;
        }
    }

    /** Throws a {@link SetupException} if the database answers, but refuses. */
    void createIfMissing() {
        var _ = home();
    }

    private Home home() {
        Home known = home;
        return known != null ? known : findHome();
    }

    /** On a new thread, as the caller's may have chosen a tenant, and those that read the table have not. */
    private Home findHome() {
        try {
            Home found = CompletableFuture
                    .supplyAsync(this::prepare, Thread.ofVirtual().inheritInheritableThreadLocals(false)::start)
                    .join();
            home = found;
            return found;
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static String database(Connection connection) throws SQLException {
        return connection.getMetaData().getURL() + " " + connection.getCatalog();
    }

    private Home prepare() {
        return alone(jdbc -> {
            String product = jdbc.execute((Connection connection) -> connection.getMetaData().getDatabaseProductName());
            boolean postgres = Postgres.NAME.equals(product);
            if (!postgres && !"H2".equals(product)) {
                throw new SetupException(
                        "TransactionalSender works on PostgreSQL and H2, and the primary DataSource is " + product
                                + ".",
                        "Use one of these, or send after the commit, and repeat that with a @RequestId.");
            }
            try {
                if (!exists(jdbc)) {
                    jdbc.execute(CREATE);
                }
            } catch (DataAccessException e) {
                if (!exists(jdbc)) { // else another pod was faster
                    throw new SetupException(
                            "TransactionalSender can neither read nor create the table kay_outgoing: "
                                    + Reasons.of(e.getMostSpecificCause()),
                            "Create it, and grant the application's user select, insert, update and delete:\n\n"
                                    + CREATE);
                }
            }
            String schema = jdbc.queryForObject(postgres
                    ? "select relnamespace::regnamespace::text from pg_class where oid = 'kay_outgoing'::regclass"
                    : "select quote_ident(current_schema)", String.class);
            return new Home(jdbc.execute(OutgoingTable::database), Objects.requireNonNull(schema), postgres);
        });
    }

    /** Whether an insert would be committed and rolled back with the calling thread's transaction. */
    boolean isInTransaction() {
        ConnectionCallback<Boolean> autoCommit = Connection::getAutoCommit;
        // A mere read in another manager's transaction binds a connection too. Only a protected field tells that apart.
        return TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder holder
                && (!holder.isSynchronizedWithTransaction()
                        || Boolean.TRUE.equals(new DirectFieldAccessor(holder).getPropertyValue("transactionActive")))
                && Boolean.FALSE.equals(inTransaction.execute(autoCommit));
    }

    /** It names the schema, as the transaction may have that of a tenant. */
    void insert(String intake, StoredMessage message) {
        String database = inTransaction.execute(OutgoingTable::database);
        if (!home().database.equals(database) && !findHome().database.equals(database)) {
            throw new IllegalStateException(
                    "TransactionalSender.send was called in a transaction on another database than"
                            + " the DataSource gives by default, such as that of a tenant. kay reads only the default one, so the"
                            + " message would never be sent. Send after the commit instead, and repeat that with a @RequestId");
        }
        inTransaction.update(
                "insert into " + home().schema + ".kay_outgoing (token, intake, format, recipient, birth_class,"
                        + " birth, message_class, message) select ?, ?, ?, ?, ?, ?, ?, ? where " + home().durably(),
                tokens.nextLong(), intake, Row.FORMAT, message.recipient(),
                message.birthType(), message.birth(), message.type(), message.json());
    }

    void delete(List<Long> ids, List<Long> ofTokens) {
        if (!ids.isEmpty()) {
            String durably = home().durably();
            var _ = alone(jdbc -> jdbc
                    .update("delete from kay_outgoing where id in " + list(ids) + " and token in " + list(ofTokens)
                            + " and " + durably));
        }
    }

    private static String list(List<Long> numbers) {
        return numbers.stream().map(String::valueOf).collect(Collectors.joining(",", "(", ")"));
    }

    boolean hasReady(String intake) {
        return alone(jdbc -> !jdbc
                .queryForList("select o.id " + READY + " order by o.id fetch first 1 rows only", Long.class, intake)
                .isEmpty());
    }

    Batch ready(String intake, int most) {
        return batch(READY, most, intake);
    }

    Batch failedAfter(String intake, long id) {
        return batch(FAILED_AFTER, BATCH, intake, id);
    }

    /** The database applies the limit in bytes, as a driver would fetch all rows before the first is looked at. */
    private Batch batch(String from, int most, Object... arguments) {
        String query = """
                select * from (
                    select n.*, sum(bytes) over (order by id) as so_far from (
                        select o.id, o.token, o.format, o.recipient, o.birth_class, o.birth, o.message_class, o.message,
                            octet_length(o.recipient) + octet_length(o.birth) + octet_length(o.message) as bytes
                        %s order by o.id fetch first %s rows only) n) s
                where so_far - bytes < %s order by id""".formatted(from, most, BATCH_BYTES);
        List<Sized> rows = alone(jdbc -> jdbc.query(query, (found, _) -> new Sized(row(found), found.getLong("so_far")),
                arguments));
        return new Batch(rows.stream().map(Sized::row).toList(),
                rows.size() == most || (!rows.isEmpty() && rows.getLast().bytesSoFar() >= BATCH_BYTES));
    }

    private static Row row(ResultSet found) throws SQLException {
        return new Row(found.getLong(1), found.getLong(2), found.getInt(3), new StoredMessage(found.getString(4),
                found.getString(5), found.getString(6), found.getString(7), found.getString(8)));
    }

    void markFailed(Row row, String reason) {
        var _ = alone(jdbc -> jdbc.update("""
                update kay_outgoing set failed = true, failed_at = coalesce(failed_at, current_timestamp),
                    attempts = attempts + 1, failure = ?
                where id = ? and token = ?""", reason, row.id(), row.token()));
    }

    /** Makes rows that have failed ready again. Returns false if there is none. */
    boolean retry(String intake, List<Long> ids) {
        return !ids.isEmpty() && alone(jdbc -> jdbc.update(
                "update kay_outgoing set failed = false where intake = ? and failed = true and id in " + list(ids),
                intake) > 0);
    }

    boolean deleteFailed(String intake, long id) {
        String durably = home().durably();
        return alone(jdbc -> jdbc.update(
                "delete from kay_outgoing where intake = ? and failed = true and id = ? and " + durably, intake,
                id) > 0);
    }

    boolean deleteAll(String intake) {
        String durably = home().durably();
        return alone(jdbc -> jdbc.update("delete from kay_outgoing where intake = ? and " + durably, intake) > 0);
    }

    Backlog backlog(String intake, String shownAs) {
        return alone(jdbc -> {
            List<Failure> failures = jdbc.query("""
                    select id, message_class, attempts, coalesce(failed_at, created_at), coalesce(failure, '')
                    from kay_outgoing where intake = ? and failed = true order by id fetch first %s rows only"""
                    .formatted(Operated.LISTED),
                    (found, _) -> new Failure(found.getString(1), found.getString(2), found.getInt(3),
                            instant(found, 4).orElseThrow(), found.getString(5), true, false),
                    intake);
            return jdbc.query("""
                    select count(*), min(created_at), count(case when failed then 1 end)
                    from kay_outgoing where intake = ?""",
                    (found, _) -> new Backlog(shownAs, found.getLong(1), instant(found, 2), found.getLong(3), failures),
                    intake).getFirst();
        });
    }

    private static Optional<Instant> instant(ResultSet found, int column) throws SQLException {
        return Optional.ofNullable(found.getObject(column, OffsetDateTime.class)).map(OffsetDateTime::toInstant);
    }
}
