package io.kay.internal.storage.start;

import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.dispatch.SingleCalls;
import io.kay.internal.storage.parking.SetAside;
import io.kay.internal.turn.run.Partition;

/** Shows which handler a partition runs: to other threads, and through a {@link StartNote} to the next process. */
public final class WatchedCalls extends SingleCalls {

    private final Partition partition;
    private final List<String> names;
    /** Odd while a call runs. The owner releases it after it has written the next two, and {@link #call} acquires it. */
    private final AtomicLong call = new AtomicLong();
    private int running;
    private long instance;
    /** Set before the workers start; from then on owner only. */
    private @Nullable MemorySegment slot;

    public WatchedCalls(Partition partition, Dispatcher handlers) {
        super(partition.type().definition(), handlers);
        this.partition = partition;
        this.names = SetAside.names(type);
    }

    @Override
    protected void beforeCall(int handler) {
        running = handler;
        instance = id();
        call.setRelease(call.getPlain() + 1);
        if (slot != null) {
            StartNote.enter(slot, handler, instance);
        }
    }

    @Override
    protected void afterCall() {
        call.setRelease((call.getPlain() + 1) & ~1L);
        if (slot != null) {
            StartNote.leave(slot);
        }
    }

    /** The engine ends a call that has begun {@code System.exit}, and goes on without it. */
    @Override
    public void flush() {
        super.flush();
        afterCall();
    }

    Partition partition() {
        return partition;
    }

    /** The names of the handlers, by their numbers. */
    List<String> names() {
        return names;
    }

    /** The number of the call that runs, 0 if none does. Any thread. */
    long call() {
        long number = call.getAcquire();
        return number % 2 == 1 ? number : 0;
    }

    /** The entry that sets the running call aside; null for a handler of the engine. Valid if {@link #call} stays. */
    @Nullable
    String entry() {
        return entry(names.get(running), instance);
    }

    static @Nullable String entry(String name, long instance) {
        return name.isEmpty() ? null : name + "@" + new Id<>(instance);
    }

    void recordIn(MemorySegment ofNote) {
        slot = ofNote;
    }

    /**
     * Stops recording, between two turns. Any thread.
     *
     * @param retire whether the partition is to call its handlers directly again
     */
    public void stopRecording(boolean retire) {
        partition.mailbox().execute(() -> {
            slot = null;
            if (retire && equals(partition.turn().dispatcher())) { // else a replay still stands before this
                partition.turn().dispatchBy(handlers);
            }
        }, _ -> {
            // The system has stopped.
        });
    }
}
