package io.kay.internal.storage.migration;

import java.math.BigDecimal;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.schema.Schema;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateReader;
import io.kay.internal.row.form.ValueType;

/** What an actor type says about its fields, for queries of pods that run another version of it. One thread. */
public final class FieldHints {

    private final Backfills backfills;

    public FieldHints(Class<?> type) {
        backfills = Backfills.of(type);
    }

    /** The path of a part of the elements of a list or map. */
    public static String inElements(String collection, String part) {
        return Backfills.path(Backfills.path(collection, Backfills.ELEMENT), part);
    }

    /** The path of the keys of a map. */
    public static String ofKeys(String map) {
        return Backfills.path(map, Backfills.KEY);
    }

    /** The highest number of its migrations; 0 without one. */
    public int migrations() {
        return Math.max(0, backfills.nextMigration() - 1);
    }

    /** By former name, the constants of the enum at a path. */
    public Map<String, String> formerConstants(String path) {
        return backfills.formerConstants(path);
    }

    /** Whether the value at a path is itself declared as nullable, whatever the record around it is. */
    public boolean isNullable(String path) {
        return backfills.type(path) instanceof ValueType.Option;
    }

    /** Whether a {@code @Backfill} or an initializer gives a new value something else than a new row has. */
    public boolean hasInitial(String path) {
        return backfills.initial(path) != null;
    }

    /** That value as it is stored; null if there is none, or if it has parts. */
    public @Nullable Object initial(String path, StateField field) {
        if (!(backfills.initial(path) instanceof String text)) {
            return null;
        }
        return switch (Conversions.stored(FieldSchemas.of(field))) {
            case Schema.Fixed fixed -> StateReader.fixed(fixed.kind(), BackfillValue.ofComponent(fixed, text));
            case Schema.Decimal _ -> new BigDecimal(text);
            default -> text;
        };
    }
}
