package io.kay.internal.lifecycle;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import io.kay.ActorSystemStoppedException;
import io.kay.internal.commit.Commits;
import io.kay.internal.tick.Tickers;

/** The phase that one system is in. Any thread. */
public final class LifeCycle {

    /** The phases of a system, in the order in which it passes through them. */
    public enum Phase {
        /** Built; the workers are not started. */
        NEW,
        /** The workers run, and handle what the journal contains. External messages wait. */
        STARTING,
        /** The workers handle all messages. */
        RUNNING,
        /** Drains the inboxes and accepts nothing new. */
        STOPPING,
        /** The workers have ended and the memory is free. */
        STOPPED
    }

    private static final long PAUSE_NANOS = 20_000;

    private final String system;
    private final Commits commits;
    private final Tickers tickers = new Tickers();
    private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.NEW);
    /**
     * How many threads create something now. A thread is counted before it reads the phase, and the phase ends before
     * {@link #awaitMakers} reads the count: so one of the two sees the other.
     */
    private final AtomicInteger makers = new AtomicInteger();
    private volatile Instant started = Instant.EPOCH; // written once by run, read by inspection

    /**
     * A system that has not started.
     *
     * @param system its name, for error messages
     */
    public LifeCycle(String system, Commits commits) {
        this.system = system;
        this.commits = commits;
    }

    /** How far the state of the system is durable. */
    public Commits commits() {
        return commits;
    }

    /** What waits for the start, and what the stop waits for. */
    public Tickers tickers() {
        return tickers;
    }

    /** The name of the system. */
    public String system() {
        return system;
    }

    /** The current phase. */
    public Phase phase() {
        return phase.get();
    }

    /** Whether external messages are accepted. */
    public boolean accepting() {
        return phase.get().compareTo(Phase.STOPPING) < 0;
    }

    /** Whether the system has stopped, so that no worker runs. */
    public boolean isStopped() {
        return phase.get() == Phase.STOPPED;
    }

    /**
     * Requires a phase before the given one.
     *
     * @throws ActorSystemStoppedException if the system has reached the given phase
     */
    @SuppressWarnings("EnumOrdinal") // compareTo also compares the classes, and this runs for each message
    public void requireBefore(Phase end) {
        if (phase.get().ordinal() >= end.ordinal()) {
            throw stopped();
        }
    }

    /** Enters the phase STARTING. Returns false if the system has been stopped. */
    public boolean start() {
        return phase.compareAndSet(Phase.NEW, Phase.STARTING);
    }

    /** Enters the phase RUNNING, at this time of day. Returns false if the system has been stopped meanwhile. */
    public boolean run(Instant now) {
        boolean runs = phase.compareAndSet(Phase.STARTING, Phase.RUNNING);
        if (runs) {
            started = now;
        }
        return runs;
    }

    /** When the system was started; {@link Instant#EPOCH} if it was not. */
    public Instant started() {
        return started;
    }

    /** Enters the phase STOPPING: from now on the system refuses external messages. Returns the previous phase. */
    public Phase refuse() {
        return phase.getAndUpdate(now -> now == Phase.STOPPED ? now : Phase.STOPPING);
    }

    /** Enters the phase STOPPED: no worker runs any longer. */
    public void end() {
        phase.set(Phase.STOPPED);
    }

    /** The exception for a message that comes too late. */
    public ActorSystemStoppedException stopped() {
        return new ActorSystemStoppedException(system + " is stopped and accepts no more messages");
    }

    /**
     * Creates something in memory that the system may release at the same time.
     *
     * @throws ActorSystemStoppedException if the system released it
     */
    public <T> T whileRunning(Supplier<T> making) {
        makers.incrementAndGet();
        try {
            requireBefore(Phase.STOPPED);
            return making.get();
        } catch (IllegalStateException e) {
            throw isStopped() ? stopped() : e; // memory is released in this phase only
        } finally {
            makers.decrementAndGet();
        }
    }

    /**
     * Waits until nothing is created any more in memory that is about to be released. The JVM would interrupt a thread
     * that touches it at that moment. Call after {@link #end}.
     *
     * @return false if the time has elapsed first, as code of users does not return
     */
    public boolean awaitMakers(long nanos) {
        long begin = System.nanoTime();
        while (makers.get() > 0) {
            if (System.nanoTime() - begin > nanos) {
                return false;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return true;
    }
}
