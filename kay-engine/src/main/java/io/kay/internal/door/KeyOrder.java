package io.kay.internal.door;

import java.util.concurrent.locks.ReentrantLock;

import io.kay.internal.lifecycle.Backoff;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Scheduler;
import io.kay.internal.route.Stamp;

/** Puts the inputs by key of all producers into one order, and stamps those that may be forwarded. Any thread. */
public final class KeyOrder {

    private static final int KEYED_SPINS = 200;

    private final Registry registry;
    private final Scheduler workers;
    private final Stamper stamper;
    private final ReentrantLock keys = new ReentrantLock();

    KeyOrder(Registry registry, Scheduler workers, long run) {
        this.registry = registry;
        this.workers = workers;
        this.stamper = new Stamper(registry.homes(), run);
    }

    /** Until a domain knows the others, each input by key needs a stamp. */
    boolean needsStamps() {
        return !registry.isAlone() && !registry.homes().isShared();
    }

    /** Lets only the caller stamp and publish messages by key. Taken after the lock of an outbox. */
    void lock() {
        Backoff steps = new Backoff(KEYED_SPINS); // to sleep at once would hold up all who share this thread's outbox
        while (!keys.tryLock()) {
            if (!steps.await(false)) {
                keys.lock();
                return;
            }
        }
    }

    void unlock() {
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
