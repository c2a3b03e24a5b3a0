package io.kay.internal.query.filter;

import java.lang.foreign.MemorySegment;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.Elements;
import io.kay.internal.row.FieldAccess;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.Leaves;
import io.kay.internal.row.StateField;
import io.kay.query.FieldPath;

/**
 * Holds for a row if a comparison holds for any element of its list or map, or for the entry with a certain key. The
 * elements are batches themselves.
 */
final class ElementFilter extends Filter {

    private static final int STEP = 64;

    private final FieldPath field;
    private final StateField stored;
    /** Whether the compared key or value is nothing but a text without a bound. */
    private final boolean wholeText;
    private final Filter comparison;
    /** Finds the only entry that counts; null if all do. */
    private final @Nullable Filter hasKey;
    private final Batch elements = new Batch(STEP);
    private final int[] offsets = new int[STEP];

    ElementFilter(FieldPath field, Filter comparison, @Nullable Filter hasKey) {
        this.field = field;
        this.stored = field.stored();
        this.wholeText =
                field.part() == FieldPath.Part.KEYS ? stored.kind() == FieldKind.TEXT_MAP : stored.holdsTexts();
        this.comparison = comparison;
        this.hasKey = hasKey;
    }

    @Override
    public int select(Batch batch, int[] rows, int count) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            int row = rows[i];
            int size = FieldAccess.count(batch.tails, batch.chunk, row, stored);
            if (size > 0 && (stored.element().isEmpty() ? anyNumber(batch, row, size) : any(batch, row, size))) {
                rows[kept++] = row;
            }
        }
        return kept;
    }

    /** Returns null if the elements lie side by side. */
    private @Nullable Elements pages(Batch batch, int row) {
        return batch.tails.hasPages(batch.chunk, row, stored) ? batch.tails.elements(batch.chunk, row, stored)
                : null;
    }

    private boolean anyNumber(Batch batch, int row, int size) {
        Elements pages = pages(batch, row);
        int first = pages == null ? 0 : Leaves.likelyIndex(batch.tails, batch.chunk, row, stored);
        for (int i = 0; i < size; i++) {
            long element = pages == null ? batch.tails.element(batch.chunk, row, stored, i)
                    : pages.bits((first + i) % size);
            if (((RankFilter) comparison).matches(element)) {
                return true;
            }
        }
        return false;
    }

    private boolean any(Batch batch, int row, int size) {
        long at = 0;
        if (stored.hasTail()) {
            elements.chunk = FieldAccess.tail(batch.tails, batch.chunk, row, stored);
            at = FieldAccess.start(batch.tails, batch.chunk, row, stored);
        } else {
            elements.chunk = MemorySegment.ofArray(batch.tails.content(batch.chunk, row, stored));
        }
        Elements pages = pages(batch, row);
        int first = pages == null ? 0 : Leaves.likelyIndex(batch.tails, batch.chunk, row, stored);
        boolean slotted = stored.kind().isSlotted();
        at = slotted ? FieldAccess.firstEntry(at) : at;
        for (int left = size; left > 0; left -= STEP) {
            int count = Math.min(left, STEP);
            for (int i = 0; i < count; i++) {
                at = pages == null ? at : pages.locate((first + size - left + i) % size);
                offsets[i] = Math.toIntExact(hasKey == null ? part(at) : at);
                at += slotted ? FieldAccess.entryBytes(elements.chunk, at) : stored.elementBytes();
            }
            if (hasKey == null) {
                if (comparison.select(elements, offsets, count) > 0) {
                    return true;
                }
            } else if (findEntry(hasKey, count)) {
                return comparison.select(elements, offsets, 1) > 0;
            }
        }
        return false;
    }

    /** Looks among the entries that begin at the offsets. If one has the key, the first offset is that of its value. */
    private boolean findEntry(Filter wanted, int count) {
        for (int i = 0; i < count; i++) {
            int entry = offsets[i];
            offsets[0] = Math.toIntExact(part(entry, true, stored.kind() == FieldKind.TEXT_MAP));
            if (wanted.select(elements, offsets, 1) > 0) {
                offsets[0] = Math.toIntExact(part(entry));
                return true;
            }
        }
        return false;
    }

    private long part(long element) {
        return part(element, field.part() == FieldPath.Part.KEYS, wholeText);
    }

    /** Where the key or value of an element begins. A text without a bound needs the header of its entry. */
    private long part(long element, boolean key, boolean unboundedText) {
        if (stored.kind().isSlotted()) {
            return unboundedText ? element : FieldAccess.partStart(elements.chunk, element, key);
        }
        return key || stored.kind() == FieldKind.RECORD_LIST ? element : element + Long.BYTES;
    }
}
