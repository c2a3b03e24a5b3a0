package io.kay.turn;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KayException;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.RefusedException;
import io.kay.door.Durability;
import io.kay.inbox.BlockPool;
import io.kay.message.MessageCodec;
import io.kay.message.MessageType;
import io.kay.panic.PanicCase;
import io.kay.panic.PanicEvidence;
import io.kay.panic.Panics;
import io.kay.reply.AskExpiry;
import io.kay.route.Counters;
import io.kay.route.EncodedMessage;
import io.kay.state.RowView;
import io.kay.state.StateBefore;
import io.kay.store.InstanceStore;

/** Ends refused answers, and records the panics of one partition with the evidence. Owner only. */
public final class PanicRecorder {

    private final TurnState turn;
    private final Panics panics;
    private final AskExpiry expiry;
    private final BlockPool blocks;
    private final ExceededLimits limits;
    private final Durability durability;
    private PanicLog log = PanicLog.NONE;

    PanicRecorder(TurnState turn, Panics panics, AskExpiry expiry, BlockPool blocks, ExceededLimits limits,
            Durability durability) {
        this.durability = durability;
        this.turn = turn;
        this.panics = panics;
        this.expiry = expiry;
        this.blocks = blocks;
        this.limits = limits;
    }

    /** Has the resolutions of panics recorded. */
    public void logBy(PanicLog journal) {
        log = journal;
    }

    PanicLog log() {
        return log;
    }

    ExceededLimits limits() {
        return limits;
    }

    /**
     * Ends a handler call that refused a question: the instance is as it was before. Returns null if it was none, but is a
     * panic.
     */
    @Nullable
    RefusedException refused(Throwable thrown, long instance, MessageType handled) {
        if (!(thrown instanceof RefusedException refusal) || handled.codec().kind() != MessageCodec.Kind.QUESTION) {
            return null;
        }
        turn.undo(turn.store().find(instance));
        turn.dispatcher().leave();
        turn.counters().handled++;
        return refusal;
    }

    /**
     * Ends a call for one of many instances whose handler threw. Returns why: it refused a question, or panicked. Either
     * way, the other instances may have handled it.
     */
    KayException failed(Throwable thrown, long instance, EncodedMessage handled) {
        if (ExceededLimits.isCause(handled.type(), thrown)) {
            boolean asked = handled.type().codec().kind() == MessageCodec.Kind.QUESTION;
            return KayException.inDoubt(limits.refuse(thrown, instance, handled, asked));
        }
        RefusedException refusal = refused(thrown, instance, handled.type());
        return refusal == null ? panic(thrown, instance, handled, PanicEvidence.Kind.MESSAGE)
                : KayException.inDoubt(refusal);
    }

    /** Records that a handler threw. Its scope is paused from now on. */
    public PanickedException panic(Throwable thrown, long instance, EncodedMessage handled, PanicEvidence.Kind kind) {
        return panic(thrown, instance, handled.shown(blocks), handled, kind);
    }

    /**
     * Ends a call for one of many instances whose thread never returns.
     *
     * @param handled null for a page of answers, which is not retried
     * @param cause of its panic; null to roll it back instead
     */
    void cutShort(int row, @Nullable EncodedMessage handled, @Nullable Throwable cause) {
        if (cause == null) {
            turn.undo(row);
        } else if (row != InstanceStore.NONE && row < turn.store().count()) {
            var _ = panic(cause, turn.store().id(row), handled == null ? "page of answers" : handled.shown(blocks),
                    handled, PanicEvidence.Kind.MESSAGE);
        }
    }

    /** Records that the handler of an alarm threw. Its scope is paused from now on. */
    PanickedException panicOnAlarm(Throwable thrown, long instance, String alarm) {
        FailureRedaction.apply(turn, thrown, instance, null);
        return panic(thrown, instance, alarm, null, PanicEvidence.Kind.ALARM);
    }

    private PanickedException panic(Throwable thrown, long instance, Object message, @Nullable EncodedMessage handled,
            PanicEvidence.Kind kind) {
        InstanceStore store = turn.store();
        RowView was = null;
        RowView is = null;
        StateBefore state = null;
        int row = InstanceStore.NONE;
        try {
            row = store.find(instance);
            if (row != InstanceStore.NONE) {
                was = turn.viewBefore(row);
                is = turn.view(row);
                turn.watches().panicked(instance, message, thrown, was, is);
            }
        } catch (Throwable whileLooking) { // the panic itself must never be lost
            PanicEvidence.noteFailure(thrown, whileLooking);
        }
        try {
            if (row != InstanceStore.NONE) { // last, as it takes over memory that the views read
                state = turn.keepBefore(row);
            }
        } catch (Throwable whileLooking) {
            PanicEvidence.noteFailure(thrown, whileLooking);
        }
        return panic(new PanicEvidence(thrown, new Id<>(instance), message, handled, kind, state, was, is));
    }

    /** Records that an instance's continuation on a reply threw. Its scope is paused from now on. */
    PanickedException panicOnReply(Throwable thrown, long instance, String what) {
        RowView is = null;
        try {
            int row = turn.store().find(instance);
            is = row == InstanceStore.NONE ? null : turn.view(row);
        } catch (Throwable whileLooking) { // the panic itself must never be lost
            PanicEvidence.noteFailure(thrown, whileLooking);
        }
        return panic(new PanicEvidence(thrown, new Id<>(instance), what, null, PanicEvidence.Kind.REPLY, null, is, is),
                turn.undoes() ? PanicScope.INSTANCE : turn.type().panicScope());
    }

    /** Records a panic that may come from something other than an instance's handler. */
    public PanickedException panic(PanicEvidence evidence) {
        return panic(evidence, turn.type().panicScope());
    }

    /** The same with another scope than that of the type. */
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
        PanicReport.log(recorded, turn, durability);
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
