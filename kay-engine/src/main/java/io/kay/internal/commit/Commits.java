package io.kay.internal.commit;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.commits.CommitException;
import io.kay.internal.guard.Invariants;

/**
 * The progress of one system's commits. Numbers begin with 1 at each start; 0 stands for the restored state. Any thread.
 *
 * <p>All fields are volatile. The thread that makes commits writes its numbers before it calls the listeners, and reads
 * the requests after it was woken. So whoever enqueues itself and then reads {@link #durable} misses nothing.
 */
public final class Commits {

    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final AtomicLong wanted = new AtomicLong();
    private final LongAdder requests = new LongAdder();
    private volatile Duration interval = Duration.ofSeconds(1);
    private volatile long open = 1;
    private volatile long durable;
    private volatile boolean changed;
    private volatile @Nullable Throwable refusal;
    private volatile @Nullable RuntimeException end;
    private volatile Runnable waking = () -> {};
    private volatile Demand demand = this::wake;
    private volatile Supplier<? extends Optional<? extends Throwable>> storeFailure = Optional::empty;

    /** Is called by one thread at a time. It must not block, throw or run code of users. */
    public interface Listener {

        /** This commit and all before it are durable. */
        void durable(long commit);

        /** The open commit has got its first change. Unlike the others, several threads may call this at once. */
        default void changed(long commit) {}

        /** The cut of this commit is made. No handler runs. */
        default void cut(long commit) {}

        /** No further commit will become durable, as the system has stopped or lost its directory. */
        default void ended(RuntimeException reason) {}
    }

    /** Whoever decides when the next commit is made. It must not block. Any thread. */
    public interface Demand {

        /** A commit may have become due. */
        void raised();

        /** Messages of other domains were delivered. */
        default void arrived(int messages) {}
    }

    /** The commit that will contain what happens now. It advances only at a cut, after all parts have written. */
    public long open() {
        return open;
    }

    /** The last commit that survives a crash. */
    public long durable() {
        return durable;
    }

    /** Something waits for this commit, so it is made as soon as possible. */
    public void want(long commit) {
        if (commit > durable) {
            requests.increment();
        }
        if (wanted.get() < commit && wanted.getAndAccumulate(commit, Math::max) < commit) {
            demand.raised();
        }
    }

    /** Something has changed for which nobody waits. A commit begins within the {@link #interval}. */
    public void changed() {
        if (!changed) {
            changed = true;
            long commit = open;
            listeners.forEach(listener -> listener.changed(commit));
            demand.raised();
        }
    }

    /** Messages of other domains were delivered. Whoever makes commits may wait for as many as came before. */
    public void arrived(int messages) {
        demand.arrived(messages);
    }

    /** The longest time from a change to the beginning of its commit, unless an earlier commit is still under way. */
    public Duration interval() {
        return interval;
    }

    /** Sets the {@link #interval}. While the system is built. */
    public void beginWithin(Duration time) {
        interval = time;
    }

    public void listen(Listener listener) {
        listeners.add(listener);
    }

    /** Whether commits fail at present, so that new work is refused. */
    public boolean isRefusing() {
        return refusal != null;
    }

    /** Why commits fail at present; null if they do not. */
    public @Nullable Throwable refusal() {
        return refusal;
    }

    /** Names what tells without waiting why a store does not answer. */
    public void explainDelaysBy(Supplier<? extends Optional<? extends Throwable>> failure) {
        storeFailure = failure;
    }

    /** Why the store does not answer, for the error of a call that has waited. It is known before work is refused. */
    public Optional<String> storeFailure() {
        return storeFailure.get().map(Throwable::getMessage);
    }

    /**
     * Admits new work from outside.
     *
     * @throws CommitException while commits fail
     */
    public void requireWritable() {
        Throwable reason = refusal;
        if (reason != null) {
            throw new CommitException("The message was not sent, as commits cannot be written: " + reason.getMessage()
                    + (end == null ? ". The system keeps trying; repeat the call later" : ""), reason);
        }
    }

    /** Why no further commit will become durable; null while one may. */
    public @Nullable RuntimeException end() {
        return end;
    }

    // For the one who makes the commits

    /** Says how the thread that makes the commits is woken. */
    public void wakeBy(Runnable value) {
        waking = value;
    }

    /** Requests go there from now on, instead of waking the thread. */
    public void redirect(Demand value) {
        demand = value;
    }

    public void wake() {
        waking.run();
    }

    /** Whether something waits for a commit that is not durable. */
    public boolean isWanted() {
        return wanted.get() > durable;
    }

    /** About how often anything has waited for a commit. */
    public long requests() {
        return requests.sum();
    }

    public boolean hasChanged() {
        return changed;
    }

    /** Before the parts write, so that a change beside the cut is not forgotten. */
    public void beginCut() {
        changed = false;
    }

    /** Opens the commit after this one. */
    public void endCut(long commit) {
        assert commit == open : Invariants.broken("each cut ends the open commit");
        open = commit + 1;
        listeners.forEach(listener -> listener.cut(commit));
    }

    public void becameDurable(long commit) {
        assert durable < commit && commit < open
                : Invariants.broken("commits become durable in order, after their cuts");
        durable = commit;
        listeners.forEach(listener -> listener.durable(commit));
    }

    /** Refuses new work until {@link #admitAgain}. */
    public void refuse(Throwable reason) {
        refusal = reason;
    }

    public void admitAgain() {
        refusal = null;
    }

    public void end(RuntimeException reason) {
        if (end == null) {
            end = reason;
            listeners.forEach(listener -> listener.ended(reason));
        }
    }
}
