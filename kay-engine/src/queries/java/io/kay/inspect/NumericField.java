package io.kay.inspect;

import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.guard.Spelling;
import io.kay.internal.inspect.FieldTypes;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.Tails;

/**
 * A numeric field, read as a {@code double} without the code generated for its type.
 *
 * @param flagDistance where a row says whether the value is present; -1 if it always is
 */
record NumericField(String name, FieldKind kind, int offset, long distance, long flagDistance) {

    NumericField(StateLayout layout, StateField field) {
        this(field.name(), field.kind(), field.offset(), layout.distance(field.offset()),
                field.mayBeAbsent() ? layout.distance(field.presentAt()) : -1);
    }

    /**
     * Finds a field by name.
     *
     * @throws IllegalArgumentException if there is none, or it is not numeric
     */
    static NumericField of(ActorTypeDefinition<?> type, String name) {
        List<StateField> fields = type.layout().fields().stream().filter(field -> !field.isHidden()).toList();
        List<String> numeric = fields.stream().filter(NumericField::isNumeric).map(StateField::name).toList();
        for (StateField field : fields) {
            if (field.name().equals(name)) {
                if (!isNumeric(field)) {
                    throw new IllegalArgumentException(type.name() + "." + name + " is "
                            + FieldTypes.javaNameOrKind(field) + ", not a number; " + use(numeric));
                }
                return new NumericField(type.layout(), field);
            }
        }
        throw new IllegalArgumentException(
                type.name() + " has no field " + name + Spelling.hint(name, numeric) + "; " + use(numeric));
    }

    private static String use(List<String> numeric) {
        return numeric.isEmpty() ? "it has no numeric fields" : "its numeric fields are " + numeric;
    }

    static boolean isNumeric(StateField field) {
        return switch (field.kind()) {
            case BYTE, SHORT, INT, LONG, FLOAT, DOUBLE, DECIMAL -> FieldTypes.isMeasuredAsStored(field);
            default -> false;
        };
    }

    boolean isAbsent(MemorySegment chunk, long row) {
        return flagDistance >= 0 && !RowAccess.getBoolean(chunk, row + flagDistance);
    }

    /** The value in a row, given what {@link #read} returned for it; null if that cannot have been rounded. */
    @Nullable
    BigDecimal exact(MemorySegment chunk, long row, Tails tails, double read) {
        if (kind == FieldKind.DECIMAL) {
            return decimal(chunk, row, tails);
        }
        return kind == FieldKind.LONG && Math.abs(read) >= 0x1p53
                ? BigDecimal.valueOf(chunk.get(RowAccess.LONG, row + distance))
                : null;
    }

    private BigDecimal decimal(MemorySegment chunk, long row, Tails tails) {
        return RowAccess.decimal(tails.getString(chunk, row, offset));
    }

    /** The value in a row; a decimal, or a {@code long} beyond 2^53, is rounded. */
    double read(MemorySegment chunk, long row, Tails tails) {
        long at = row + distance;
        return switch (kind) {
            case BYTE -> chunk.get(RowAccess.BYTE, at);
            case SHORT -> chunk.get(RowAccess.SHORT, at);
            case INT -> chunk.get(RowAccess.INT, at);
            case LONG -> chunk.get(RowAccess.LONG, at);
            case FLOAT -> chunk.get(RowAccess.FLOAT, at);
            case DOUBLE -> chunk.get(RowAccess.DOUBLE, at);
            case DECIMAL -> decimal(chunk, row, tails).doubleValue();
            default -> throw new IllegalStateException(name + " is " + kind + ", not a number");
        };
    }
}
