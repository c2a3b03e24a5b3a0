package io.kay.internal.storage.migration;

import java.lang.foreign.MemorySegment;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateReader;
import io.kay.internal.row.Tails;
import io.kay.internal.row.TextBytes;
import io.kay.internal.row.ValueCodec;
import io.kay.internal.row.form.Form;

/** Converts the present values of one stored field into those of its successor. One thread. */
final class FieldStep {

    final StateField before;
    final StateField now;

    private final String subject;
    private final String path;
    private final Findings findings;
    private final Schema from;
    private final Schema to;
    private final Map<String, String> renamed;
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
        this.path = path;
        this.findings = findings;
        renamed = now.kind() == FieldKind.ENUM && !before.constants().equals(now.constants())
                ? findings.backfills().formerConstants(path)
                : Map.of();
        from = FieldSchemas.of(before);
        to = FieldSchemas.of(now);
        converter = findings.backfills().newConverter(path, from, to);
        possible = Conversions.mayBecome(from, to, converter) && hasRoom();
        Supplier<String> change = () -> name + " was " + JavaTypes.of(before) + packing(before) + " and is now "
                + findings.backfills().showType(now, path) + packing(now);
        if (!possible) {
            findings.problems().add(change.get() + Conversions.refusal(from, to));
        } else if (now.isPacked()) {
            packed = Objects.equals(before.form(), now.form()) ? null : new SchemaMigration(from, to, path, findings);
        } else if (before.inRow() != now.inRow() && (before.kind() == now.kind() || FieldSchemas.isCollection(now))) {
            findings.changes()
                    .add(name + " now lies " + (now.inRow() == 0 ? "outside the row"
                            : "in the row, up to " + now.inRow() + (now.isBoundedList() ? " elements" : " digits")));
        } else if (!FieldSchemas.isCollection(now) && !JavaTypes.of(before).equals(JavaTypes.of(now))) {
            findings.changes().add(change.get());
        } else {
            findings.constants(name, before.constants(), now.constants(), renamed);
        }
    }

    /** A schema does not tell the view of a {@code List} from an array or an {@code ArrayList}, which are packed. */
    private String packing(StateField field) {
        return field.isPacked() && before.isPacked() != now.isPacked() ? " as one value, such as an array or ArrayList"
                : "";
    }

    /** What layouts add to the rules for types: the new field must store its values in a like way. */
    private boolean hasRoom() {
        return FieldSchemas.isCollection(before) == FieldSchemas.isCollection(now)
                && before.isPacked() == now.isPacked()
                && Conversions.mayBecome(FieldSchemas.key(before), FieldSchemas.key(now), null);
    }

    boolean isPossible() {
        return possible;
    }

    /** Whether a value cannot be converted in pieces. */
    boolean needsWhole() {
        return packed != null || converter != null || (before.kind() != now.kind() && !FieldSchemas.isCollection(now));
    }

    /** Whether a field that was never set may be refused, or get bytes other than zeros. */
    boolean changesBlank() {
        return now.isPacked() ? before.offset() == SingleElement.NO_OFFSET
                : !before.constants().equals(now.constants());
    }

    /** Whether a stored text or constant may get another name. */
    boolean renames() {
        return before.kind() == FieldKind.ENUM ? before.constants().stream().anyMatch(renamed::containsKey)
                : !renamed.isEmpty();
    }

    boolean drops() {
        return packed != null && packed.drops();
    }

    /** Counts what a packed value loses. Its conversion cannot do that, as it may run several times. */
    void countDropped(MemorySegment stored) {
        SchemaMigration parts = packed;
        if (parts != null && stored.byteSize() > 0) {
            var _ = findings.about(path, () -> parts.convert(stored, Tails.MAX_BYTES, findings.fields()));
        }
    }

    /** Converts a value, as {@link FieldBytes#get} gives it. */
    byte[] convert(byte[] stored) {
        return findings.about(path, () -> accepted(converted(stored)));
    }

    private byte[] accepted(byte[] value) {
        if (converter != null) {
            ValueTrees.requireAccepted(subject, converter, switch (now.kind()) {
                case BYTES -> value.clone();
                case STRING -> ValueCodec.TEXT.decode(value);
                case DECIMAL -> RowAccess.decimal(ValueCodec.TEXT.decode(value));
                case ENUM -> Scalars.read(now, value);
                default -> StateReader.fixed(now.kind(), value);
            });
        }
        return value;
    }

    private byte[] converted(byte[] stored) {
        MemorySegment source = MemorySegment.ofArray(stored);
        if (packed != null && stored.length > 0) {
            return packed.convert(source, Tails.MAX_BYTES, new FieldChanges()).bytes().toArray(RowAccess.BYTE);
        } else if (FieldSchemas.isCollection(now) || (now.kind() == before.kind() && before.size() <= now.size()
                && before.constants().equals(now.constants()))) {
            return stored;
        } else if (Conversions.widens(before.kind(), now.kind())) {
            byte[] value = new byte[now.size()];
            Conversions.widen(source, 0, before.kind(), MemorySegment.ofArray(value), 0, now.kind());
            return value;
        }
        String text = (String) Scalars.convert(subject, Scalars.read(before, stored), Conversions.stored(from),
                Conversions.stored(to), renamed);
        if (now.kind() == FieldKind.TEXT && text.length() > JavaTypes.maxLength(now)) {
            throw new SnapshotException(subject + " has " + text.length() + " chars, but @MaxLength declares "
                    + JavaTypes.maxLength(now) + ". Raise or remove it");
        }
        // A decimal that was never set has no bytes.
        return now.kind().hasTail() ? TextBytes.encode(now.kind() == FieldKind.DECIMAL && text.equals("0") ? "" : text)
                : BackfillValue.ofField(now, text);
    }
}
