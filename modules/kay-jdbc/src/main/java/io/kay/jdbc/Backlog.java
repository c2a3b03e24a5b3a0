package io.kay.jdbc;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.door.Lease;
import io.kay.internal.door.Lease.Clocks;
import io.kay.internal.door.Lease.Moment;
import io.kay.internal.guard.Invariants;

/** What the owner of one domain has yet to write, and what it knows to be durable. Any thread. */
final class Backlog {

    final Ownership ownership;
    final Lease lease;
    final CompletableFuture<SnapshotException> lost = new CompletableFuture<>();

    private final Queue<byte[]> commits = new ArrayDeque<>();
    private final Map<String, byte[]> files = new HashMap<>();
    /** The last durable row of the log, and the number of the last uploaded snapshot. */
    private long head;
    private long snapshot;
    /** Each pair counts what was asked for, and how much of it is done. */
    private long revision;
    private long savedRevision;
    private long checks;
    private long passedChecks;
    /** The last check that must also look for lost commits. The others only confirm the claim. */
    private long fullCheck;
    /** Why nothing more is written; null until then. */
    private @Nullable String closed;
    /** Whether a statement has carried the first commit, so that the database may have it. */
    private boolean attempted;
    /** The id of the server to which the domain may write; see {@link ServerHistory#SERVER}. */
    private String server;
    /** When the last step began that has passed the fence. Volatile: stale reads take no lock. */
    private volatile @Nullable Moment confirmed;
    /** Volatile: set before the first request, and called by whichever thread makes a round. */
    private volatile LongConsumer onConfirmed = _ -> {};

    /**
     * A domain's part in one round of the {@link LogWriter}.
     *
     * @param commit the body of the row after the head; null if the claim is only checked
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Step(Backlog backlog, long head, long snapshot, byte @Nullable [] commit, Map<String, byte[]> files,
            long revision, long checks, Moment begun) {

        Ownership ownership() {
            return backlog.ownership;
        }

        Step withoutCommit() {
            return new Step(backlog, head, snapshot, null, files, revision, checks, begun);
        }
    }

    Backlog(Ownership ownership, Lease lease) {
        this.lease = lease;
        this.ownership = ownership;
        this.head = ownership.seq();
        this.server = ownership.server();
    }

    // For the owner

    synchronized void append(byte[] body) {
        commits.add(body);
    }

    synchronized void save(String name, byte[] body) {
        files.put(name, body);
        revision++;
    }

    synchronized void uploaded(long number) {
        assert number > snapshot : Invariants.broken("snapshots are uploaded in order");
        snapshot = number;
    }

    synchronized long position() {
        return head + commits.size();
    }

    /** Returns the number to {@link #await}. Only a round that begins later passes it. */
    synchronized long requestCheck() {
        fullCheck = ++checks;
        return fullCheck;
    }

    /** The same for a read, which needs only to know that the claim has not ended. */
    synchronized long requestConfirmation() {
        return ++checks;
    }

    void onConfirmed(LongConsumer listener) {
        onConfirmed = listener;
    }

    boolean isConfirmedWithin(Duration time) {
        Moment last = confirmed;
        return last != null && last.isWithin(time, Clocks.SYSTEM.now());
    }

    synchronized boolean hasPassed(long position, long check) {
        return head >= position && passedChecks >= check;
    }

    /**
     * Waits for a row and a check, even if the thread is interrupted.
     *
     * @throws SnapshotException if the claim has ended, or the writer has failed for too long
     */
    synchronized void await(long position, long check, Supplier<Optional<SnapshotException>> outage) {
        assert position <= position() && check <= checks
                : Invariants.broken("an owner waits only for what it asked for");
        boolean interrupted = false;
        try {
            while (!hasPassed(position, check)) {
                if (lost.isDone()) {
                    throw lost.join();
                }
                if (closed != null) {
                    throw new SnapshotException(closed);
                }
                SnapshotException failure = outage.get().orElse(null);
                if (failure != null) {
                    throw failure;
                }
                try {
                    wait(Session.RETRY_INTERVAL.toMillis());
                } catch (InterruptedException _) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** The whole store is closed. */
    void close() {
        end("The store of domain " + ownership.domain() + " is closed. Close it only after the system");
    }

    /** The owner ends its claim, while the store stays open. */
    void giveUp() {
        end("This process has given up domain " + ownership.domain() + ", and writes nothing more of it. A pod does so"
                + " when the cluster has removed it, or has given the domain to another pod");
    }

    private synchronized void end(String why) {
        closed = closed == null ? why : closed;
        confirmed = null;
        var _ = lease.end();
        notifyAll();
    }

    // For the writer

    /** Ends the claim. */
    void lose(SnapshotException reason) {
        lost.complete(reason);
        close();
    }

    synchronized String server() {
        return server;
    }

    synchronized void continueOn(String next) {
        server = next;
    }

    synchronized boolean isClosed() {
        return closed != null;
    }

    synchronized boolean hasWork() {
        return !commits.isEmpty() || hasUnsavedFiles() || passedChecks < checks;
    }

    synchronized boolean needsFullCheck() {
        return passedChecks < fullCheck;
    }

    /** Tells the owner which checks have passed. The caller holds no monitor, as answers leave. */
    void reportChecks() {
        long passed;
        synchronized (this) {
            passed = passedChecks;
        }
        onConfirmed.accept(passed);
    }

    synchronized boolean hasUnsavedFiles() {
        return savedRevision < revision;
    }

    synchronized Step next() {
        return new Step(this, head, snapshot, commits.peek(), hasUnsavedFiles() ? Map.copyOf(files) : Map.of(),
                revision, checks, Clocks.SYSTEM.now());
    }

    /** A statement is about to carry the first commit. Returns whether one has before. */
    synchronized boolean noteAttempt() {
        boolean before = attempted;
        attempted = true;
        return before;
    }

    @SuppressWarnings("ReferenceEquality") // the very array that was appended
    synchronized void done(Step step) {
        if (lost.isDone()) { // another connection has learned that during the statement
            return;
        }
        assert step.head == head : Invariants.broken("rows follow each other without a gap, and each counts once");
        assert step.commit == null || step.commit == commits.peek()
                : Invariants.broken("a row has only one possible body");
        assert step.checks >= passedChecks : Invariants.broken("checks pass in order");
        if (step.commit != null) {
            commits.remove();
            head++;
            attempted = false;
        }
        savedRevision = step.revision;
        passedChecks = step.checks;
        confirmed = closed != null ? null : step.begun;
        notifyAll();
    }

    /** The next connection may lead to a standby that has the whole log, but not the files written after it. */
    synchronized void distrustFiles() {
        savedRevision = 0;
    }
}
