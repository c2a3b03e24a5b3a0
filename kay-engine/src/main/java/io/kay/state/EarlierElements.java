package io.kay.state;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A list or map as an undo would restore it. Only the parts that are read are put together, on the heap. */
final class EarlierElements extends Elements {

    private static final int PART = 1024;

    private final TailUndo.Image undo;
    private final MemorySegment log;
    /** For each part, the ends of the entries of the log that overlap it, the latest first. */
    private final Map<Integer, List<Integer>> logged = new HashMap<>();
    private final Map<Integer, byte[]> parts = new HashMap<>();
    private int lastPart = -1;
    private MemorySegment last;

    EarlierElements(Elements now, TailUndo.Image undo) {
        super(now.memory, now.base, undo.used(), now.width);
        this.undo = undo;
        this.log = MemorySegment.ofArray(undo.log());
        this.last = log;
        for (int end = undo.logEnd(); end > 0; end -= TailUndo.ENTRY_HEADER + length(end)) {
            for (int part = where(end) / PART; part * PART < where(end) + length(end); part++) {
                logged.computeIfAbsent(part, _ -> new ArrayList<>()).add(end);
            }
        }
    }

    private int where(int end) {
        return log.get(RowAccess.INT, end - TailUndo.ENTRY_HEADER);
    }

    private int length(int end) {
        return log.get(RowAccess.INT, end - Integer.BYTES);
    }

    /** Whether any byte of a range was written between the two states, or belongs to only one of them. */
    boolean isWritten(int from, int to) {
        if (to > undo.savedFrom()) {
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
            last = MemorySegment.ofArray(parts.computeIfAbsent(lastPart, this::restore));
        }
        return last.get(RowAccess.INT, at % PART);
    }

    @Override
    void copy(int at, byte[] target, int to, int length) {
        for (int done = 0; done < length;) {
            int within = (at + done) % PART;
            int some = Math.min(length - done, PART - within);
            System.arraycopy(parts.computeIfAbsent((at + done) / PART, this::restore), within, target, to + done, some);
            done += some;
        }
    }

    private byte[] restore(int part) {
        int start = part * PART;
        byte[] restored = new byte[Math.min(PART, bytes - start)];
        int inPlace = Math.max(0, Math.min(restored.length, undo.savedFrom() - start));
        if (inPlace > 0) {
            super.copy(start, restored, 0, inPlace);
        }
        undo.copySaved(MemorySegment.ofArray(restored), inPlace, start + inPlace, restored.length - inPlace);
        for (int end : logged.getOrDefault(part, List.of())) {
            int from = Math.max(start, where(end));
            int to = Math.min(start + restored.length, where(end) + length(end));
            System.arraycopy(undo.log(), end - TailUndo.ENTRY_HEADER - length(end) + from - where(end), restored,
                    from - start, to - from);
        }
        return restored;
    }
}
