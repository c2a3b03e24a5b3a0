package io.kay.events.changes;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;

import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.events.history.Change;
import io.kay.events.history.History;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.row.redact.SqlValues;
import io.kay.spring.boot.actuate.repair.CorrectionBegins;

/** The rows of one system in {@code kay_history} and {@code kay_correction}. Any thread. */
final class HistoryTable {

    /** How far the clocks of two pods may differ. */
    static final Duration CLOCK_SKEW = Duration.ofSeconds(10);

    private static final String OF_TYPE = " from kay_history where system_name = ? and actor_type = ?";
    private static final String COLUMNS =
            "system_name, actor_type, instance, instance_id, changed_at, kind, message, request_id, trace_id, changes";
    private static final int PURGED_AT_ONCE = 5_000;

    /** A column of {@code kay_history}, with the SQL that makes its value of the text that a change has for it. */
    private record Column(String name, String value, Function<Changed, String> text) {

        Column(String name, Function<Changed, String> text) {
            this(name, name, text);
        }
    }

    private static final List<Column> WRITTEN = List.of(
            new Column("actor_type", Changed::type),
            new Column("instance", Changed::instance),
            new Column("instance_id", Changed::id),
            new Column("changed_at", "cast(changed_at as timestamp with time zone)",
                    change -> change.time().truncatedTo(ChronoUnit.MICROS).toString()),
            new Column("kind", change -> change.kind().name()),
            new Column("message", Changed::message),
            new Column("request_id", "nullif(request_id, '')", Changed::requestId),
            new Column("trace_id", "nullif(trace_id, '')", Changed::traceId),
            new Column("changes", "changes::jsonb", Changed::fields),
            new Column("app_version", "nullif(app_version, '')", Changed::version),
            new Column("arguments", "nullif(arguments, '')::jsonb", Changed::arguments));
    private static final int WRITTEN_IN_VERSION_1 = 9;

    private final JdbcTemplate jdbc;
    /** A pool may hand out connections that do not commit by themselves. */
    private final TransactionTemplate transaction;
    private final String system;
    private final HistorySchema schema;
    private final ErasureTable erasures;

    HistoryTable(DataSource source, PlatformTransactionManager manager, String system) {
        this.jdbc = new JdbcTemplate(source);
        this.transaction = new TransactionTemplate(manager);
        this.system = system;
        this.schema = new HistorySchema(jdbc, transaction);
        this.erasures = new ErasureTable(jdbc, transaction, schema, system);
    }

    HistorySchema schema() {
        return schema;
    }

    ErasureTable erasures() {
        return erasures;
    }

    /**
     * Adds rows in their order, within the caller's transaction. It sends an array for each column, as a statement for each
     * row would cost the database more than storing the row.
     */
    void insert(List<Changed> changes) {
        if (changes.isEmpty()) {
            return;
        }
        List<Column> columns = schema.isCurrent() ? WRITTEN : WRITTEN.subList(0, WRITTEN_IN_VERSION_1);
        List<Object> values = new ArrayList<>(List.of(system));
        columns.forEach(column -> values.add(changes.stream().map(column.text()).toArray(String[]::new)));
        jdbc.update(insertion(columns), values.toArray());
    }

    private String insertion(List<Column> columns) {
        String names = columns.stream().map(Column::name).collect(Collectors.joining(", "));
        String values = columns.stream().map(Column::value).collect(Collectors.joining(", "));
        String arrays = String.join(", ", Collections.nCopies(columns.size(), "cast(? as varchar array)"));
        return "insert into kay_history (system_name, " + names + ") select ?, "
                + (schema.isPostgres() ? values : values.replace("::jsonb", "")) + " from unnest(" + arrays
                + ") with ordinality as given (" + names + ", place) order by place";
    }

    void insert(CorrectionBegins correction) {
        String into = "insert into kay_correction (system_name, request_id, begun_at, user_name, reason";
        String user = new SqlValues().text(correction.user());
        if (!schema.isCurrent() || correction.type().isEmpty()) {
            update(into + ") values (?, ?, ?, left(?, 255), ?)", system, correction.requestId(), utc(Instant.now()),
                    user, correction.reason());
            return;
        }
        String calls = correction.recipients()
                .stream()
                .map(recipient -> Digests.of(correction.type(), correction.message(), nameOrId(recipient)))
                .collect(Collectors.joining(" "));
        update(into + ", calls) values (?, ?, ?, left(?, 255), ?, ?)", system, correction.requestId(),
                utc(Instant.now()), user, correction.reason(), calls);
    }

    private static String nameOrId(Object recipient) {
        if (recipient instanceof KeyAddress<?> address) {
            KeyDefinition key = Objects.requireNonNull(ActorTypeDefinitions.of(address.type()).key());
            return RecordedType.nameOf(List.of(key.parts(address.key())));
        }
        return recipient.toString();
    }

    /** Whether the caller's transaction reads from one snapshot, and so misses the rows that were written since. */
    boolean isInSnapshotOfCaller() {
        ConnectionCallback<Boolean> stricter =
                connection -> connection.getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED;
        return transaction.execute(status -> !status.isNewTransaction() && jdbc.execute(stricter));
    }

    int delete(String type, String instance) {
        return update("delete" + OF_TYPE + " and instance = ?", system, type, instance);
    }

    /** Deletes some of the changes before a time, and returns whether there were any. */
    boolean purge(String type, Instant before) {
        return update("delete from kay_history where (instance, seq) in (select instance, seq" + OF_TYPE
                + " and changed_at < ? fetch first "
                + PURGED_AT_ONCE + " rows only)", system, type, utc(before)) > 0;
    }

    void purgeCorrections(Instant before) {
        update("delete from kay_correction where system_name = ? and begun_at < ?", system, utc(before));
    }

    private int update(String sql, Object... values) {
        return transaction.execute(_ -> jdbc.update(sql, values));
    }

    static OffsetDateTime utc(Instant time) {
        return time.truncatedTo(ChronoUnit.MICROS).atOffset(ZoneOffset.UTC);
    }

    Optional<String> instanceWith(String type, Id<?> id) {
        return jdbc
                .query("select instance" + OF_TYPE + " and instance_id = ? fetch first row only",
                        (row, _) -> row.getString(1), system, type,
                        id.toString())
                .stream()
                .findFirst();
    }

    List<History.Call> read(String type, String instance, long before, int limit) {
        boolean current = schema.isCurrent();
        String added = current ? ", app_version, arguments" : ", null as app_version, null as arguments";
        // In a transaction, so that the inner statement needs no second connection.
        return transaction.execute(_ -> jdbc.query(
                "select seq, " + COLUMNS + added + OF_TYPE
                        + " and instance = ? and seq < ? order by seq desc fetch first ? rows only",
                (row, _) -> call(row, operators(row, current)), system, type, instance, before, limit));
    }

    private static History.Call call(ResultSet row, List<Change.Operator> operators) throws SQLException {
        Change change = new Change(row.getLong("seq"), row.getObject("changed_at", OffsetDateTime.class).toInstant(),
                Id.parse(row.getString("instance_id")), Change.Kind.valueOf(row.getString("kind")),
                row.getString("message"), row.getString("request_id"), row.getString("trace_id"),
                Differences.parse(row.getString("changes")), operators);
        String arguments = row.getString("arguments");
        return new History.Call(change, row.getString("app_version"),
                arguments == null ? null : Differences.parseArguments(arguments));
    }

    /**
     * A client can send the request id of a correction. So a correction counts only if it had begun, and has sent this
     * message to this instance. One that was stored in version 1 does not name its calls.
     */
    private List<Change.Operator> operators(ResultSet change, boolean current) throws SQLException {
        String requestId = change.getString("request_id");
        if (requestId == null || !requestId.startsWith(CorrectionBegins.PREFIX)) {
            return List.of();
        }
        String where = "system_name = ? and request_id = ?";
        List<Object> values = new ArrayList<>(List.of(system, requestId));
        if (current) {
            where += " and (calls is null or begun_at < ? and (position(? in calls) > 0 or position(? in calls) > 0))";
            values.add(change.getObject("changed_at", OffsetDateTime.class).plus(CLOCK_SKEW));
            for (String recipient : List.of(change.getString("instance"), change.getString("instance_id"))) {
                values.add(Digests.of(change.getString("actor_type"), change.getString("message"), recipient));
            }
        }
        return jdbc.query(
                "select user_name, reason from kay_correction where " + where
                        + " group by user_name, reason order by min(begun_at)",
                (row, _) -> new Change.Operator(row.getString(1), row.getString(2)), values.toArray());
    }
}
