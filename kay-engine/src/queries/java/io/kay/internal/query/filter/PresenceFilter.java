package io.kay.internal.query.filter;

import java.lang.foreign.MemorySegment;

import io.kay.internal.row.RowAccess;

/** Holds for the rows or elements in which a value is present, or for those in which it is absent. */
final class PresenceFilter extends Filter {

    private final long flagAt;
    private final boolean present;

    PresenceFilter(long flagAt, boolean present) {
        this.flagAt = flagAt;
        this.present = present;
    }

    @Override
    Filter not() {
        return new PresenceFilter(flagAt, !present);
    }

    @Override
    public int select(Batch batch, int[] rows, int count) {
        MemorySegment chunk = batch.chunk;
        int flip = present ? 0 : 1;
        int kept = 0;
        for (int i = 0; i < count; i++) {
            rows[kept] = rows[i];
            kept += chunk.get(RowAccess.BYTE, rows[i] + flagAt) ^ flip;
        }
        return kept;
    }
}
