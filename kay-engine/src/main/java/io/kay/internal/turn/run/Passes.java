package io.kay.internal.turn.run;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Heap;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.inbox.RetainedBlock;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.Envelope;
import io.kay.internal.turn.Alarms;
import io.kay.internal.turn.PartitionServices;
import io.kay.internal.turn.Runner;
import io.kay.internal.turn.TurnExecution;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.failure.FailedCalls;
import io.kay.internal.turn.failure.PanicRecorder;
import io.kay.internal.turn.request.Requests;

/** The broadcasts of one partition that are under way, and what they share. Owner only. */
public final class Passes {

    private static final int MAX_ROWS = 16_384;
    private static final long ROWS_NANOS = 200_000;
    /** How long the passes of a turn keep their worker while others wait for it. */
    private static final long SLICE_NANOS = 1_000_000;

    private static final int SUSPENDED_HEAP_PART = 8;

    private final TurnState turn;
    private final Yielding yielding;
    private final PanicRecorder panics;
    private final FailedCalls failures;
    private final Requests requests;
    private final BlockPool blocks;
    private final TimeSource time;
    private final TurnExecution execution;
    private final StepPasses ofSteps;
    /** By handler: limits the rows a broadcast handles before it checks whether the worker is wanted. */
    private final CallBudget[] budgets;
    /** To resume before the next user message: one after a panic, more after a restart. */
    private final ArrayDeque<BroadcastPass> suspended = new ArrayDeque<>();
    /**
     * Those that were under way when a snapshot was taken, or the one that has given its worker to others. They resume
     * before the partition does anything else, so their rows are as they have left them.
     */
    private final ArrayDeque<BroadcastPass> interrupted = new ArrayDeque<>();
    /** Whether a pass has given way in this turn. A field, as the message loop asks before each batch. */
    private boolean gaveWay;
    /** When a pass next looks whether others wait. */
    private long sliceEnd;
    /** The current or last broadcast or collect. */
    private @Nullable BroadcastPass current;
    /** The broadcast that is at a safepoint for a cut. */
    private @Nullable BroadcastPass standing;
    private long numbers;

    Passes(TurnState turn, PanicRecorder panics, FailedCalls failures, Requests requests,
            PartitionServices services) {
        this.turn = turn;
        this.yielding = new Yielding(turn.mailbox(), services);
        this.panics = panics;
        this.failures = failures;
        this.requests = requests;
        this.blocks = services.routing().blocks();
        this.time = services.time();
        this.execution = services.execution();
        this.ofSteps = new StepPasses(turn, this);
        this.budgets = new CallBudget[turn.type().definition().handled().size()];
        int most = turn.type().definition().alarms().isEmpty() ? MAX_ROWS : Alarms.BROADCAST_ROWS;
        Arrays.setAll(budgets, _ -> new CallBudget(1, most, ROWS_NANOS));
    }

    TurnState turn() {
        return turn;
    }

    public StepPasses ofSteps() {
        return ofSteps;
    }

    PanicRecorder panics() {
        return panics;
    }

    FailedCalls failures() {
        return failures;
    }

    Requests requests() {
        return requests;
    }

    /** Whether user messages and broadcasts wait until transactions have ended, or until another inbox is shorter. */
    boolean isBlocked() {
        return yielding.isActive() || (turn.isEnlisted() && turn.locks().blocksInbox());
    }

    /** As {@link #isBlocked} for the inbox alone, which is read on while calls wait for a few of its messages. */
    boolean blocksInbox() {
        return yielding.isActive() || (turn.isEnlisted() && turn.locks().blocksInbox()
                && (hasSuspended() || !turn.locks().awaitsFewMessages()));
    }

    Yielding yielding() {
        return yielding;
    }

    /** Between two calls of a broadcast. A suspended one keeps its remaining ids on the heap, so a huge one goes on. */
    void yieldIfOverflowing() {
        if (blocks.isBursting() && (long) Long.BYTES * turn.store().count()
                * turn.type().mailboxes().size() < Heap.MAX_BYTES / SUSPENDED_HEAP_PART) {
            yielding.sent(turn.runner().outbox());
        }
    }

    BlockPool blocks() {
        return blocks;
    }

    TimeSource time() {
        return time;
    }

    /** Waits until the JIT may compile handlers. */
    void awaitPrepared() {
        execution.prepare().join();
    }

    /** Limits the rows a handler is called for before its broadcast checks whether the worker is wanted. */
    CallBudget budget(int handler) {
        return budgets[handler];
    }

    long nextNumber() {
        return ++numbers;
    }

    /** A broadcast or collect begins or continues. */
    void begins(BroadcastPass pass) {
        current = pass;
    }

    /** Suspends the rest of a broadcast until a resume. */
    void suspend(BroadcastPass pass) {
        suspended.add(pass);
        ofSteps.suspend(pass);
    }

    /**
     * Between two calls of a pass: ends the turn if its slice of time is over and others wait. Partitions of the same type
     * do not count, as they have the same broadcast to run. Returns whether the pass must stop, until the next turn.
     */
    boolean givesWay(BroadcastPass pass, long now) {
        if (now - sliceEnd < 0) {
            return false;
        }
        sliceEnd = now + SLICE_NANOS;
        Runner runner = turn.runner();
        gaveWay = mayGiveWay(runner) && runner.interruptsPass(turn.type());
        if (gaveWay) {
            interrupted.add(pass);
            ofSteps.suspend(pass);
        }
        return gaveWay;
    }

    /**
     * Several passes must keep their order, and so must the messages of a replay. The end of a turn also publishes blocks
     * that are partly empty, for which the memory must have room.
     */
    private boolean mayGiveWay(Runner runner) {
        return suspended.isEmpty() && interrupted.isEmpty() && runner.outbox().moment() == null && !blocks.isTight();
    }

    /** Whether the turn must do nothing more, as a pass has stopped between two rows. */
    boolean hasGivenWay() {
        return gaveWay;
    }

    /** Whether a broadcast must run before the next user message. */
    boolean isSuspended() {
        return hasSuspended() || ofSteps.isAnyDue();
    }

    boolean hasSuspended() {
        return gaveWay || !suspended.isEmpty();
    }

    /** Adds a broadcast that was under way in the snapshot from which the system is being restored. */
    public void interrupted(BroadcastPassImage image) {
        int handler = turn.type().handler(image.message().type().tag());
        interrupted.add(BroadcastPass.of(image, this, handler, turn.reader(image.essential())));
    }

    /** Begins a turn with the passes that have stopped between two rows. */
    void beginTurn(long now) {
        sliceEnd = now + SLICE_NANOS;
        if (gaveWay) {
            gaveWay = false;
            turn.runner().passGoesOn();
        }
        resume(interrupted);
    }

    /** Continues the suspended broadcasts. */
    void resumeSuspended() {
        resume(suspended);
        ofSteps.runDue();
    }

    private void resume(ArrayDeque<BroadcastPass> passes) {
        for (int left = passes.size(); left > 0; left--) {
            ofSteps.resume(passes.removeFirst());
        }
    }

    /** A safepoint between two rows of a broadcast. The pass itself records its position. */
    void standIfWanted(BroadcastPass pass) {
        standing = pass;
        turn.runner().standIfWanted();
        standing = null;
    }

    /** Abandons the handler of the current broadcast, whose thread never returns. */
    void cutShort(@Nullable Throwable panic) {
        if (current != null) {
            current.cutShort(panic);
        }
    }

    /** The broadcasts under way, without questions. Under a cut. */
    List<BroadcastPass> underWay() {
        if (standing == null && interrupted.isEmpty() && suspended.isEmpty()) {
            return List.of();
        }
        List<BroadcastPass> passes = new ArrayList<>(interrupted);
        passes.addAll(suspended);
        if (standing != null) {
            passes.add(standing);
        }
        passes.removeIf(pass -> !pass.isBroadcast());
        return Collections.unmodifiableList(passes);
    }

    /** Retains what paused instances have still to receive from the given broadcasts. Under a cut. */
    void retain(List<BroadcastPass> passes, List<RetainedBlock> ofUsers) {
        for (BroadcastPass pass : passes) {
            for (long id : pass.unvisited(turn.paused().ids())) {
                ofUsers.add(RetainedBlock.own(turn.deferred().block(Envelope.MESSAGE, id, pass.message())));
            }
        }
    }

    /**
     * Abandons the passes that have not ended. Only after all workers have ended.
     *
     * @param abandonments receives the actions that call user continuations; the caller runs them
     */
    void abandon(Throwable reason, List<Runnable> abandonments) {
        Stream.concat(interrupted.stream(), suspended.stream())
                .forEach(pass -> abandonments.add(() -> pass.abandon(reason)));
    }

    /** Number of broadcasts that have not reached all instances. Only after all workers have ended. */
    long unread() {
        return Stream.concat(interrupted.stream(), suspended.stream()).filter(BroadcastPass::isBroadcast).count();
    }

    void takeInterrupted(Consumer<BroadcastPassImage> taker) {
        while (!interrupted.isEmpty()) {
            taker.accept(interrupted.remove().position());
        }
    }
}
