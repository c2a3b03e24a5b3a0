package io.kay.internal.storage.mode;

import java.time.Duration;

import io.kay.internal.door.BulkSend;
import io.kay.internal.door.Durability;
import io.kay.internal.door.Entry;
import io.kay.internal.door.Receipt;

/**
 * Keeps nothing between snapshots, if there are any.
 *
 * <ul>
 * <li><b>A send returns</b> at once. Its message is in memory, and a crash loses it.
 * <li><b>An answer leaves</b> at once. A crash may undo what it has reported.
 * <li><b>A frame</b> leaves at once, and is confirmed when its messages are in the inboxes.
 * </ul>
 */
public final class Volatile implements Durability {

    private final String crashCost;

    private Volatile(String crashCost) {
        this.crashCost = crashCost;
    }

    /** For a system without a directory. */
    public static Volatile inMemory() {
        return new Volatile("a crash or a stop loses all state, as nothing is stored. Set kay.snapshot.directory and"
                + " kay.commits.enabled=true to keep it");
    }

    /** For a system that takes snapshots at an interval; zero if only on request and at the stop. */
    public static Volatile withSnapshots(Duration interval) {
        return new Volatile("a crash loses all that happened since the last snapshot, and "
                + (interval.isZero() ? "none is taken periodically" : "one is taken every " + Intervals.shown(interval))
                + ". Set kay.commits.enabled=true to keep all that is acknowledged");
    }

    @Override
    public String crashCost() {
        return crashCost;
    }

    @Override
    public boolean allowsPlainSend() {
        return true;
    }

    @Override
    public Receipt receipt(Entry entry) {
        return Receipt.NONE;
    }

    @Override
    public void await(Receipt receipt) {
        throw new IllegalArgumentException("Nothing will confirm " + receipt);
    }

    @Override
    public void sendAll(BulkSend messages) {
        messages.inBlocks();
    }

    @Override
    public long commitForAnswer(long cause) {
        return UNGATED;
    }
}
