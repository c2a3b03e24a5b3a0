package io.kay.door;

import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;

import org.jspecify.annotations.Nullable;

import io.kay.journal.Journal;
import io.kay.lifecycle.Backoff;
import io.kay.message.Block;
import io.kay.message.Moment;
import io.kay.route.EncodedMessage;
import io.kay.route.Registry;
import io.kay.route.Scheduler;
import io.kay.route.Stamp;

/** The journal of a system as its producers see it, and the order of messages by key in it. Any thread. */
public final class IngressLog {

    private static final int KEYED_SPINS = 200;

    private final Registry registry;
    private final Scheduler workers;
    private final Stamper stamper;
    private final ReentrantLock keys = new ReentrantLock();
    /** Set before the system is built, hence before any message from outside. */
    private @Nullable Journal journal;
    private @Nullable JournalClock clock;
    /** Cleared under the lock of the first outbox, which producers take before they rely on it. */
    private boolean on;

    IngressLog(Registry registry, Scheduler workers, long run) {
        this.registry = registry;
        this.workers = workers;
        this.stamper = new Stamper(registry.homes(), run);
    }

    void begin(@Nullable Journal begun, JournalClock itsClock) {
        journal = begun;
        on = begun != null;
        clock = itsClock;
    }

    /** Journals nothing more. Tickets can still be awaited. */
    void end() {
        on = false;
    }

    JournalClock clock() {
        return Objects.requireNonNull(clock);
    }

    /** Whether there is a journal. */
    public boolean isOn() {
        return on;
    }

    /** What handlers send is not journaled: it follows from the messages that they handle. */
    public boolean isOnForCaller() {
        return isOn() && !workers.isRepeated();
    }

    /** As {@link Journal#append}, at the moment of the caller's open {@link Entry}. */
    public long append(Block block, int start, int end) {
        return append(block, start, end, clock().last());
    }

    /** As {@link Journal#append}, for a producer with an outbox of its own. */
    public long append(Block block, int start, int end, Moment arrival) {
        return Objects.requireNonNull(journal).append(block.bytes(), start, end - start, arrival);
    }

    /** As {@link Journal#await}. */
    public void await(long ticket) {
        Objects.requireNonNull(journal).await(ticket);
    }

    /** As {@link Journal#isKept}. Without a journal, nothing becomes more durable. */
    public boolean isKept(Runnable then) {
        return journal == null || journal.isKept(then);
    }

    /** Whether inputs by key need {@link #lockKeys}. Until a domain knows the others, they need stamps in any case. */
    boolean ordersKeys() {
        return isOn() || (!registry.isAlone() && !registry.homes().isShared());
    }

    /**
     * Lets only the caller journal and publish messages by key. So in a replay the same one of several instances gets a
     * key, and a message finds whom it found before. Taken after the lock of an outbox.
     */
    public void lockKeys() {
        Backoff steps = new Backoff(KEYED_SPINS); // to sleep at once would hold up all who share this thread's outbox
        while (!keys.tryLock()) {
            if (!steps.await(false)) {
                keys.lock();
                return;
            }
        }
    }

    boolean holdsKeys() {
        return keys.isHeldByCurrentThread();
    }

    public void unlockKeys() {
        keys.unlock();
    }

    /** Gives the stamps of this domain. */
    public Stamper stamper() {
        return stamper;
    }

    /** A message by key with a stamp, if this domain may forward it. */
    EncodedMessage stamped(EncodedMessage message) {
        Stamp stamp = registry.isAlone() || workers.isRepeated() ? null
                : stamper.stamp(message.keyHash(), message.size(), Stamp.UNROUTED);
        return stamp == null ? message : message.with(stamp);
    }
}
