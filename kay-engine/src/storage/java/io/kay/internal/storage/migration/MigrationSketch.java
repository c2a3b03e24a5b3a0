package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.kay.internal.message.schema.Schema;
import io.kay.internal.message.schema.SchemaParser;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;

/** Writes the {@code @Migration} method that a refusal proposes, with the records that its parameters need. Used once. */
final class MigrationSketch {

    /** The compiler allows no gap between numbers, but the oldest migrations may go. */
    static final String CLOSE_GAP = "delete the older migrations of the class, which have run";

    private final List<String> records = new ArrayList<>();

    /**
     * The migrations that a new one must follow.
     *
     * @param last the highest number that the stored instances have had
     * @param names those of the stored history and of the class
     */
    record Past(int last, Set<String> names) {
        static final Past NONE = new Past(0, Set.of());
    }

    private MigrationSketch() {}

    /**
     * The lines of a method that takes some stored fields; empty if no migration can take them.
     *
     * @param names of outermost fields of the stored layout
     */
    static String of(List<StateField> stored, List<String> names, Backfills backfills, Past past) {
        List<String> values = names.stream()
                .filter(name -> FieldSchemas.within(stored, name)
                        .stream()
                        .anyMatch(field -> field.kind() != FieldKind.ALARM && field.kind() != FieldKind.EXTERNAL))
                .toList();
        if (values.isEmpty() || backfills.nextMigration() == 0) {
            return "";
        }
        MigrationSketch sketch = new MigrationSketch();
        String parameters = values.stream()
                .map(name -> sketch.declaration(SchemaParser.parse(FieldSchemas.describe(stored, name)), name))
                .collect(Collectors.joining(", "));
        return head("migrate" + capitalized(values.getFirst()), backfills, past) + "(" + parameters + ") { ... }"
                + String.join("", sketch.records);
    }

    /** The lines of a method that gives values to some fields of a plain class. */
    static String assigning(List<String> fields, Backfills backfills, Past past) {
        return head("fill" + capitalized(fields.getFirst()), backfills, past)
                + fields.stream().map(name -> name + " = ...; ").collect(Collectors.joining("", "() { ", "}"));
    }

    /** The line of a new migration, up to its name. */
    static String head(String method, Backfills backfills, Past past) {
        int nextOfClass = backfills.nextMigration();
        int number = Math.max(nextOfClass, past.last + 1);
        boolean leavesGap = nextOfClass > 1 && number > nextOfClass;
        return (leavesGap ? "\n    // and " + CLOSE_GAP : "") + "\n    @Migration(" + number + ") void " + method
                + (past.names.contains(method) ? String.valueOf(number) : "");
    }

    private String declaration(Schema schema, String name) {
        return (schema instanceof Schema.Fixed fixed && fixed.kind() != FieldKind.ID ? JavaTypes.of(schema)
                : type(schema, name)) + " " + name;
    }

    /** Files do not name classes. So an enum is taken as its text, and a converted class as what it has stored. */
    private String type(Schema schema, String name) {
        return switch (schema) {
            case Schema.Enumeration _ -> "String";
            case Schema.Fixed(FieldKind kind) when kind == FieldKind.ID -> "Id<?>";
            case Schema.Option(Schema element) -> "@Nullable " + type(element, name);
            case Schema.Sequence(Schema.Fixed(FieldKind kind)) when kind == FieldKind.BYTE -> "byte[]";
            case Schema.Sequence(Schema element) -> "List<" + type(element, name) + ">";
            case Schema.Mapping(Schema key, Schema value) -> "Map<" + type(key, name) + ", " + type(value, name) + ">";
            case Schema.Named named when Conversions.isSet(named) || named.name().startsWith("$") ->
                type(named.stored(), name);
            case Schema.Recursion recursion -> "Former" + recursion.name;
            case Schema.Composite whole -> {
                String record = "Former" + (whole.name().isEmpty() ? capitalized(name) : whole.name());
                records.add(whole.components()
                        .stream()
                        .map(part -> declaration(part.schema(), part.name()))
                        .collect(Collectors.joining(", ", "\n    record " + record + "(", ") {}")));
                yield record;
            }
            default -> JavaTypes.asArgument(schema);
        };
    }

    private static String capitalized(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }
}
