package io.kay.internal.link.stream;

import java.util.Set;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/** A read-write lock over all streams of a domain: they run side by side, or all stand still at once. Any thread. */
public final class StreamLock {

    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private boolean closed;
    /** Blocks that a link is writing. Under the lock of this object. */
    private int writing;
    /** Volatile: changed under the lock of this object, read by the threads of links. */
    private volatile int holds;

    /** The domains whose frames stay with them. Volatile: set before a stop, read by the threads of links. */
    private volatile Set<Integer> refused = Set.of();

    /**
     * Enters, for one step of one stream. Call {@link #leave} afterwards.
     *
     * @return false if it is closed for good; the caller is then not inside
     */
    boolean enter() {
        lock.readLock().lock();
        if (closed) {
            lock.readLock().unlock();
            return false;
        }
        return true;
    }

    void leave() {
        lock.readLock().unlock();
    }

    /** Runs an action while nobody is inside. */
    <T> T still(Supplier<T> action) {
        lock.writeLock().lock();
        try {
            return action.get();
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** Closes it for good and returns when nobody is inside. */
    public void close() {
        still(() -> closed = true);
    }

    /** Streams send nothing and confirm nothing until each hold is released. They still receive. */
    public synchronized void hold() {
        holds++;
    }

    public synchronized void release() {
        holds--;
    }

    /** Leaves further frames of some domains with their senders, for the next owner of this one. */
    public void refuse(Set<Integer> senders) {
        var _ = still(() -> refused = Set.copyOf(senders));
    }

    /** Whether the domain leaves any frames to its next owner. */
    public boolean isRefusing() {
        return !refused.isEmpty();
    }

    boolean refuses(int sender) {
        return refused.contains(sender);
    }

    boolean isHeld() {
        return holds > 0;
    }

    /** A link begins to write a block. */
    synchronized void beginWriting() {
        writing++;
    }

    /** A link no longer touches a block. */
    synchronized void endWriting() {
        writing--;
        notifyAll();
    }

    /**
     * Waits until no link writes a block. An interrupt meanwhile is kept for the caller.
     *
     * @return false if one still does after these milliseconds
     */
    public synchronized boolean awaitWritten(long millis) {
        long start = System.nanoTime();
        boolean interrupted = false;
        long left = millis;
        while (writing > 0 && left > 0) {
            try {
                wait(left);
            } catch (InterruptedException e) {
                interrupted = true;
            }
            left = millis - (System.nanoTime() - start) / 1_000_000;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return writing == 0;
    }
}
