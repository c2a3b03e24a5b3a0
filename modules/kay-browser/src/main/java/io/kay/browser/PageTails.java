package io.kay.browser;

import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.Tails;

/** The growing values of one actor type, each in a segment of its own. A reference is its place in a list, from 1. */
final class PageTails extends Tails {

    private static final MemorySegment NONE = Memory.of(0);

    private final List<MemorySegment> segments = new ArrayList<>();
    private final ArrayDeque<Integer> free = new ArrayDeque<>();

    PageTails(StateLayout layout) {
        super(layout);
    }

    @Override
    protected MemorySegment chunk(int ref) {
        return segments.get(ref - 1);
    }

    @Override
    protected long offset(int ref) {
        return 0;
    }

    @Override
    protected void touch(int ref) {
        // Nobody takes snapshots of a page.
    }

    @Override
    protected int capacity(int ref) {
        return ref == 0 ? 0 : (int) chunk(ref).byteSize();
    }

    @Override
    protected int grow(MemorySegment chunk, long row, int offset, int ref, int used, int bytes) {
        if (ref != 0) {
            segments.set(ref - 1, Memory.larger(chunk(ref), used, roomFor(bytes)));
            return ref;
        }
        MemorySegment segment = Memory.of(roomFor(bytes));
        Integer unused = free.poll();
        if (unused != null) {
            segments.set(unused - 1, segment);
            return unused;
        }
        segments.add(segment);
        return segments.size();
    }

    /** A value that has grown will probably grow again. */
    private static int roomFor(int bytes) {
        return bytes + bytes / 2;
    }

    @Override
    protected void shrinkLater(MemorySegment chunk, long row, int offset, int ref) {
        // A value keeps its memory until its instance dies: pages are open for hours, not for months.
    }

    @Override
    protected void free(int ref) {
        segments.set(ref - 1, NONE);
        free.add(ref);
    }

    /** An instance dies: frees its growing values and abandons its companions. */
    void remove(MemorySegment chunk, long row) {
        for (StateField field : layout().growing()) {
            int ref = field.hasTail() ? tailOf(chunk, row, field.offset()) : 0;
            if (ref != 0) {
                free(ref);
            }
        }
        abandonExternals(chunk, row);
    }
}
