package io.kay.storage.migration;

import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.state.FieldKind;
import io.kay.state.RowAccess;
import io.kay.state.StateField;
import io.kay.state.ValuePieces;

/** Maps each field of the new layout to its old field, in a row or in a list element. One thread. */
public final class FieldMigration {

    private final Map<StateField, StateField> pairs = new LinkedHashMap<>();
    /** The new fields that do not start as zero: their bytes in the row, or the content of their tail. */
    private final Map<StateField, byte[]> initial = new LinkedHashMap<>();
    /** The old fields without a successor that hold values of the user, by their paths. */
    private final Map<String, StateField> dropped = new LinkedHashMap<>();
    private final FieldChanges fields;

    /**
     * Pairs the fields.
     *
     * @param holder the list or map whose elements have the fields; null for those of a row
     * @param fields receives the new fields, and later the dropped values
     * @param changes receives what has changed
     * @param problems receives what cannot be converted
     */
    FieldMigration(@Nullable String holder, List<StateField> old, List<StateField> now, Backfills backfills,
            FieldChanges fields, List<String> changes, List<String> problems) {
        this.fields = fields;
        String where = holder == null ? "" : holder + ": ";
        String prefix = holder == null ? "" : holder + "." + Backfills.ELEMENT + ".";
        Map<String, StateField> byName = new LinkedHashMap<>();
        old.forEach(field -> byName.put(field.name(), field));
        Set<String> kept = new HashSet<>();
        now.forEach(field -> kept.add(field.name()));
        for (StateField field : now) {
            StateField before = before(field, byName, kept);
            if (before == null) {
                try {
                    changes.add(where + field.name() + add(field, prefix + field.name(), backfills));
                } catch (SnapshotException e) {
                    problems.add(where + field.name() + " " + e.getMessage());
                }
                continue;
            }
            pairs.put(field, before);
            byName.remove(before.name());
            if (!before.name().equals(field.name())) {
                changes.add(where + before.name() + " is now called " + field.name());
            }
            if (!isConvertible(before, field)) {
                problems.add(where + field.name() + " was " + show(before) + " and is now " + show(field)
                        + ", which cannot be converted");
            } else if (!isSameKind(before, field)) {
                changes.add(where + field.name() + " was " + before.kind() + " and is now " + field.kind());
            } else if (before.inRow() != field.inRow()) {
                changes.add(where + field.name() + " now lies " + place(field));
            } else if (!before.constants().equals(field.constants())) {
                changes.add(where + field.name() + " was one of " + before.constants() + " and is now one of "
                        + field.constants());
            }
        }
        byName.forEach((name, field) -> {
            changes.add(where + name + " is dropped");
            if (holdsValues(field)) {
                dropped.put(FieldChanges.shown(prefix + name), field);
            }
        });
    }

    /** Notes a new field, and returns the rest of its line. */
    private String add(StateField field, String path, Backfills backfills) {
        if (field.isHidden()) {
            return " is new";
        }
        String text = backfills.at(path);
        if (holdsValues(field)) {
            fields.add(path, text != null);
        }
        if (text == null) {
            return " is new and starts as zero or empty";
        }
        initial.put(field, BackfillValue.ofField(field, text));
        return " is new and starts as " + text;
    }

    /** Companions are never stored, and the engine answers for its own fields. */
    private static boolean holdsValues(StateField field) {
        return !field.isHidden() && field.kind() != FieldKind.EXTERNAL;
    }

    private static @Nullable StateField before(StateField field, Map<String, StateField> old, Set<String> kept) {
        StateField same = old.get(field.name());
        if (same != null) {
            return same;
        }
        for (String former : field.formerly()) {
            if (old.containsKey(former) && !kept.contains(former)) {
                return old.get(former);
            }
        }
        return null;
    }

    private static String place(StateField field) {
        return field.inRow() == 0 ? "outside the row"
                : "in the row, up to " + field.inRow() + (field.isBoundedList() ? " elements" : " digits");
    }

    private static String show(StateField field) {
        return field.kind() == FieldKind.TEXT ? "a text of " + (field.size() - Integer.BYTES) / 2 + " chars"
                : field.kind().toString();
    }

    static boolean isConvertible(StateField from, StateField to) {
        if (from.kind() == FieldKind.TEXT && to.kind() == FieldKind.TEXT) {
            return from.size() <= to.size();
        }
        return isSameKind(from, to) || widens(from.kind(), to.kind());
    }

    /** A list or map stays the same kind of value when its record gains the first text without a bound, or loses the last. */
    static boolean isSameKind(StateField from, StateField to) {
        return from.kind() == to.kind() || ((from.holdsRecordsWithTexts() || to.holdsRecordsWithTexts())
                && !to.isBoundedList() && from.kind().withFixedElements() == to.kind().withFixedElements());
    }

    /** Whether another kind of number holds all values of one exactly. */
    public static boolean widens(FieldKind from, FieldKind to) {
        return switch (from) {
            case BYTE -> Set.of(FieldKind.SHORT, FieldKind.INT, FieldKind.LONG, FieldKind.FLOAT, FieldKind.DOUBLE)
                    .contains(to);
            case SHORT -> Set.of(FieldKind.INT, FieldKind.LONG, FieldKind.FLOAT, FieldKind.DOUBLE).contains(to);
            case INT -> Set.of(FieldKind.LONG, FieldKind.DOUBLE).contains(to);
            case FLOAT -> to == FieldKind.DOUBLE;
            default -> false;
        };
    }

    /** Maps new fields to the fields they come from. Added fields are left out. */
    Map<StateField, StateField> pairs() {
        return pairs;
    }

    /** The content with which the tail of a new field starts. */
    byte[] initialContent(StateField field) {
        return initial.getOrDefault(field, new byte[0]);
    }

    boolean drops() {
        return !dropped.isEmpty();
    }

    /**
     * Counts the values that a row or element loses.
     *
     * @param contents of its growing values, by their old names
     */
    void countDropped(byte[] bytes, int offset, Map<String, MemorySegment> contents) {
        dropped.forEach((path, field) -> {
            MemorySegment content = contents.get(field.name());
            fields.drop(path,
                    content == null ? isBlank(field, bytes, offset + field.offset()) : isBlank(field, content));
        });
    }

    /** The first constant of an enum means as much as any other. A text may have older chars behind its end. */
    private static boolean isBlank(StateField field, byte[] bytes, int at) {
        int size = field.kind() == FieldKind.TEXT ? Integer.BYTES : field.size();
        return field.kind() != FieldKind.ENUM && FieldChanges.isZero(MemorySegment.ofArray(bytes), at, at + size);
    }

    private static boolean isBlank(StateField field, MemorySegment content) {
        if (field.kind() == FieldKind.DECIMAL && content.byteSize() > 0) { // its text, after the byte for the encoding
            return new String(content.asSlice(1).toArray(RowAccess.BYTE), StandardCharsets.ISO_8859_1)
                    .matches("0[.0]*(E.*)?");
        }
        return !new ValuePieces(field, content).hasNext();
    }

    /** Converts the fields inside the row or element itself. Companions and bounded lists are left out. */
    void convert(byte[] from, int fromOffset, byte[] to, int toOffset) {
        MemorySegment source = MemorySegment.ofArray(from);
        MemorySegment target = MemorySegment.ofArray(to);
        pairs.forEach((field, before) -> {
            if (!field.kind().hasTail() && field.kind() != FieldKind.EXTERNAL) {
                convert(source, fromOffset + before.offset(), before, target, toOffset + field.offset(), field);
            }
        });
        initial.forEach((field, bytes) -> {
            if (!field.kind().hasTail()) {
                System.arraycopy(bytes, 0, to, toOffset + field.offset(), bytes.length);
            }
        });
    }

    private static void convert(MemorySegment source, long from, StateField before, MemorySegment target, long to,
            StateField field) {
        if (field.kind() == FieldKind.ENUM) {
            target.set(RowAccess.SHORT, to, constant(source.get(RowAccess.SHORT, from), before, field));
        } else if (field.kind() == before.kind()) {
            MemorySegment.copy(source, from, target, to, before.size());
        } else {
            widen(source, from, before.kind(), target, to, field.kind());
        }
    }

    private static short constant(short ordinal, StateField before, StateField field) {
        String name = before.constants().get(Short.toUnsignedInt(ordinal));
        int now = field.constants().indexOf(name);
        if (now < 0) {
            throw new SnapshotException(field.name() + " is " + name + ", which is no longer a constant. Restore"
                    + " it, or have instances change it before the upgrade");
        }
        return (short) now;
    }

    static void widen(MemorySegment source, long from, FieldKind kind, MemorySegment target, long to,
            FieldKind wanted) {
        long whole = switch (kind) {
            case BYTE -> source.get(RowAccess.BYTE, from);
            case SHORT -> source.get(RowAccess.SHORT, from);
            case INT -> source.get(RowAccess.INT, from);
            default -> 0;
        };
        double real = kind == FieldKind.FLOAT ? source.get(RowAccess.FLOAT, from) : whole;
        switch (wanted) {
            case SHORT -> target.set(RowAccess.SHORT, to, (short) whole);
            case INT -> target.set(RowAccess.INT, to, (int) whole);
            case LONG -> target.set(RowAccess.LONG, to, whole);
            case FLOAT -> target.set(RowAccess.FLOAT, to, (float) real);
            case DOUBLE -> target.set(RowAccess.DOUBLE, to, real);
            default -> throw new IllegalArgumentException(kind + " to " + wanted);
        }
    }
}
