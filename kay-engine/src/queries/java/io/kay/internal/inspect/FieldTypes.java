package io.kay.internal.inspect;

import java.util.Objects;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.schema.FieldForms;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.message.schema.SchemaParser;
import io.kay.internal.row.StateField;
import io.kay.internal.row.form.Form;

/** Tells what a field is for people, where its stored kind would mislead: a {@code LocalTime} is stored as a long. */
@SuppressWarnings("doclint:missing")
public final class FieldTypes {

    private FieldTypes() {}

    /** The simple name of the class of a converted or packed value, where an array counts as a list; else null. */
    public static @Nullable String javaName(StateField field) {
        return switch (field.form()) {
            case FieldForms.Converted converted -> javaName(converted);
            case FieldForms.Packed packed -> javaName(SchemaParser.parse(packed.schema()));
            case null, default -> null;
        };
    }

    private static String javaName(FieldForms.Converted converted) {
        return converted.ofJdk().map(form -> form.type().getSimpleName()).orElse(converted.name().replace("$", ""));
    }

    private static String javaName(Schema packed) {
        return switch (packed) {
            case Schema.Sequence _ -> "List";
            case Schema.Mapping _ -> "Map";
            case Schema.Named named -> javaName(new FieldForms.Converted(named.name()));
            default -> "Object";
        };
    }

    public static String javaNameOrKind(StateField field) {
        return Objects.requireNonNullElse(javaName(field), field.kind().name());
    }

    /** Empty unless the field has a class of the JDK that is stored as another one. */
    public static Optional<Form> jdkForm(StateField field) {
        return field.form() instanceof FieldForms.Converted converted ? converted.ofJdk() : Optional.empty();
    }

    /** Whether the stored value measures what the declared one does. A converter of the user may store any code. */
    public static boolean isMeasuredAsStored(StateField field) {
        return field.form() == null || jdkForm(field).filter(form -> !form.isShownAsItself()).isPresent();
    }
}
