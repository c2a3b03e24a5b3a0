package io.kay.internal.memory;

import io.kay.internal.turn.run.BroadcastPass;

/** What {@code PlantedIndexFaultsTest} has the engine call instead of its own methods. */
public final class IndexFaults {

    private IndexFaults() {}

    /** A setter marks its row for all handlers alike, so this one looks who has called it. */
    public static void markUnlessInBroadcast(FieldIndexes indexes, int index, int row) {
        if (StackWalker.getInstance()
                .walk(frames -> frames
                        .noneMatch(frame -> frame.getClassName().equals(BroadcastPass.class.getName())))) {
            indexes.markWritten(index, row);
        }
    }

    public static void touchWithoutMark(InstanceStore store, int row) {
        store.touch(row);
    }
}
