package io.kay.turn;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KayException;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.dispatch.AlarmRules;
import io.kay.failure.HandlerFailedException;
import io.kay.guard.UserCode;
import io.kay.inbox.BlockPool;
import io.kay.message.Envelope;
import io.kay.message.MessageCodec;
import io.kay.message.MessageType;
import io.kay.panic.PanicEvidence;
import io.kay.route.ContextPropagator.Scope;
import io.kay.route.EncodedMessage;
import io.kay.state.RowAccess;
import io.kay.state.RowView;
import io.kay.store.InstanceStore;

/**
 * Ends the calls of one partition that have failed under the policy undo. Their effects are withdrawn by then
 * ({@link UndoableCall}). This class rolls the instance back, and decides what becomes of the message. Owner only.
 */
public final class FailedCalls {

    private final TurnState turn;
    private final InstanceStore store;
    private final PanicRecorder panics;
    private final BlockPool blocks;
    private final FailureLog log;
    private final HeldInstances held;
    private final Parking parking;

    /** The state of an instance before and after its handler; null if there was no memory to read it. */
    private record States(@Nullable RowView before, @Nullable RowView after) {

        static final States UNKNOWN = new States(null, null);
    }

    FailedCalls(TurnState turn, PanicRecorder panics, PartitionServices services) {
        this.turn = turn;
        this.store = turn.store();
        this.panics = panics;
        this.blocks = services.routing().blocks();
        this.log = new FailureLog(turn, services.timers());
        this.held = new HeldInstances(turn, services.panics());
        this.parking = services.parking();
    }

    HeldInstances held() {
        return held;
    }

    /** Withdraws the effects of a call, and returns whether none is left. One that was set aside has had none. */
    static boolean isUndone(TurnState turn, Throwable thrown) {
        return turn.undoEffects() || thrown instanceof SetAsideException;
    }

    /** Whether a handler has rejected its message rather than failed, so that a retry would only be rejected again. */
    static boolean isRefusal(Throwable thrown, MessageType handled) {
        return thrown instanceof RefusedException || ExceededLimits.isCause(handled, thrown);
    }

    /** Whether a question that was sent has its refusal stored under its request id, where a repetition finds it. */
    boolean isRemembered(Throwable thrown, EncodedMessage sent) {
        MessageType type = sent.type();
        return type.codec().kind() == MessageCodec.Kind.QUESTION && isRefusal(thrown, type)
                && !(thrown instanceof RequestConflictException)
                && UserCode.call(() -> RequestHash.of(type.untyped(), sent.decode(blocks))).value() != null;
    }

    /** Ends a call for which somebody waits, and returns what to tell them. */
    HandlerFailedException asked(Throwable thrown, long instance, EncodedMessage question) {
        var _ = rollBack(thrown, instance, question, false);
        turn.counters().handled++;
        log.failed(thrown, instance, name(question), "its caller gets a HandlerFailedException");
        return Answers.failure(turn, instance, question.type(), thrown);
    }

    /** Ends a call for one of many instances that are asked, whatever the policy. Returns what to tell the asker. */
    public KayException askedOfMany(Throwable thrown, long instance, EncodedMessage question) {
        FailureRedaction.apply(turn, thrown, instance, question);
        return isUndone(turn, thrown) && !isRefusal(thrown, question.type())
                ? KayException.inDoubt(asked(thrown, instance, question))
                : panics.failed(thrown, instance, question);
    }

    /** Ends the call of one instance for a broadcast, whatever the policy. */
    void broadcast(Throwable thrown, long instance, EncodedMessage message) {
        if (isUndone(turn, thrown) && !isRemembered(thrown, message)) {
            var _ = sent(thrown, instance, message, message.letter(Envelope.MESSAGE, instance));
        } else {
            var _ = panics.failed(thrown, instance, message);
        }
    }

    /**
     * Ends a call whose sender cannot be told. Its message is parked, or else kept by a panic.
     *
     * @param letter the message with its envelope, or a birth with its follower; null if the id of a birth is in use
     * @return whether it is parked
     */
    boolean sent(Throwable thrown, long instance, EncodedMessage message, byte @Nullable [] letter) {
        States states = rollBack(thrown, instance, message, true);
        Scope scope = log.enterTrace();
        try {
            return keep(thrown, instance, message, letter, states);
        } finally {
            log.leaveTrace(scope);
        }
    }

    private boolean keep(Throwable thrown, long instance, EncodedMessage message, byte @Nullable [] letter,
            States states) {
        boolean retried = !(isRefusal(thrown, message.type()) || thrown instanceof RequestLimits.TableFull
                || thrown instanceof SetAsideException);
        // No pause holds essential messages back, so each would add a panic, and only so many of those are kept.
        if (letter == null || (turn.type().keepsOrder() && !message.type().essential())) {
            PanickedException panic = panic(thrown, instance, message, states, PanicScope.INSTANCE);
            if (retried) {
                held.held(panic.panic());
            }
            return false;
        }
        if (!parking.park(turn, letter, thrown, retried, states.before, states.after)) {
            var _ = panic(thrown, instance, message, states, PanicScope.TYPE);
            return false;
        }
        turn.counters().handled++;
        return true;
    }

    /** The evidence has no state to go back to, as the instance is there already. */
    private PanickedException panic(Throwable thrown, long instance, EncodedMessage message, States states,
            PanicScope scope) {
        PanicEvidence.Kind kind = message.type().codec().kind() == MessageCodec.Kind.SPAWNING ? PanicEvidence.Kind.BIRTH
                : PanicEvidence.Kind.MESSAGE;
        return panics.panic(new PanicEvidence(thrown, new Id<>(instance), message.shown(blocks), message, kind,
                null, states.before, states.after), scope);
    }

    /** Ends the call of an alarm, which stays set. It is not parked: a later message must be able to cancel it. */
    void alarm(Throwable thrown, long instance, int alarm) {
        Alarms alarms = turn.alarms();
        AlarmRules rules = alarms.rules();
        FailureRedaction.apply(turn, thrown, instance, null);
        var _ = rollBack(thrown, instance, rules.subject(alarm), false);
        int row = store.find(instance);
        long now = alarms.now() - (rules.isIdle(alarm) ? alarms.expiryLag() : 0);
        long due = AlarmBackoff.next(rules.due(alarm, store.chunk(row), store.offset(row)), now);
        long distance = store.layout().distance(turn.type().definition().alarms().get(alarm).offset());
        store.chunk(row).set(RowAccess.LONG, store.offset(row) + distance, due);
        alarms.include(instance);
        turn.counters().handled++;
        log.failed(thrown, instance, rules.subject(alarm),
                "the alarm fires again in " + (due - now) / 1_000_000 + " s");
    }

    /** The function given to {@code thenSend} threw. It reaches no state, and has sent nothing. */
    void reply(Throwable thrown, long instance, String reply) {
        turn.counters().failed();
        log.failed(thrown, instance, reply, "orElseSend gets the exception, if the reply has one");
    }

    /**
     * Restores the state before the call, and shows the call to those who watch its instance.
     *
     * @param subject an {@link EncodedMessage}, or a text
     * @param withStates whether the caller needs the result
     */
    private States rollBack(Throwable thrown, long instance, Object subject, boolean withStates) {
        int row = store.find(instance);
        States states = States.UNKNOWN;
        try {
            if (row != InstanceStore.NONE && (withStates || turn.watches().contains(instance))) {
                RowView before = turn.viewBefore(row);
                RowView after = turn.view(row);
                states = new States(before, after);
                if (turn.watches().contains(instance)) {
                    var _ = turn.probe().takeSent(); // none of it has left
                    turn.watches()
                            .panicked(instance, subject instanceof EncodedMessage m ? m.shown(blocks) : subject, thrown,
                                    before, after);
                }
            }
        } catch (Throwable whileLooking) { // the call must be undone all the same
            PanicEvidence.noteFailure(thrown, whileLooking);
        }
        turn.undo(row);
        turn.dispatcher().leave();
        turn.counters().failed();
        return states;
    }

    private static String name(EncodedMessage message) {
        return message.type().codec().type().getName();
    }

    /** The messages of a turn are handled. */
    void endTurn() {
        held.endTurn();
        Throwable lost = turn.runner().call().takeLost();
        if (lost != null) {
            var _ = panics.panic(PanicEvidence.without(lost, "an effect that had waited for the end of its call"),
                    PanicScope.TYPE);
        }
    }
}
