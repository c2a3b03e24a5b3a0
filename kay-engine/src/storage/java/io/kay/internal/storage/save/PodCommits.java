package io.kay.internal.storage.save;

import java.util.concurrent.atomic.AtomicLong;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.commit.Commits;
import io.kay.internal.guard.UserCode;
import io.kay.internal.worker.SharedThreads;
import io.kay.remote.DomainStore;

/** Runs the {@link CommitRound} of a pod on its shared threads, when they have nothing else to do. Any thread. */
public final class PodCommits implements Commits.Demand {

    private static final Logger LOG = LoggerFactory.getLogger(Committer.class);
    private static final int SMALLEST_GROUP = 8;
    private static final long LONGEST_LINGER_NANOS = 10_000_000;
    private static final long FAILURE_PAUSE_NANOS = 100_000_000;

    private final SharedThreads threads;
    private final DomainStore store;
    private final SharedThreads.IdleTask task;
    private final CommitRound round;

    /** Messages that the domains have got. It guards no other data. */
    private final AtomicLong arrived = new AtomicLong();
    /** How many of them end the linger. Volatile: written by the task, read by the threads that deliver. */
    private volatile long awaited;

    // Only for the task
    private long arrivedAtCut;
    private long lingerEnd = System.nanoTime();

    public PodCommits(SharedThreads threads, DomainStore store) {
        this.threads = threads;
        this.store = store;
        this.round = new CommitRound(this::write);
        this.task = threads.idleTask(this::run);
    }

    public SharedThreads threads() {
        return threads;
    }

    /** Has the rounds make the ordinary commits of a domain. Before its own thread starts. */
    public void add(Committer committer) {
        committer.joinRounds(this);
        round.add(committer);
    }

    @Override
    public void raised() {
        task.submit();
    }

    @Override
    public void arrived(int messages) {
        long sum = arrived.addAndGet(messages);
        if (sum >= awaited && sum - messages < awaited) {
            task.submit();
        }
    }

    private void write(Runnable appending) {
        threads.blocking(task, () -> store.together(appending));
    }

    private void run() {
        long delay;
        try {
            delay = delay();
            if (delay == 0) {
                commit();
                delay = delay();
            }
        } catch (RuntimeException | Error e) { // such as a full heap; the next run continues the round
            delay = FAILURE_PAUSE_NANOS;
            UserCode.log(() -> LOG.error("A step of a commit failed", e));
        }
        if (delay != Committer.NEVER) {
            task.submitIn(delay);
        }
    }

    private long delay() {
        long delay = round.delay();
        return arrived.get() < awaited ? Math.max(delay, lingerEnd - System.nanoTime()) : delay;
    }

    /**
     * Afterwards most of the callers just released may join the next round, for at most as long as theirs took.
     * Otherwise they would form two groups, each of which waits for the statement of the other too.
     */
    private void commit() {
        long begin = System.nanoTime();
        long group = arrived.get() - arrivedAtCut;
        arrivedAtCut += group;
        boolean continues;
        do {
            continues = round.step();
        } while (continues && !round.isWritten());
        if (continues) {
            long end = System.nanoTime();
            awaited = group < SMALLEST_GROUP ? 0 : arrived.get() + group - group / SMALLEST_GROUP;
            lingerEnd = end + Math.min(end - begin, LONGEST_LINGER_NANOS);
        }
        while (continues) {
            continues = round.step();
        }
    }
}
