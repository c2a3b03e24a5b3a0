package io.kay.internal.query.pass;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.query.result.Plan;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.StateField;
import io.kay.internal.storage.migration.FieldHints;
import io.kay.query.FieldPath;
import io.kay.query.QuerySchema;

/**
 * The fields of an actor type in one version of the application, as far as queries depend on them.
 *
 * @param fingerprint differs between versions whose fields differ
 * @param migrations the highest number of its migrations
 */
public record TypeVersion(long fingerprint, int migrations, List<Column> columns) {

    /**
     * A {@link FieldPath} without its classes and offsets.
     *
     * @param fields the name of the stored field, and then its former names
     * @param inside the same for the part of an element that it reads; for other paths, one empty name
     * @param type the class of its values in a result
     * @param renamed by former name, the constants of an enum
     */
    public record Column(String name, FieldPath.Part part, List<String> fields, List<String> inside, String type,
            String form,
            boolean mayBeAbsent, List<String> constants, Map<String, String> renamed) {

        private List<?> values() {
            return List.of(name, part.name(), fields, inside, type, form, mayBeAbsent, constants,
                    new TreeMap<>(renamed));
        }

        @SuppressWarnings("unchecked") // as values() has written them
        private static Column of(List<?> values) {
            Iterator<?> next = values.iterator();
            return new Column((String) next.next(), FieldPath.Part.valueOf((String) next.next()),
                    (List<String>) next.next(), (List<String>) next.next(), (String) next.next(), (String) next.next(),
                    (Boolean) next.next(), (List<String>) next.next(), (Map<String, String>) next.next());
        }

        public boolean isEnum() {
            return !constants.isEmpty();
        }
    }

    /** Makes the description when the first query leaves or arrives, as that takes reflection. Any thread. */
    public static final class Lazy {

        private final ActorTypeDefinition<?> type;
        /** Volatile: any thread may make it first. */
        private volatile @Nullable TypeVersion made;

        public Lazy(ActorTypeDefinition<?> type) {
            this.type = type;
        }

        public TypeVersion get() {
            TypeVersion known = made;
            if (known == null) {
                known = of(new QuerySchema(type), type);
                made = known;
            }
            return known;
        }
    }

    private static TypeVersion of(QuerySchema schema, ActorTypeDefinition<?> type) {
        FieldHints hints = new FieldHints(type.type());
        List<Column> columns = new ArrayList<>();
        for (FieldPath path : Stream.concat(schema.paths().stream(), schema.unlisted().stream().map(schema::path))
                .toList()) {
            boolean isEnum = path.kind() == FieldKind.ENUM;
            columns.add(new Column(path.name(), path.part(), names(path.stored(), type.layout().fields()),
                    path.part() == FieldPath.Part.VALUES ? names(path.value(), path.stored().element()) : List.of(""),
                    path.isWhole() ? "record" : path.type().getSimpleName(), Plan.nameOfForm(path.value()),
                    path.mayBeAbsent(), isEnum ? path.value().constants() : List.of(),
                    isEnum ? hints.formerConstants(declared(path)) : Map.of()));
        }
        return new TypeVersion(KeyFormat.hash(ValueBytes.of(columns.stream().map(Column::values).toList())),
                hints.migrations(), columns);
    }

    /** A path has a copy of a flag, which lacks the former names. A flag goes by the name of its record. */
    private static List<String> names(StateField field, List<StateField> layout) {
        return Stream
                .concat(Stream.of(field.name()),
                        layout.stream()
                                .filter(each -> each.name().equals(field.name()))
                                .flatMap(each -> each.formerly().stream()))
                .map(name -> name.startsWith("#") ? StateField.PLAIN : name.replaceFirst(".#.*", ""))
                .toList();
    }

    /** The path by which {@link FieldHints} know a value. */
    public static String declared(FieldPath path) {
        String field = names(path.stored(), List.of()).getFirst();
        return switch (path.part()) {
            case KEYS -> FieldHints.ofKeys(field);
            case VALUES -> FieldHints.inElements(field, names(path.value(), List.of()).getFirst());
            default -> field;
        };
    }

    public @Nullable
            Column column(String name) {
        return columns.stream().filter(column -> column.name.equals(name)).findFirst().orElse(null);
    }

    List<?> values() {
        return List.of(fingerprint, migrations, columns.stream().map(Column::values).toList());
    }

    static TypeVersion of(List<?> values) {
        return new TypeVersion((Long) values.get(0), (Integer) values.get(1),
                ((List<?>) values.get(2)).stream().map(column -> Column.of((List<?>) column)).toList());
    }
}
