package io.kay.internal.row;

import java.lang.foreign.MemorySegment;

import io.kay.internal.guard.Invariants;

/**
 * Takes the place of {@code assert} in the portable core, as TeaVM would compile and run that. A page gets another class
 * for this one, which checks nothing. Ask {@link #areChecked} first, so that without {@code -ea} the JIT drops the condition.
 * A condition reads only the part of a value that a change has touched.
 */
final class StateInvariants {

    private static final boolean CHECKED = StateInvariants.class.desiredAssertionStatus();

    private StateInvariants() {}

    static boolean areChecked() {
        return CHECKED;
    }

    static void require(boolean holds, String invariant) {
        assert holds : Invariants.broken(invariant);
    }

    /** Whether the nodes above an element, or above the last one if the index is beyond it, count what is below them. */
    static boolean isSoundPath(Elements pages, int index) {
        int elements = pages.number(Pages.COUNT);
        int rest = Math.min(index, elements - 1);
        int parent = 0;
        int node = pages.number(Pages.ROOT);
        while (isChild(pages, node, parent) && pages.number(node + Pages.HEIGHT) > 0) {
            int children = pages.number(node + Pages.SIZE);
            if (children < 1 || children > Pages.FAN_OUT || pages.sum(node, children) != elements) {
                return false;
            }
            int child = 0;
            while (rest >= (elements = pages.number(Pages.below(node, child)))) {
                rest -= elements;
                child++;
            }
            parent = node;
            node = pages.number(Pages.child(node, child));
        }
        return isChild(pages, node, parent) && pages.number(node + Pages.SIZE) == elements && isSoundLeaf(pages, node);
    }

    private static boolean isChild(Elements pages, int node, int parent) {
        return node >= Pages.HEADER && node % Pages.UNIT == 0 && node < pages.number(Pages.TOP)
                && pages.number(node + Pages.PARENT) == parent
                && (parent == 0 || pages.number(node + Pages.HEIGHT) == pages.number(parent + Pages.HEIGHT) - 1);
    }

    static boolean isSoundLeaf(Elements pages, int leaf) {
        int cells = pages.number(leaf + Pages.SIZE);
        int at = pages.number(leaf + Pages.START);
        int end = pages.number(leaf + Pages.END);
        if (cells < 1 || at < Pages.BODY || end > Pages.LEAF) {
            return false;
        }
        if (pages.width > 0) {
            return end - at == cells * pages.cellBytes(leaf + at);
        }
        for (; cells > 0 && at >= Pages.BODY && at <= end - Pages.STUB; cells--) {
            at += pages.cellBytes(leaf + at);
        }
        return cells == 0 && at == end;
    }

    /** Whether the entries around an index of a flat {@link SlottedPage} begin where their slots say. */
    static boolean areSoundSlots(MemorySegment tail, long page, int bytes, int index) {
        int count = tail.get(RowAccess.INT, page + SlottedPage.COUNT);
        int end = SlottedPage.freeStart(tail, page);
        int i = Math.max(0, index - 1);
        int at = i == 0 ? SlottedPage.HEADER : tail.get(RowAccess.INT, page + SlottedPage.slot(bytes, i));
        for (; i < Math.min(count, index + 2); i++) {
            if (at < SlottedPage.HEADER || at >= end
                    || at != tail.get(RowAccess.INT, page + SlottedPage.slot(bytes, i))) {
                return false;
            }
            at += SlottedPage.entryBytes(tail, page + at);
        }
        return (i < count || at == end) && end <= SlottedPage.freeEnd(tail, page, bytes);
    }

    /** Whether a bounded list in a copy of a row is full, or has zeros in the word behind its last element. */
    static boolean endsWithZero(MemorySegment row, StateField field) {
        int size = (int) row.get(RowAccess.LONG, field.offset());
        long word = size == field.inRow() ? 0 : row.get(RowAccess.LONG, ListWords.offset(field, size));
        return (field.kind() == FieldKind.INT_LIST ? ListWords.intIn(word, size) : word) == 0;
    }
}
