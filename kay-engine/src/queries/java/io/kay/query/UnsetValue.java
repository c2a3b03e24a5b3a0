package io.kay.query;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;

import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateReader;

/** Recognises a value that has no flag, and is still as in a new row: zero or empty in each part. Any thread. */
final class UnsetValue {

    private final List<FieldPath> parts;

    UnsetValue(QuerySchema schema, String field) {
        this.parts = schema.selected(field).stream().map(schema::path).toList();
    }

    boolean isIn(Row<?> row) {
        for (FieldPath part : parts) {
            Object value = row.get(part.name());
            if (value != null && (part.mayBeAbsent() || !isZero(part, value))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isZero(FieldPath field, Object value) {
        return switch (value) {
            case String text when field.isText() -> text.isEmpty();
            case String constant when field.kind() == FieldKind.ENUM ->
                field.value().constants().indexOf(constant) == 0;
            case BigDecimal number -> number.signum() == 0;
            case byte[] bytes -> bytes.length == 0;
            case Collection<?> elements -> elements.isEmpty();
            case Map<?, ?> entries -> entries.isEmpty();
            default -> value.equals(StateReader.fixed(field.kind(), new byte[field.kind().size()]));
        };
    }
}
