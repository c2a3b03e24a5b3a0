package io.kay.internal.transaction;

import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.plain.HandlerScan;
import io.kay.internal.message.Envelope;
import io.kay.internal.reply.Throttled;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.Registry;
import io.kay.internal.turn.Suspended;
import io.kay.internal.turn.TransactionHooks;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.UndoableCall;
import io.kay.internal.turn.UndoneBirth;
import io.kay.internal.turn.failure.FailedCalls;
import io.kay.message.Block;

/** The run of a handler that is, or may become, the root of a transaction. One for each partition. Owner only. */
public final class RunningRoot implements TransactionHooks {

    private static final int NO_LOOP = -1;

    private final Site site;
    private final TurnState turn;
    private final Locks locks;
    private final Roots roots;
    private final UniqueValues unique;
    private final FailedCalls failures;
    /** Whether its handlers may call. They then run one at a time, and keep what they draw. */
    public boolean calling;
    /** By handler: whether it is expected to call; null until a broadcast asks. */
    private final @Nullable Boolean[] callers;
    /** The handler that a loop is running on many rows, in which no call can wait. */
    private int looping = NO_LOOP;
    /** The instance whose call has just shown that; that of none otherwise. */
    private long firstCaller;
    /** Null if the handler does not run as a job. */
    public Roots.@Nullable Queued running;
    /** That of the running handler; null until it needs one. */
    private @Nullable Frame frame;
    /** Whether the running handler has ended, but must wait for votes or for its lock. */
    private boolean waits;
    /** What the running handler fails with, as its transaction has no attempt left. */
    private @Nullable RuntimeException failure;
    /** Whether the running handler has returned without a call of its own, so that only claims can suspend it. */
    private boolean onlyClaims;
    /** Null unless the type has unique values. */
    private @Nullable KeptRuns keptRuns;
    /** What {@link #undo} has kept of the suspended run, until its job takes it. */
    KeptRuns.@Nullable Run kept;

    RunningRoot(Site site, Locks locks, Roots roots, UniqueValues unique, FailedCalls failures) {
        this.site = site;
        this.turn = site.turn;
        this.locks = locks;
        this.roots = roots;
        this.unique = unique;
        this.failures = failures;
        this.callers = new Boolean[turn.type().definition().handled().size()];
        this.calling = turn.undoes() && CallingTypes.calls(turn.type().definition());
    }

    /** Before the first turn. */
    public void begin() {
        if (calling) {
            site.earlierSends.record();
        }
        if (calling && unique.exist()) {
            keptRuns = new KeptRuns(site);
            turn.dispatchBy(keptRuns);
            turn.emissions().holdEffects();
        }
    }

    private void offer(KeptRuns.@Nullable Run run) {
        if (keptRuns != null) {
            keptRuns.offer(run);
        }
    }

    void drop(UndoableCall.@Nullable Held effects) {
        if (effects != null) {
            turn.runner().call().drop(effects);
        }
    }

    void run(Roots.Queued root) {
        waits = true; // a kept run that is dropped here is repeated, and has not failed
        offer(root.validRun());
        waits = false;
        running = root;
        frame = root.ofAttempt;
        if (frame != null) {
            frame.rewind();
        }
        try {
            if (root.transaction != null) {
                site.changes.beforeRun(root.lock);
            }
            root.job.run();
        } finally {
            site.changes.afterRun();
            endJob();
        }
    }

    @Override
    public void endJob() {
        offer(null);
        Roots.Queued ended = running;
        running = null;
        endRun();
        if (ended != null) {
            ended.end();
        }
    }

    @Override
    public @Nullable Object call(Object to, @Nullable Object question) {
        if (!turn.runner().call().isOpen()) {
            throw new IllegalStateException("Only a handler can call; let the function of a reply send it a message");
        }
        site.domain.requireSupported();
        if (!calling || looping != NO_LOOP) {
            if (looping != NO_LOOP) {
                callers[looping] = true;
                endLoop();
            }
            calling = true;
            firstCaller = turn.dispatcher().id();
            turn.enlist();
            turn.dispatcher().endBatch();
            frame().giveUp(Setback.WOUNDED); // what it has drawn so far was not kept, so it begins again
        }
        return frameForCall().call(to, question);
    }

    public boolean isCalling(int handler) {
        if (!calling) {
            return false;
        }
        Boolean calls = callers[handler];
        if (calls == null) {
            ActorTypeDefinition<?> type = turn.type().definition();
            calls = CallingTypes.whyKayCalls(type, handler).or(() -> HandlerScan.whyCalling(type, handler)).isPresent();
            callers[handler] = calls;
        }
        return calls;
    }

    @Override
    public void beginLoop(int handler) {
        looping = handler;
    }

    @Override
    public void endLoop() {
        looping = NO_LOOP;
    }

    @Override
    public boolean repeatsDraws() {
        return calling && looping == NO_LOOP && turn.runner().call().isOpen();
    }

    @Override
    public Instant now() {
        return frame().now();
    }

    @Override
    public UUID uuid(Supplier<UUID> fresh) {
        return frame().uuid(fresh);
    }

    @Override
    public long spawn(Object spawning) {
        Registry registry = site.routing.registry();
        EncodedMessage birth = EncodedMessage.kept(site.routing.blocks(), registry.messages().of(spawning), spawning);
        long id = frame().spawn(registry.spawned(birth.type()));
        turn.runner()
                .outbox()
                .put(Envelope.SPAWN, registry.lane(id, birth.type()), id, birth, Outbox.UNUSED, Outbox.UNUSED);
        return id;
    }

    @Override
    public boolean hasCalled() {
        return running != null && running.transaction != null;
    }

    @Override
    public boolean haveCalleesWritten() {
        return frame != null && frame.progress.hasWritten();
    }

    @Override
    public @Nullable UndoneBirth undoneBirth() {
        return running == null ? null : running.birth;
    }

    @Override
    public void forgetBirth() {
        Objects.requireNonNull(running).birth = null;
    }

    Frame frame() {
        if (frame == null) {
            frame = new Frame(site, AttemptProgress.NONE);
        }
        return frame;
    }

    /** The frame of a handler that is about to call. */
    Frame frameForCall() {
        if (failure == null && running != null && running.transaction == null && running.retries != null) {
            failure = running.retries.failure(site.now(), site.services.time());
        }
        if (failure != null) {
            throw failure;
        }
        return frame();
    }

    @Override
    public boolean isSuspended() {
        return waits || (frame != null && frame.isSuspended());
    }

    @Override
    public void returned(int row, boolean dies) {
        if (failure != null) {
            throw failure;
        }
        waits |= running == null && locks.ofRow(row) != null && (dies || turn.hasChanged(row));
        if (!isSuspended()) {
            onlyClaims = frame == null || !frame.hasCalled();
            unique.update(row, dies, this::frameForCall);
            conclude(true);
        }
        if (isSuspended()) {
            throw Suspended.SIGNAL;
        }
        if (running != null && running.transaction != null) {
            Roots.Queued root = running;
            long instance = site.store.id(row);
            turn.runner().call().whenKept(() -> root.commit(instance));
        }
        endRun();
    }

    @Override
    public Throwable threw(Throwable thrown) {
        Throwable cause = failure != null ? failure
                : frame != null ? Callees.passedOn(thrown) : thrown;
        if (!isSuspended() && !(cause instanceof Throttled || cause instanceof VirtualMachineError)) {
            conclude(false);
        }
        if (isSuspended()) {
            return Suspended.SIGNAL;
        }
        endRun();
        return cause;
    }

    private void conclude(boolean succeeds) {
        if (running != null && frame != null && running.transaction != null) {
            frame.requireAllCalls();
            waits = !frame.isSuspended() && running.awaitsVotes(frame, succeeds);
        }
    }

    void endRun() {
        frame = null;
        failure = null;
        waits = false;
        onlyClaims = false;
        endLoop();
    }

    @Override
    public void dropSuspension() {
        var _ = endFirstCall(turn.dispatcher().id());
        endRun();
    }

    /** Undoes the suspended run. Returns whether its frame has all that it has drawn, so that its call may leave. */
    public boolean undo(long instance) {
        int row = site.store.find(instance);
        if (onlyClaims && keptRuns != null && keptRuns.canKeep()) {
            kept = keptRuns.take(row);
            frame().disownIds();
            frame().undoEffects();
        } else {
            frame().undoEffects();
            turn.undo(row);
        }
        turn.dispatcher().leave();
        return !endFirstCall(instance);
    }

    /** Returns whether the suspended run has made the first call of the partition. A loop over rows cannot be stopped for that. */
    private boolean endFirstCall(long instance) {
        long caller = firstCaller;
        if (caller == Id.none().bits()) {
            return false;
        }
        firstCaller = Id.none().bits();
        turn.dispatcher().runBy(turn.runner().safepoint());
        if (caller != instance) {
            failures.engine(new IllegalStateException(turn.type().name() + " " + new Id<>(caller)
                    + " has caught the signal of a call in a broadcast, and has gone on without that call."
                    + " Check its state, and catch RuntimeException instead of Throwable"), "a broadcast");
        }
        return true;
    }

    @Override
    public boolean hasLock(long id) {
        return locks.find(locks.nameOfId(id)) != null;
    }

    @Override
    public boolean queueIfLocked(int row, Block block, int offset) {
        Lock lock = locks.ofRow(row);
        if (lock == null || (running != null && running.lock == lock)) {
            return false;
        }
        roots.add(lock, roots.waiting.add(block, offset));
        return true;
    }
}
