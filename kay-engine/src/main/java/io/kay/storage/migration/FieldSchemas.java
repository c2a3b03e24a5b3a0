package io.kay.storage.migration;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.message.schema.FieldForms;
import io.kay.message.schema.Schema;
import io.kay.message.schema.SchemaParser;
import io.kay.state.FieldKind;
import io.kay.state.StateField;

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
