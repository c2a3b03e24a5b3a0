package io.kay.internal.storage.migration;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import io.kay.SnapshotException;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.SlottedPage;
import io.kay.internal.row.StateField;
import io.kay.internal.row.Tails;
import io.kay.internal.row.TextBytes;
import io.kay.internal.row.ValueCodec;
import io.kay.internal.row.ValuePieces;
import io.kay.internal.row.form.ValueType;

/** Converts the elements of one list or map. One thread. */
final class ElementMigration {

    final StateField before;

    private final StateField now;
    private final FieldMigration components;
    private final int size;
    private final boolean unchanged;
    private final Findings findings;
    private final Schema oldKey;
    private final Schema newKey;
    private final Map<String, String> renamedKeys;
    /** Whether it is a set whose converted elements may be equal. */
    private final boolean deduplicates;
    /** Whether it is a map whose keys may have the offsets that their zones once had. */
    private final boolean rezones;
    /** Whether it is a map whose converted keys may have another order. */
    private final boolean sorts;

    /**
     * Compares the elements of a list or map as it was stored with those that are declared.
     *
     * @param isSettled tells by its name whether a stored field was a set, or a map under the present rules of zones
     */
    ElementMigration(StateField before, StateField now, Predicate<String> isSettled, Findings findings) {
        this.before = before;
        this.now = now;
        this.findings = findings;
        int known = findings.changes().size();
        List<StateField> parts = FieldSchemas.parts(now);
        components = new FieldMigration(now.name(), FieldSchemas.parts(before), parts, findings);
        size = StoredElements.size(now);
        boolean plain = FieldSchemas.holdsPlainValues(now);
        if (plain != FieldSchemas.holdsPlainValues(before) && components.steps().isEmpty()) {
            findings.problems()
                    .add(now.name() + (plain ? " held records and now holds plain values"
                            : " held plain values and now holds records without a @Formerly(\"this\") component"));
        }
        deduplicates = findings.backfills().sets().contains(now.name())
                && (findings.changes().size() > known || !isSettled.test(before.name()));
        oldKey = Conversions.stored(FieldSchemas.key(before));
        newKey = Conversions.stored(FieldSchemas.key(now));
        renamedKeys = oldKey.equals(newKey) ? Map.of()
                : findings.backfills().formerConstants(Backfills.path(now.name(), Backfills.KEY));
        rezones = StoredZones.hasZonedKeys(now) && !isSettled.test(before.name());
        sorts = rezones || !renamedKeys.isEmpty() || FieldSchemas.container(before) != FieldSchemas.container(now);
        unchanged = !rezones && oldKey.equals(newKey) && before.kind() == now.kind()
                && before.elementBytes() == now.elementBytes() && before.element().equals(now.element());
        report();
    }

    private void report() {
        String keys = now.name() + ": each key";
        if (oldKey instanceof Schema.Enumeration was && newKey instanceof Schema.Enumeration is) {
            findings.constants(keys, was.constants(), is.constants(), renamedKeys);
        } else if (!oldKey.equals(newKey)) {
            findings.changes().add(keys + " was " + JavaTypes.of(oldKey) + " and is now " + JavaTypes.of(newKey));
        } else if (deduplicates) {
            findings.changes().add(now.name() + " is a Set, and keeps the first of equal elements");
        } else if (rezones) {
            findings.changes().add(keys + " keeps its instant, and gets the offset of the present time-zone data");
        }
    }

    boolean drops() {
        return deduplicates || components.drops();
    }

    /** Whether a value may change although its layout has not. */
    boolean rearranges() {
        return deduplicates || rezones;
    }

    /** Counts what a stored value of any size loses. */
    void countDropped(MemorySegment stored) {
        for (ValuePieces pieces = new ValuePieces(before, stored); components.drops() && pieces.hasNext();) {
            for (SlottedPage.Entry entry : StoredElements.entries(before, pieces.next())) {
                Map<String, MemorySegment> texts = new HashMap<>();
                FieldBytes.ofElement(before, entry.value())
                        .contents()
                        .forEach((name, text) -> texts.put(name, MemorySegment.ofArray(text)));
                components.countDropped(entry.value(), texts);
            }
        }
        if (deduplicates && new ValuePieces(before, stored).count() > 1) {
            try (Arena arena = Arena.ofConfined()) {
                ValuePieces converted = new ValuePieces(now, unchanged ? stored : convertEach(stored, arena::allocate));
                findings.fields().duplicates(now.name(), duplicates(converted).cardinality());
            }
        }
    }

    /** Converts a flat value that fits the heap. */
    byte[] convert(byte[] content) {
        byte[] converted = convertPiece(content);
        return !deduplicates && !sorts ? converted
                : arrange(MemorySegment.ofArray(converted), bytes -> MemorySegment.ofArray(new byte[(int) bytes]))
                        .toArray(RowAccess.BYTE);
    }

    /**
     * Converts a large value in pieces.
     *
     * @param memory gives the memory of the result, once
     */
    MemorySegment convert(MemorySegment stored, LongFunction<MemorySegment> memory) {
        if (!deduplicates && !sorts) {
            return convertEach(stored, memory);
        }
        try (Arena arena = Arena.ofConfined()) {
            return arrange(unchanged ? stored : convertEach(stored, arena::allocate), memory);
        }
    }

    private MemorySegment convertEach(MemorySegment stored, LongFunction<MemorySegment> memory) {
        return new ValuePieces(before, stored).convert(now, this::convertPiece, bytes -> {
            if (bytes > Tails.MAX_BYTES) {
                throw new SnapshotException(now.name() + " would take " + bytes + " bytes once it is converted; at"
                        + " most " + Tails.MAX_BYTES
                        + " are possible. Have the instance shorten it before the upgrade");
            }
            return memory.apply(bytes);
        });
    }

    /** Makes a set distinct, or sorts a map. */
    private MemorySegment arrange(MemorySegment converted, LongFunction<MemorySegment> memory) {
        ValuePieces elements = new ValuePieces(now, converted);
        if (sorts && elements.count() > 1) {
            return elements.select(orderOfKeys(elements), memory);
        }
        BitSet duplicates = duplicates(elements);
        return duplicates.isEmpty() ? memory.apply(converted.byteSize()).copyFrom(converted)
                : elements.select(IntStream.range(0, elements.count()).filter(i -> !duplicates.get(i)).toArray(),
                        memory);
    }

    private BitSet duplicates(ValuePieces elements) {
        return duplicates(now, findings.backfills().type(Backfills.path(now.name(), Backfills.ELEMENT)), elements);
    }

    /** The indexes of the elements of a stored list that equal an earlier one. */
    static BitSet duplicates(StateField list, ValueType element, ValuePieces elements) {
        List<StateField> parts = FieldSchemas.parts(list);
        return Duplicates.among(elements.count(), element, index -> StoredTrees.of(parts,
                FieldBytes.ofElement(list, StoredElements.entries(list, elements.element(index)).getFirst().value())));
    }

    /** Only constants, bytes, shorts and zoned times change their order. Their keys are sorted on the heap. */
    private int[] orderOfKeys(ValuePieces entries) {
        Map<Object, Integer> sorted = new TreeMap<>();
        for (int index = 0; index < entries.count(); index++) {
            Object key = key(now, entry(entries, index));
            if (sorted.put(key, index) != null) {
                throw !rezones ? Conversions.sameKey(now.name(), key)
                        : new SnapshotException(now.name() + " has one time as two keys, with a former and a later"
                                + " offset of its zone. Merge them in a migration that takes the keys as Strings");
            }
        }
        return sorted.values().stream().mapToInt(Integer::intValue).toArray();
    }

    private SlottedPage.Entry entry(ValuePieces converted, int index) {
        return StoredElements.entries(now, converted.element(index)).getFirst();
    }

    private static Object key(StateField map, SlottedPage.Entry entry) {
        return (map.kind() == FieldKind.TEXT_MAP ? ValueCodec.TEXT : ValueCodec.LONG).decode(entry.key());
    }

    private byte[] convertPiece(byte[] content) {
        if (content.length == 0 || unchanged) {
            return content;
        }
        return StoredElements.content(now,
                StoredElements.entries(before, content).stream().map(this::convertEntry).toList());
    }

    private SlottedPage.Entry convertEntry(SlottedPage.Entry stored) {
        byte[] key = stored.key();
        if (rezones) {
            key = TextBytes.encode(StoredZones.presentText((String) key(before, stored)));
        } else if (!oldKey.equals(newKey)) {
            String text = (String) Scalars.convert("a key of " + now.name(), key(before, stored).toString(), oldKey,
                    newKey, renamedKeys);
            key = now.kind() == FieldKind.TEXT_MAP ? TextBytes.encode(text)
                    : ValueCodec.LONG.encode(Long.valueOf(text));
        }
        return new SlottedPage.Entry(key,
                components.convert(FieldBytes.ofElement(before, stored.value()), size).toElement(now));
    }
}
