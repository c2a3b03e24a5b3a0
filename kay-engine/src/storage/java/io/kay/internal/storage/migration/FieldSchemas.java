package io.kay.internal.storage.migration;

import java.util.List;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.schema.FieldForms;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.message.schema.SchemaParser;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;

/** Describes the fields of layouts as schemas, so that {@link Conversions} judges them as it judges messages. */
final class FieldSchemas {

    private FieldSchemas() {}

    /**
     * The type of a value that is present. It leaves out bounds, the rest of a form, and the components of elements.
     */
    static Schema of(StateField field) {
        return switch (field.form()) {
            case FieldForms.Packed packed -> SchemaParser.parse(packed.schema());
            case FieldForms.Converted converted -> new Schema.Named(converted.name(), stored(field));
            case null, default -> stored(field);
        };
    }

    private static Schema stored(StateField field) {
        return switch (field.kind().withFixedElements()) {
            case TEXT, STRING -> new Schema.Text();
            case DECIMAL -> new Schema.Decimal();
            case ENUM -> new Schema.Enumeration(field.constants());
            case BYTES -> new Schema.Sequence(new Schema.Fixed(FieldKind.BYTE));
            case INT_LIST, LONG_LIST, DOUBLE_LIST, ID_LIST, RECORD_LIST -> new Schema.Sequence(element(field));
            case LONG_MAP -> new Schema.Mapping(new Schema.Fixed(FieldKind.LONG), element(field));
            case ID_MAP -> new Schema.Mapping(new Schema.Fixed(FieldKind.ID), element(field));
            case TEXT_MAP -> new Schema.Mapping(textKey(field), element(field));
            default -> new Schema.Fixed(field.kind());
        };
    }

    /** The type of the keys that a map stores as texts. */
    static Schema textKey(StateField map) {
        return map.form() instanceof FieldForms.Keys keys ? SchemaParser.parse(keys.schema()) : new Schema.Text();
    }

    /** The type of the keys of a map; texts for a list, whose keys are empty. */
    static Schema key(StateField collection) {
        return stored(collection) instanceof Schema.Mapping map ? map.key() : new Schema.Text();
    }

    /** The fields that hold the value at a path, with its flags and rests. */
    static List<StateField> within(List<StateField> fields, String path) {
        return fields.stream()
                .filter(field -> path.equals(StateField.PLAIN) || (field.name() + ".").startsWith(path + "."))
                .toList();
    }

    /** The whole schema of the value at a path, as its text. */
    static String describe(List<StateField> fields, String path) {
        List<StateField> own = within(fields, path);
        String prefix = path.equals(StateField.PLAIN) ? "" : path + ".";
        return own.stream()
                .filter(field -> field.name().equals(path))
                .findFirst()
                .map(FieldSchemas::describe)
                .orElseGet(() -> own.stream()
                        .map(field -> field.name().substring(prefix.length()).split("\\.", 2)[0])
                        .filter(name -> !name.startsWith("#"))
                        .distinct()
                        .map(name -> name + " " + describe(own, prefix + name))
                        .collect(Collectors.joining(", ", "(", ")")))
                + (own.stream().anyMatch(field -> field.isFlag() && field.subject().equals(path)) ? "?" : "");
    }

    private static String describe(StateField field) {
        String stored = switch (stored(field)) {
            case Schema.Enumeration all -> "{" + String.join(", ", all.constants()) + "}";
            case Schema.Mapping map ->
                "[" + (field.form() instanceof FieldForms.Keys keys ? keys.schema() : map.key().show()) + ": "
                        + describe(parts(field), StateField.PLAIN) + "]";
            case Schema.Sequence _ ->
                "[" + (isCollection(field) ? describe(parts(field), StateField.PLAIN) : "byte") + "]";
            case Schema simple -> simple.show();
        };
        StateField rest = field.rest();
        return switch (field.form()) {
            case FieldForms.Packed packed -> packed.schema();
            case FieldForms.Converted form ->
                form.name() + "<" + (rest == null ? stored : "(first " + stored + ", rest " + describe(rest) + ")")
                        + ">";
            case null, default -> stored;
        };
    }

    private static Schema element(StateField collection) {
        return holdsPlainValues(collection) ? of(parts(collection).getFirst()) : new Schema.Composite("", List.of());
    }

    /** Whether a field is a list or a map whose elements have a layout. */
    static boolean isCollection(StateField field) {
        return field.kind().hasTail() && field.kind().compareTo(FieldKind.STRING) < 0;
    }

    /** The kind of a list or map, whatever its elements are. */
    static FieldKind container(StateField collection) {
        return number(collection) != null ? FieldKind.RECORD_LIST : collection.kind().withFixedElements();
    }

    /** The fields of an element. A layout lists none for a list of numbers or ids, which has one. */
    static List<StateField> parts(StateField collection) {
        FieldKind number = number(collection);
        return number == null ? collection.element() : List.of(StateField.of(StateField.PLAIN, number, 0));
    }

    static boolean holdsPlainValues(StateField collection) {
        return number(collection) != null || collection.holdsPlainValues();
    }

    private static @Nullable FieldKind number(StateField list) {
        return switch (list.kind()) {
            case INT_LIST -> FieldKind.INT;
            case LONG_LIST -> FieldKind.LONG;
            case DOUBLE_LIST -> FieldKind.DOUBLE;
            case ID_LIST -> FieldKind.ID;
            default -> null;
        };
    }
}
