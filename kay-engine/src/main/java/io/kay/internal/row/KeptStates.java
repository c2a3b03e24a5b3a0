package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The earlier states of the instances of one partition that may still have to be restored, as after a panic or while a
 * transaction is open. Each is told what is overwritten of its instance's growing values. One thread at a time.
 */
public final class KeptStates {

    private final TailCalls tails;
    private final Map<Long, List<StateBefore>> byInstance = new HashMap<>();
    /** Whether {@link #byInstance} has entries. Each write to a growing value asks, and so need not visit the map. */
    private boolean any;

    KeptStates(TailCalls tails) {
        this.tails = tails;
    }

    /**
     * Keeps the state that an instance had before the last handler call, which was on this row, until it is
     * {@linkplain #forget forgotten}. Nothing is copied: what the call saved is taken over.
     *
     * @param before the bytes of the row before that call
     */
    public StateBefore keepBefore(byte[] before, MemorySegment chunk, long row) {
        return keep(new StateBefore(tails.layout, id(chunk, row), before, tails.takeUndos(chunk, row),
                tails.companionsBefore(chunk, row)));
    }

    /** Keeps the current state of an instance. */
    public StateBefore keep(MemorySegment chunk, long row) {
        return keep(now(chunk, row, new HashMap<>()));
    }

    /** The current state of an instance as an image, valid for as long as its growing values do not change. */
    public StateBefore.Image image(MemorySegment chunk, long row) {
        return now(chunk, row, Map.of()).image();
    }

    private StateBefore now(MemorySegment chunk, long row, Map<Integer, TailUndo> undos) {
        return new StateBefore(tails.layout, id(chunk, row), tails.layout.copy(chunk, row), undos,
                tails.companions.all(chunk, row));
    }

    private StateBefore keep(StateBefore state) {
        tails.closeOpenEnds(); // the new state has not been told of the counts
        byInstance.computeIfAbsent(state.id(), _ -> new ArrayList<>()).add(state);
        any = true;
        state.companions().forEach(companion -> abandoned().retain(state.id(), companion));
        return state;
    }

    /** Drops a kept state. It can still be restored until abandoned companions are closed. */
    public void forget(StateBefore state) {
        byInstance.computeIfPresent(state.id(), (_, states) -> {
            if (states.remove(state)) {
                state.companions().forEach(companion -> abandoned().release(state.id(), companion));
            }
            return states.isEmpty() ? null : states;
        });
        any = !byInstance.isEmpty();
    }

    private static long id(MemorySegment chunk, long row) {
        return chunk.get(RowAccess.LONG, row + StateLayout.ID_OFFSET);
    }

    private AbandonedCompanions abandoned() {
        return tails.companions.externals().abandoned();
    }

    /** Whether an earlier state of the instance in a row is kept. */
    public boolean has(MemorySegment chunk, long row) {
        return any && !of(chunk, row).isEmpty();
    }

    boolean isEmpty() {
        return !any;
    }

    List<StateBefore> of(MemorySegment chunk, long row) {
        return byInstance.getOrDefault(id(chunk, row), List.of());
    }

    /** Tells each state of an instance {@link TailUndo#beforeShift}. */
    void beforeShift(MemorySegment chunk, long row, int offset, int ref, int used, int from) {
        for (StateBefore state : of(chunk, row)) {
            state.undo(offset, tails).beforeShift(ref, used, from);
        }
    }
}
