package io.kay.storage.migration;

import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.form.Form;
import io.kay.message.schema.Schema;
import io.kay.state.FieldKind;
import io.kay.state.RowAccess;
import io.kay.state.StateField;
import io.kay.state.StateReader;
import io.kay.state.Tails;
import io.kay.state.TextBytes;
import io.kay.state.ValueCodec;

/** Converts the present values of one stored field into those of its successor. One thread. */
final class FieldStep {

    final StateField before;
    final StateField now;

    private final String subject;
    private final FieldChanges fields;
    private final @Nullable Form converter;
    private final boolean possible;
    private @Nullable SchemaMigration packed;

    /**
     * Compares two fields, but not the elements of lists and maps.
     *
     * @param name what reports call the field
     * @param path its path for {@link Backfills}
     */
    FieldStep(String name, String path, StateField before, StateField now, Findings findings) {
        this.before = before;
        this.now = now;
        this.subject = FieldChanges.subject(path);
        this.fields = findings.fields();
        Schema from = FieldSchemas.of(before);
        Schema to = FieldSchemas.of(now);
        converter = findings.backfills().newConverter(path, from, to);
        possible = Conversions.mayBecome(from, to, converter) && hasRoom();
        String change = name + " was " + show(before) + " and is now " + show(now);
        if (!possible) {
            findings.problems().add(change + Conversions.refusal(from, to));
        } else if (now.isPacked()) {
            packed = Objects.equals(before.form(), now.form()) ? null : new SchemaMigration(from, to, path, findings);
        } else if (before.inRow() != now.inRow()) {
            findings.changes()
                    .add(name + " now lies " + (now.inRow() == 0 ? "outside the row"
                            : "in the row, up to " + now.inRow() + (now.isBoundedList() ? " elements" : " digits")));
        } else if (!FieldSchemas.isCollection(now) && !show(before).equals(show(now))) {
            findings.changes().add(change);
        } else {
            findings.constants(name, before.constants(), now.constants());
        }
    }

    /** A schema does not tell the view of a {@code List} from an array or an {@code ArrayList}, which are packed. */
    private String show(StateField field) {
        return JavaTypes.of(field) + (field.isPacked() && before.isPacked() != now.isPacked()
                ? " as one value, such as an array or ArrayList"
                : "");
    }

    /** What layouts add to the rules for types: the new field must store its values in a like way. */
    private boolean hasRoom() {
        if (FieldSchemas.isCollection(before) || FieldSchemas.isCollection(now)) {
            return FieldSchemas.container(before) == FieldSchemas.container(now)
                    && !(before.kind().isSlotted() && now.isBoundedList())
                    && Conversions.mayBecome(FieldSchemas.textKey(before), FieldSchemas.textKey(now), null);
        } else if (now.kind() == FieldKind.TEXT) {
            return before.kind() == FieldKind.TEXT && before.size() <= now.size();
        }
        // A converted class cannot have a @MaxLength, so the text that it takes over loses its own.
        return before.kind() == FieldKind.TEXT ? converter != null : before.isPacked() == now.isPacked();
    }

    boolean isPossible() {
        return possible;
    }

    /** Whether a value cannot be converted in pieces. */
    boolean needsWhole() {
        return packed != null || converter != null;
    }

    boolean drops() {
        return packed != null && packed.drops();
    }

    /** Counts what a packed value loses. Its conversion cannot do that, as it may run several times. */
    void countDropped(MemorySegment stored) {
        if (packed != null && stored.byteSize() > 0) {
            var _ = packed.convert(subject, stored, Tails.MAX_BYTES, fields);
        }
    }

    /** Converts a value, as {@link FieldBytes#get} gives it. */
    byte[] convert(byte[] stored) {
        byte[] value = converted(stored);
        if (converter != null) {
            ValueTrees.requireAccepted(subject, converter, switch (now.kind()) {
                case BYTES -> value.clone();
                case STRING -> ValueCodec.TEXT.decode(value);
                case DECIMAL -> RowAccess.decimal(ValueCodec.TEXT.decode(value));
                case ENUM -> constant(now, value);
                default -> StateReader.fixed(now.kind(), value);
            });
        }
        return value;
    }

    private byte[] converted(byte[] stored) {
        MemorySegment source = MemorySegment.ofArray(stored);
        if (packed != null && stored.length > 0) {
            return packed.convert(subject, source, Tails.MAX_BYTES, new FieldChanges()).bytes().toArray(RowAccess.BYTE);
        } else if (before.kind() == FieldKind.TEXT && now.kind() == FieldKind.STRING) {
            return TextBytes.encode(RowAccess.getText(source, 0));
        } else if (now.kind() != FieldKind.ENUM && (now.kind() == before.kind() || now.kind().hasTail())) {
            return stored;
        }
        byte[] value = new byte[now.size()];
        MemorySegment target = MemorySegment.ofArray(value);
        if (now.kind() == FieldKind.ENUM) {
            target.set(RowAccess.SHORT, 0, ordinal(subject, constant(before, stored), now.constants()));
        } else {
            Conversions.widen(source, 0, before.kind(), target, 0, now.kind());
        }
        return value;
    }

    private static String constant(StateField field, byte[] value) {
        return field.constants().get(Short.toUnsignedInt(MemorySegment.ofArray(value).get(RowAccess.SHORT, 0)));
    }

    static short ordinal(String subject, String constant, List<String> constants) {
        int ordinal = constants.indexOf(constant);
        if (ordinal < 0) {
            throw new SnapshotException(subject + " is " + constant + ", which is no longer a constant. Restore"
                    + " it, or have instances change it before the upgrade");
        }
        return (short) ordinal;
    }
}
