package io.kay.internal.query.result;

import io.kay.index.Explanation;

/**
 * What one domain has found, or several.
 *
 * @param total the number of matches
 * @param found the rows or groups
 * @param next for a walk, the {@code SlotCursor} where it goes on
 */
public record Partial(long total, Sink found, long next) {

    public Explanation explanation() {
        return new Explanation(!found.scanned, found.rowsRead, total);
    }
}
