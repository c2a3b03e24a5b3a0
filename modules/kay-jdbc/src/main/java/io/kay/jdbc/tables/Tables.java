package io.kay.jdbc.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Copies;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.internal.row.redact.HiddenFields;
import io.kay.internal.row.redact.SqlValues;
import io.kay.internal.storage.copy.CopiedDomain;
import io.kay.internal.storage.copy.StateCopy;
import io.kay.internal.storage.copy.StateWriter;

/** One run, which writes a table for each actor type and one for the messages under way. */
public final class Tables implements StateWriter {

    private static final Table MESSAGES =
            Table.of("kay_message", "actor_type", "text", Table.ID, Table.ID_TYPE, "key", "text",
                    "message", "text", "content", "jsonb", "failed", "boolean");
    private static final Table RUN = Table.of(LastRun.TABLE, "read_at", "timestamptz", "altered_values", "bigint",
            "stored_at", "timestamptz", "application", "text", "layout", "jsonb");

    private final SqlValues values = new SqlValues();
    private final Cells cells = new Cells(values);
    private final Map<Class<?>, Staged> types = new HashMap<>();
    private final CopyRows rows;
    private final String messageTable;
    private long instances;
    private long messages;

    private record Staged(String table, List<StateField> fields, HiddenFields hidden) {}

    /**
     * What was written.
     *
     * @param altered how many values PostgreSQL could not hold as they are
     */
    public record Report(long instances, long messages, long altered) {}

    private Tables(List<ActorTypeDefinition<?>> all, Refresh target, CopyRows rows) throws SQLException {
        this.rows = rows;
        this.messageTable = target.stage(MESSAGES);
        Set<String> names = new HashSet<>(Set.of(MESSAGES.name(), RUN.name()));
        for (ActorTypeDefinition<?> type : all.stream()
                .filter(one -> !CopiedDomain.isBuiltIn(one))
                .sorted(Comparator.comparing(ActorTypeDefinition::name))
                .toList()) {
            HiddenFields hidden = HiddenFields.of(type.type());
            List<StateField> fields = type.layout()
                    .fields()
                    .stream()
                    .filter(field -> !field.isHidden() && field.kind() != FieldKind.EXTERNAL
                            && hasShownPart(field, hidden.at(field.name())))
                    .toList();
            Table table = Table.of(type, fields, names);
            names.add(table.name());
            types.put(type.type(), new Staged(target.stage(table), fields, hidden));
        }
    }

    /** A hidden element without parts is only a mask, which an array of numbers could not hold. */
    private static boolean hasShownPart(StateField field, HiddenFields hidden) {
        return hidden.isEmpty() || !(hidden.isWhole() || Cells.holdsScalars(field));
    }

    /**
     * Brings the tables in a schema up to date.
     *
     * @param builders makes builders with the actor types of the application
     * @throws SnapshotException if it fails
     */
    public static Report write(StateCopy copy, Supplier<ActorSystemBuilder> builders, DataSource database,
            String schema, String application) {
        try (Connection connection = database.getConnection()) {
            if (!connection.isWrapperFor(PGConnection.class)) {
                throw new SnapshotException("The tables need PostgreSQL, but the DataSource leads to "
                        + connection.getMetaData().getDatabaseProductName() + ". Set kay.tables.url");
            }
            try (Refresh target = new Refresh(connection, schema, application);
                    CopyRows rows = new CopyRows(connection)) {
                target.begin();
                String runTable = target.stage(RUN);
                Tables tables = new Tables(builders.get().actorTypes(), target, rows);
                String layout = target.layout();
                Copies.write(copy, builders, tables);
                tables.add(runTable, copy.time(), tables.values.altered(), copy.storedAt().orElse(null), application,
                        layout);
                rows.finish();
                target.commit();
                return new Report(tables.instances, tables.messages, tables.values.altered());
            }
        } catch (SQLException e) {
            throw Refusals.of(e);
        }
    }

    @Override
    public void instance(ActorTypeDefinition<?> type, Id<?> id, Function<StateField, Object> fields) {
        Staged staged = Objects.requireNonNull(types.get(type.type()));
        List<@Nullable String> row = new ArrayList<>(staged.fields.size() + 1);
        row.add(id.toString());
        for (StateField field : staged.fields) {
            row.add(cells.of(field, staged.hidden.at(field.name()).mask(fields.apply(field))));
        }
        addRow(staged.table, row);
        instances++;
    }

    @Override
    public void message(Unhandled message) {
        add(messageTable, message.type(), message.recipient(), message.key(), message.messageClass().getSimpleName(),
                message.content() instanceof Record content ? values.json(content) : null, message.failed());
        messages++;
    }

    private void add(String table, @Nullable Object... plain) {
        List<@Nullable String> row = new ArrayList<>();
        for (Object value : plain) {
            row.add(cells.of(value));
        }
        addRow(table, row);
    }

    private void addRow(String table, List<@Nullable String> row) {
        try {
            rows.add(table, row);
        } catch (SQLException e) {
            throw Refusals.of(e);
        }
    }
}
