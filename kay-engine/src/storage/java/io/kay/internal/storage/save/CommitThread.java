package io.kay.internal.storage.save;

import java.util.concurrent.locks.LockSupport;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.commit.Commits;
import io.kay.internal.guard.UserCode;
import io.kay.internal.worker.Workers;

/** Runs the steps of a {@link Committer} when they are due, and leaves the workers time between two cuts. */
public final class CommitThread implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(Committer.class);
    /** A cut just before the handler would cost its asker a second commit. */
    private static final long BRIEF_NANOS = 200_000;
    /** A pause includes any time in which the process stood still. */
    private static final long LONGEST_REST_NANOS = 1_000_000_000;

    private static final int SMALLEST_GROUP = 8;
    private static final long LONGEST_LINGER_NANOS = 10_000_000;
    private static final long POLL_NANOS = 20_000;

    private final Committer committer;
    private final Commits commits;
    private final Workers workers;
    /** {@link Commits#requests} at the last cut. */
    private long atCut;

    public CommitThread(Committer committer, Commits commits, Workers workers) {
        this.committer = committer;
        this.commits = commits;
        this.workers = workers;
    }

    @Override
    public void run() {
        Thread thread = Thread.currentThread();
        commits.wakeBy(() -> LockSupport.unpark(thread));
        while (commits.end() == null) {
            try {
                next();
            } catch (RuntimeException | Error e) { // such as a full heap; without this thread nothing would recover
                LockSupport.parkNanos(this, LONGEST_REST_NANOS);
                UserCode.log(() -> LOG.error("A step of a commit failed", e));
            }
        }
    }

    private void next() {
        var _ = Thread.interrupted(); // it would close the log's file
        long delay = committer.delay();
        if (delay > 0) {
            LockSupport.parkNanos(this, delay);
            return;
        }
        letWorkersRun();
        long group = commits.requests() - atCut;
        atCut += group;
        long begin = System.nanoTime();
        long flushed = begin;
        long waiting = atCut;
        while (committer.step()) {
            committer.writeHere();
            flushed = System.nanoTime();
            waiting = commits.requests();
        }
        if (group >= SMALLEST_GROUP) {
            linger(waiting + group - group / SMALLEST_GROUP, flushed + Math.min(flushed - begin, LONGEST_LINGER_NANOS));
        }
    }

    /**
     * Lets most of the callers just released join the next commit, for at most as long as theirs took. Otherwise they
     * would form two groups, each of which waits for the flush of the other too.
     */
    private void linger(long requests, long deadline) {
        while (commits.requests() < requests && deadline - System.nanoTime() > 0) {
            LockSupport.parkNanos(this, POLL_NANOS);
        }
    }

    /** Busy workers get at least as long as the last cut has stopped them. */
    @SuppressWarnings("ThreadPriorityCheck") // as a favour, not a way to order things
    private void letWorkersRun() {
        long begin = System.nanoTime();
        long rest = Math.clamp(workers.globalSafepoint().owedNanos(begin), BRIEF_NANOS, LONGEST_REST_NANOS);
        for (long waited = 0; waited < rest && workers.isBusy(); waited = System.nanoTime() - begin) {
            if (waited < BRIEF_NANOS) {
                Thread.yield();
            } else {
                LockSupport.parkNanos(this, BRIEF_NANOS);
            }
        }
    }
}
