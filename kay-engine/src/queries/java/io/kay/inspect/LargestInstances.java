package io.kay.inspect;

import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.PriorityQueue;

import io.kay.internal.query.result.RowSink;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.InstanceBytes;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateReader;
import io.kay.internal.row.Tails;
import io.kay.internal.sample.Ranking;

/** Keeps the instances that have the most bytes in their row and in some of their growing fields. */
final class LargestInstances extends RowSink {

    private final int rowBytes;
    private final List<StateField> fields;
    private final int limit;
    /** The one to drop next comes first. */
    private final PriorityQueue<Ranking.Entry> kept = new PriorityQueue<>(Ranking.HIGHEST_FIRST.reversed());
    private long total;

    LargestInstances(int rowBytes, List<StateField> fields, int limit) {
        this.rowBytes = rowBytes;
        this.fields = fields;
        this.limit = limit;
    }

    /** Whether a field makes instances differ in size. A decimal nearly always fits into the row. */
    static boolean grows(StateField field) {
        return field.hasTail() && field.kind() != FieldKind.DECIMAL;
    }

    @Override
    protected void accept(MemorySegment chunk, long row, Tails tails) {
        long bytes = rowBytes;
        long most = 0;
        String largest = null;
        for (StateField field : fields) {
            long size = InstanceBytes.value(chunk, row, field, tails).byteSize();
            bytes += size;
            if (size > most) {
                most = size;
                largest = field.name();
            }
        }
        total += bytes;
        if (kept.size() < limit || bytes > kept.element().value()) {
            kept.add(new Ranking.Entry(StateReader.id(chunk, row), bytes, 0, 0, largest));
            if (kept.size() > limit) {
                kept.remove();
            }
        }
    }

    Ranking ranking() {
        return Ranking.of(total, 0, limit, kept.stream());
    }
}
