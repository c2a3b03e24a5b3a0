package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A list or map as an undo would restore it. Only the parts that are read are put together, on the heap. */
final class EarlierElements extends Elements {

    private static final int PART = 1024;
    /** A loop over all elements must not make a second copy of them. */
    private static final int KEPT_PARTS = 1024;
    /** Each entry of the log ends with its offset and its length. */
    static final int ENTRY_HEADER = 2 * Integer.BYTES;

    private final int savedFrom;
    private final byte[] saved;
    private final MemorySegment log;
    /** For each part, the ends of the entries of the log that overlap it, the latest first. */
    private final Map<Integer, List<Integer>> logged = new HashMap<>();
    private final Map<Integer, byte[]> parts = new HashMap<>();
    private int lastPart = -1;
    private MemorySegment last;

    /** A leaf that was written, or a whole subtree that was not. */
    record Part(int node, int elements, boolean written) {}

    /** Takes the components of an undo's image. */
    EarlierElements(Elements now, int used, int savedFrom, byte[] saved, byte[] entries, int logEnd) {
        super(now.memory, now.base, used, now.width);
        this.savedFrom = savedFrom;
        this.saved = saved;
        this.log = MemorySegment.ofArray(entries);
        this.last = log;
        for (int end = logEnd; end > 0; end -= ENTRY_HEADER + length(end)) {
            for (int part = where(end) / PART; part * PART < where(end) + length(end); part++) {
                logged.computeIfAbsent(part, _ -> new ArrayList<>()).add(end);
            }
        }
    }

    private int where(int end) {
        return log.get(RowAccess.INT, end - ENTRY_HEADER);
    }

    private int length(int end) {
        return log.get(RowAccess.INT, end - Integer.BYTES);
    }

    /** Whether any byte of a range was written between the two states, or belongs to only one of them. */
    boolean isWritten(int from, int to) {
        if (to > savedFrom) {
            return true;
        }
        for (int part = from / PART; part * PART < to; part++) {
            for (int end : logged.getOrDefault(part, List.of())) {
                if (where(end) < to && from < where(end) + length(end)) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    int number(int at) {
        if (at % PART > PART - Integer.BYTES) {
            return MemorySegment.ofArray(read(at, Integer.BYTES)).get(RowAccess.INT, 0);
        }
        if (at / PART != lastPart) {
            lastPart = at / PART;
            last = MemorySegment.ofArray(part(lastPart));
        }
        return last.get(RowAccess.INT, at % PART);
    }

    @Override
    void copy(int at, MemorySegment target, int to, int length) {
        for (int done = 0; done < length;) {
            int within = (at + done) % PART;
            int some = Math.min(length - done, PART - within);
            MemorySegment.copy(part((at + done) / PART), within, target, RowAccess.BYTE, to + done, some);
            done += some;
        }
    }

    private byte[] part(int number) {
        if (parts.size() > KEPT_PARTS) {
            parts.clear();
        }
        return parts.computeIfAbsent(number, this::restore);
    }

    private byte[] restore(int part) {
        int start = part * PART;
        byte[] restored = new byte[Math.min(PART, bytes - start)];
        int inPlace = Math.max(0, Math.min(restored.length, savedFrom - start));
        if (inPlace > 0) {
            super.copy(start, MemorySegment.ofArray(restored), 0, inPlace);
        }
        if (inPlace < restored.length) {
            System.arraycopy(saved, saved.length - bytes + start + inPlace, restored, inPlace,
                    restored.length - inPlace);
        }
        for (int end : logged.getOrDefault(part, List.of())) {
            int from = Math.max(start, where(end));
            int to = Math.min(start + restored.length, where(end) + length(end));
            MemorySegment.copy(log, RowAccess.BYTE, end - ENTRY_HEADER - length(end) + from - where(end), restored,
                    from - start, to - from);
        }
        return restored;
    }

    /** All of the earlier or the later pages, in order. */
    List<Part> parts(Elements pages) {
        List<Part> found = new ArrayList<>();
        addParts(pages, pages.number(Pages.ROOT), pages.number(pages.number(Pages.ROOT) + Pages.HEIGHT), pages.count(),
                found);
        return found;
    }

    private void addParts(Elements pages, int node, int height, int elements,
            List<Part> found) {
        boolean written = isWritten(node, node + (height == 0 ? Pages.LEAF : Pages.BRANCH));
        if (height == 0 || !written) {
            found.add(new Part(node, elements, written));
            return;
        }
        for (int i = 0, children = pages.number(node + Pages.SIZE); i < children; i++) {
            addParts(pages, pages.number(Pages.child(node, i)), height - 1, pages.number(Pages.below(node, i)),
                    found);
        }
    }
}
