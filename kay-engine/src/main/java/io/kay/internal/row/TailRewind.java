package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.List;

/** Takes a growing value back to what a {@link TailUndo} knows of it: in its tail, or in a copy for a reader. */
final class TailRewind {

    private TailRewind() {}

    /** A page in WebAssembly reports no writes. Behind this interface, the code for that stays out of its module. */
    interface Reporter {

        void report(Tails tails, MemorySegment chunk, long row, StateField field, TailUndo.Image undo);
    }

    /**
     * Restores a growing value to its earlier content.
     *
     * @param inCall whether that counts as a change by the current handler call
     */
    static void rewind(Tails tails, MemorySegment chunk, long row, StateField field, TailUndo.Image undo,
            boolean inCall) {
        int offset = field.offset();
        if (field.packsDecimals()) {
            byte[] content = new byte[undo.used()]; // a decimal is always saved whole
            undo.copySaved(MemorySegment.ofArray(content), 0, 0, content.length);
            long word = DecimalWords.ofContent(content);
            tails.replaceDecimal(chunk, row, offset, word, inCall ? tails.undo(chunk, row, offset) : null);
            if (DecimalWords.isPacked(word)) {
                return;
            }
        }
        tails.openEnd(offset, null);
        tails.changed();
        int used = tails.used(chunk, row, field);
        if (StateInvariants.areChecked()) {
            StateInvariants.require(undo.savedFrom() <= used, "what an undo has not saved is still in place");
        }
        int ref = tails.ref(chunk, row, offset);
        Reporter reporter = tails.rewindReporter;
        if (reporter != null) {
            reporter.report(tails, chunk, row, field, undo);
        }
        if (inCall) {
            undo.tell(tails.unreportedUndo(chunk, row, offset), ref, used);
        }
        for (StateBefore other : tails.kept().of(chunk, row)) {
            undo.tell(other.undo(offset, tails), ref, used);
        }
        if (undo.used() > tails.capacity(ref)) {
            ref = tails.grow(chunk, row, offset, ref, undo.savedFrom(), undo.used());
            tails.ref(chunk, row, offset, ref);
        }
        if (ref == 0) {
            return;
        }
        undo.touch(tails, ref);
        undo.copySaved(tails.chunk(ref), tails.offset(ref) + undo.savedFrom(), undo.savedFrom(), undo.savedBytes());
        undo.applyLog(tails.chunk(ref), tails.offset(ref), undo.used());
        tails.clearRest(ref, undo.used(), used);
        tails.setUsed(chunk, row, offset, field.elementBytes(), undo.used());
        if (undo.used() < tails.capacity(ref) / 4) {
            tails.shrinkLater(chunk, row, offset, ref);
        }
    }

    /** Reports the leaves that an undo changes, brings back or removes. */
    static void report(Tails tails, MemorySegment chunk, long row, StateField field, TailUndo.Image undo) {
        Elements now = tails.elements(chunk, row, field);
        EarlierElements earlier = undo.savedFrom() > 0 && now.isPaged() ? undo.before(now) : null;
        if (earlier == null || !earlier.isPaged()) {
            tails.report(chunk, row, field.offset(), Tails.WHOLE);
            return;
        }
        for (Elements pages : List.of(now, earlier)) {
            for (EarlierElements.Part part : earlier.parts(pages)) {
                if (part.written()) {
                    tails.report(chunk, row, field.offset(), part.node());
                }
            }
        }
    }

    /** All of a growing value before the current or last handler call. */
    static byte[] contentBefore(Tails tails, MemorySegment chunk, long row, StateField field) {
        TailUndo.Image undo = tails.lastUndo(chunk, row, field);
        return undo == null ? tails.content(chunk, row, field)
                : Elements.flat(field, rewound(tails, chunk, row, field, undo, Integer.MAX_VALUE));
    }

    static byte[] rewound(Tails tails, MemorySegment chunk, long row, StateField field, TailUndo.Image undo,
            int mostBytes) {
        byte[] first = new byte[Math.min(undo.used(), mostBytes)];
        int inPlace = Math.min(first.length, undo.savedFrom());
        if (inPlace > 0) {
            int ref = tails.ref(chunk, row, field.offset());
            MemorySegment.copy(tails.chunk(ref), RowAccess.BYTE, tails.offset(ref), first, 0, inPlace);
        }
        undo.copySaved(MemorySegment.ofArray(first), inPlace, inPlace, first.length - inPlace);
        undo.applyLog(MemorySegment.ofArray(first), 0, first.length);
        return first;
    }
}
