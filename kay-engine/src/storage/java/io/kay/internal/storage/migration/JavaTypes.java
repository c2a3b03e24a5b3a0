package io.kay.internal.storage.migration;

import java.util.Locale;

import io.kay.internal.message.schema.Schema;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.internal.row.form.ValueType;

/** Names stored types as users declare them. Files do not have the names of records and enums. */
final class JavaTypes {

    private JavaTypes() {}

    static String of(StateField field) {
        return field.kind() == FieldKind.TEXT ? "@MaxLength(" + maxLength(field) + ") String"
                : (field.isBoundedList() ? "@MaxLength(" + field.inRow() + ") " : "") + of(FieldSchemas.of(field));
    }

    static int maxLength(StateField text) {
        return (text.size() - Integer.BYTES) / Character.BYTES;
    }

    /** A current type. An enum or a record has the name of its class. */
    static String of(Schema schema, ValueType declared) {
        return (schema instanceof Schema.Enumeration || schema instanceof Schema.Composite)
                && !(declared instanceof ValueType.Unsupported) ? declared.present().type().getSimpleName()
                        : of(schema);
    }

    static String of(Schema schema) {
        return switch (schema) {
            case Schema.Fixed(FieldKind kind) when kind.compareTo(FieldKind.DOUBLE) <= 0 ->
                kind.name().toLowerCase(Locale.ROOT);
            case Schema.Enumeration _ -> "an enum";
            case Schema.Composite _ -> "a record or class";
            default -> asArgument(schema);
        };
    }

    static String asArgument(Schema schema) {
        return switch (schema) {
            case Schema.Fixed fixed -> switch (fixed.kind()) {
                case INT -> "Integer";
                case CHAR -> "Character";
                case LOCAL_DATE -> "LocalDate";
                case UUID -> "UUID";
                default -> fixed.kind().name().charAt(0) + fixed.show().substring(1);
            };
            case Schema.Text _ -> "String";
            case Schema.Decimal _ -> "BigDecimal";
            case Schema.Enumeration _ -> "Enum";
            case Schema.Composite _ -> "Record";
            case Schema.Recursion recursion -> recursion.name;
            case Schema.Option(Schema element) -> "@Nullable " + asArgument(element);
            case Schema.Sequence(Schema.Fixed(FieldKind kind)) when kind == FieldKind.BYTE -> "byte[]";
            case Schema.Sequence(Schema element) -> "List<" + asArgument(element) + ">";
            case Schema.Mapping(Schema key, Schema value) -> "Map<" + asArgument(key) + ", " + asArgument(value) + ">";
            case Schema.Named(String name, Schema.Sequence(Schema element)) when name.equals("Set") ->
                "Set<" + asArgument(element) + ">";
            case Schema.Named named -> named.name().replaceFirst("^Sql", "java.sql.").replaceFirst("^\\$", "");
        };
    }
}
