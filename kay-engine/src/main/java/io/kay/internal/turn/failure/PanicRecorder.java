package io.kay.internal.turn.failure;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KayException;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.panic.PanicCase;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.panic.Panics;
import io.kay.internal.reply.AskExpiry;
import io.kay.internal.route.Counters;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.row.RowView;
import io.kay.internal.row.StateBefore;
import io.kay.internal.turn.Completions;
import io.kay.internal.turn.TurnState;

/** Records the panics of one partition with their evidence. Owner only. */
public final class PanicRecorder {

    private final TurnState turn;
    private final Panics panics;
    private final AskExpiry expiry;
    private final BlockPool blocks;
    private PanicLog log = PanicLog.NONE;

    /** The state of an instance before and after its handler; null if it has no row, or there was no memory to read it. */
    record States(@Nullable RowView before, @Nullable RowView after) {

        static final States UNKNOWN = new States(null, null);
    }

    public PanicRecorder(TurnState turn, Panics panics, AskExpiry expiry, BlockPool blocks) {
        this.turn = turn;
        this.panics = panics;
        this.expiry = expiry;
        this.blocks = blocks;
    }

    /** Has the resolutions of panics recorded. */
    public void logBy(PanicLog journal) {
        log = journal;
    }

    public PanicLog log() {
        return log;
    }

    /**
     * Ends a call for one of many instances whose thread never returns.
     *
     * @param handled null for a page of answers, which is not retried
     * @param cause of its panic; null to roll it back instead
     */
    public void cutShort(int row, @Nullable EncodedMessage handled, @Nullable Throwable cause) {
        if (cause == null) {
            turn.undo(row);
        } else if (row != InstanceStore.NONE && row < turn.store().count()) {
            var _ = panic(cause, turn.store().id(row), handled == null ? "page of answers" : handled.shown(blocks),
                    handled, PanicEvidence.Kind.MESSAGE, false);
        }
    }

    /** Reads the states of an instance whose handler has just thrown. Never throws. */
    States look(Throwable thrown, long instance) {
        try {
            int row = turn.store().find(instance);
            return row == InstanceStore.NONE ? States.UNKNOWN : new States(turn.viewBefore(row), turn.view(row));
        } catch (Throwable whileLooking) { // the call must come to its ending all the same
            PanicEvidence.noteFailure(thrown, whileLooking);
            return States.UNKNOWN;
        }
    }

    /**
     * Records that a handler threw. The scope of its type is paused from now on. The state follows the effects of the call:
     * if these are withdrawn, the instance is rolled back at once. Otherwise the panic keeps the state that a resume can go
     * back to. A birth has no earlier state to show to essential messages, and each resume ends or repeats it.
     *
     * @param message the record, or the name of an alarm
     * @param handled what a retry handles again; null if there is no such message
     * @param withdrawn whether the effects were withdrawn just now. Those of a handler that has exited were before
     */
    PanickedException panic(Throwable thrown, long instance, Object message, @Nullable EncodedMessage handled,
            PanicEvidence.Kind kind, boolean withdrawn) {
        States states = look(thrown, instance);
        StateBefore state = null;
        try {
            int row = turn.store().find(instance);
            if (kind != PanicEvidence.Kind.BIRTH
                    && (withdrawn || (turn.type().withdraws() && ExitDetector.isCause(thrown)))) {
                turn.undo(row);
            } else if (row != InstanceStore.NONE) { // this takes over memory that the views have read
                state = turn.keepBefore(row);
            }
        } catch (Throwable whileLooking) { // the panic itself must never be lost
            PanicEvidence.noteFailure(thrown, whileLooking);
        }
        return panic(new PanicEvidence(thrown, new Id<>(instance), message, handled, kind, state, states.before,
                states.after));
    }

    /** Records that an instance's continuation on a reply threw. Its scope is paused from now on. */
    void panicOnReply(Throwable thrown, long instance, String what, PanicScope scope) {
        RowView is = null;
        try {
            int row = turn.store().find(instance);
            is = row == InstanceStore.NONE ? null : turn.view(row);
        } catch (Throwable whileLooking) { // the panic itself must never be lost
            PanicEvidence.noteFailure(thrown, whileLooking);
        }
        var _ = panic(new PanicEvidence(thrown, new Id<>(instance), what, null, PanicEvidence.Kind.REPLY, null, is, is),
                scope);
    }

    /** Records a panic that may come from something other than an instance's handler. */
    public PanickedException panic(PanicEvidence evidence) {
        return panic(evidence, turn.type().panicScope());
    }

    /** Records a panic that pauses a given scope. Without an instance, that is at least the type. */
    PanickedException panic(PanicEvidence evidence, PanicScope wanted) {
        Counters counters = turn.counters();
        counters.panics++;
        turn.watermark().raiseAll();
        turn.dispatcher().leave();
        boolean alone = wanted == PanicScope.INSTANCE && !evidence.instance().isNone();
        PanicScope scope = alone ? PanicScope.INSTANCE
                : wanted == PanicScope.SYSTEM ? PanicScope.SYSTEM : PanicScope.TYPE;
        Completions completions = turn.completions();
        PanicCase recorded = panics.panic(turn.mailbox(), evidence, scope, counters.turns, turn.runner().name(),
                completions::announce);
        PanicReport.log(recorded, turn);
        try {
            log.panicked(recorded);
        } catch (OutOfMemoryError e) { // the panic itself must never be lost
            PanicEvidence.noteFailure(evidence.cause(), e);
        }
        if (!recorded.isKept()) {
            turn.forget(evidence);
        }
        Panic panic = recorded.panic();
        PanickedException reason = KayException.inDoubt(new PanickedException(panic));
        if (panic.scope() == PanicScope.INSTANCE) {
            turn.paused().add(panic.id().bits(), reason);
            turn.steps().noteFailure(reason);
        } else {
            turn.steps().failAll(reason);
        }
        completions.afterTurn(() -> expiry.failConcerned(panic));
        return reason;
    }

    /** Opens a panic of an earlier process again. Before the first turn. */
    public void restore(Panic panic, PanicEvidence evidence) {
        panics.restore(panic, turn.mailbox(), evidence);
        if (panic.scope() == PanicScope.INSTANCE) {
            turn.paused().add(panic.id().bits(), KayException.inDoubt(new PanickedException(panic)));
        }
    }
}
