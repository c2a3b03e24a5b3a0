package io.kay.internal.turn.failure;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KayException;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.RefusedException;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.guard.StoredName;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.NoRoom;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.reply.Throttled;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.DeadLetters;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.row.RowView;
import io.kay.internal.turn.Answers;
import io.kay.internal.turn.BirthWaitlist;
import io.kay.internal.turn.Ending;
import io.kay.internal.turn.Ending.Policy;
import io.kay.internal.turn.Ending.Route;
import io.kay.internal.turn.Ending.Subject;
import io.kay.internal.turn.Ending.Thrown;
import io.kay.internal.turn.Parking;
import io.kay.internal.turn.PartitionServices;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.request.CarriedHandles;
import io.kay.message.Block;
import io.kay.route.ContextPropagator.Scope;

/** Carries out the {@link Ending} of each call of one partition that throws. Whoever calls a handler only catches, and calls this class. Owner only. */
public final class FailedCalls {

    private static final int NOBODY_ASKS = -1;

    private final TurnState turn;
    private final InstanceStore store;
    private final PanicRecorder panics;
    private final BirthWaitlist waitlist;
    private final CarriedHandles handles;
    private final Answers answers;
    private final MessageTypes messages;
    private final BlockPool blocks;
    private final DeadLetters deadLetters;
    private final Parking parking;
    private final FailureLog log;
    private final HeldInstances held;
    private final AlarmBackoff alarmBackoff;
    private Ending lastEnding = Ending.FAILED;

    /** The call of a message, question or birth that has thrown, and how it is to end. */
    private record Call(long instance, EncodedMessage message, Subject subject, Route route, Throwable cause,
            Thrown thrown, boolean withdrawn, Ending ending) {

        boolean isBirth() {
            return message.type().codec().kind() == MessageCodec.Kind.SPAWNING;
        }

        PanicEvidence.Kind kind() {
            return isBirth() ? PanicEvidence.Kind.BIRTH : PanicEvidence.Kind.MESSAGE;
        }

        Class<?> messageClass() {
            return message.type().codec().type();
        }
    }

    public FailedCalls(TurnState turn, PanicRecorder panics, BirthWaitlist waitlist, CarriedHandles handles,
            PartitionServices services) {
        this.turn = turn;
        this.store = turn.store();
        this.panics = panics;
        this.waitlist = waitlist;
        this.handles = handles;
        this.answers = new Answers(turn, services.routing(), services.replies());
        this.messages = services.routing().registry().messages();
        this.blocks = services.routing().blocks();
        this.deadLetters = services.deadLetters();
        this.parking = services.parking();
        this.log = new FailureLog(turn, services.routing());
        this.held = new HeldInstances(turn, services.panics());
        this.alarmBackoff = new AlarmBackoff(turn);
    }

    public HeldInstances held() {
        return held;
    }

    /** How the last {@link #message} has ended. */
    public Ending lastEnding() {
        return lastEnding;
    }

    // The places where handlers are called

    /**
     * Ends the call for the message, question or birth at an offset, and tells its asker.
     *
     * @param letter the offset from which to park. For a first call it is that of its birth, and otherwise the call's own
     * @param essential whether it was read from the inbox for essential messages
     * @return whether the message that was sent with a birth has ended too
     */
    public boolean message(Throwable cause, long instance, Block block, int offset, int letter, boolean essential) {
        byte kind = Envelope.kind(block, offset);
        boolean pair = BirthPair.isAt(block, offset);
        int question = kind == Envelope.QUESTION || Envelope.isAwaitedSpawn(kind) ? offset
                : BirthPair.isAsked(block, offset) ? offset + Envelope.length(block, offset) : NOBODY_ASKS;
        Subject subject = question != NOBODY_ASKS ? Subject.ASKED
                : kind != Envelope.SPAWN ? Subject.MESSAGE : store.keys() != null ? Subject.KEYED_BIRTH : Subject.BIRTH;
        boolean withdrawn = turn.run().withdraw(List.of());
        Call call = decide(cause, withdrawn, instance,
                EncodedMessage.at(messages.of(Envelope.tag(block, offset)), block, offset), subject,
                Envelope.isFromGuest(block, offset) ? Route.BROWSER : Route.DIRECT);

        KayException reason = carryOut(call, () -> Parking.letter(block, letter));
        lastEnding = call.ending == Ending.PARKED && reason != null ? Ending.PANICKED : call.ending;
        boolean paused = reason instanceof PanickedException && !(reason instanceof HandlerFailedException);
        if (call.isBirth() && !paused) {
            abortBirth(instance);
        } else if (call.isBirth() && (call.ending != Ending.PANICKED || store.find(instance) != InstanceStore.NONE)) {
            waitlist.born(instance); // the messages that have waited for the birth now wait for the panic, before later ones
        }
        if (question == offset || (question != NOBODY_ASKS && !paused)) {
            tell(reason, block, question, essential);
        }
        return pair && !paused && (subject == Subject.ASKED || call.ending == Ending.PARKED);
    }

    /** Ends the call of one instance for a broadcast. */
    public void broadcast(Throwable cause, long instance, EncodedMessage message) {
        var _ = ofMany(cause, instance, message, Subject.MESSAGE);
    }

    /** Ends the call of one of many instances that are asked. The result is for the asker, and says that other instances may have changed. */
    public KayException askedOfMany(Throwable cause, long instance, EncodedMessage question) {
        return KayException.inDoubt(Objects.requireNonNull(ofMany(cause, instance, question, Subject.ASKED)));
    }

    private @Nullable KayException ofMany(Throwable cause, long instance, EncodedMessage message, Subject subject) {
        return carryOut(decide(cause, turn.run().withdraw(List.of()), instance, message, subject, Route.BROADCAST),
                () -> message.letter(Envelope.MESSAGE, instance));
    }

    /** Counts and logs the failure of a callee, which its transaction undoes. Returns what its caller gets. */
    public HandlerFailedException callee(Throwable cause, long instance, MessageType handled) {
        turn.counters().failed();
        log.failed(cause, instance, handled.codec().name(), "its caller gets a HandlerFailedException");
        return Answers.failure(turn, instance, handled, cause);
    }

    /** Ends the call of an alarm. */
    public void alarm(Throwable cause, long instance, int alarm) {
        boolean withdrawn = turn.run().withdraw(List.of());
        Ending ending = decide(cause, withdrawn, Subject.ALARM);
        String name = turn.alarms().rules().subject(alarm);
        if (ending == Ending.PANICKED) {
            var _ = panics.panic(cause, instance, name, null, PanicEvidence.Kind.ALARM, withdrawn);
            turn.watches().failed(withdrawn);
            return;
        }
        rollBack(instance);
        boolean throttled = cause instanceof Throttled && !(cause instanceof Throttled.Unavailable);
        Duration pause = alarmBackoff.postpone(instance, alarm, throttled || NoRoom.is(cause));
        turn.watches().failed(true);
        if (!throttled) { // such an alarm only waits, and the limit has its own line in the log
            turn.counters().failed();
            turn.counters().handled++;
            log.failed(cause, instance, name, "the alarm fires again in " + pause.toSeconds() + " s");
        }
    }

    /** Ends the call of a reply's function, which has no state or effects to undo. Returns whether {@code orElseSend} is to follow. */
    public boolean reply(Throwable cause, long instance, String reply, Subject function) {
        Ending ending = decide(cause, true, function);
        if (ending == Ending.FAILED) {
            turn.counters().failed();
            log.failed(cause, instance, reply, "orElseSend gets the exception, if the reply has one");
        } else {
            panics.panicOnReply(cause, instance, reply,
                    ending == Ending.HELD ? PanicScope.INSTANCE : turn.type().panicScope());
        }
        return ending == Ending.FAILED;
    }

    /** The engine itself has thrown during some work, which is a panic under each policy. */
    public void engine(Throwable cause, String work) {
        var _ = turn.run().withdraw(List.of());
        var _ = panics.panic(PanicEvidence.without(cause, work));
    }

    // The decision

    private Ending decide(Throwable cause, boolean withdrawn, Subject subject) {
        return Ending.of(withdrawn && turn.undoes() ? Policy.UNDO : Policy.PANIC, subject, Route.DIRECT,
                Thrown.of(cause, null));
    }

    private Call decide(Throwable cause, boolean withdrawn, long instance, EncodedMessage message, Subject byEnvelope,
            Route route) {
        MessageType type = message.type();
        Thrown thrown = Thrown.of(cause, type);
        Subject subject = byEnvelope == Subject.MESSAGE && type.codec().kind() == MessageCodec.Kind.QUESTION
                ? Subject.SENT_QUESTION
                : byEnvelope;
        Policy policy = Policy.of(withdrawn && turn.undoes(), turn.type().keepsOrder(), type.essential());
        return new Call(instance, message, subject, route, cause, thrown, withdrawn,
                Ending.of(policy, subject, route, thrown));
    }

    // The endings

    /**
     * Returns what an asker is to be told; null if the message is parked or dropped.
     *
     * @param letter copies the message with its envelope, to park it
     */
    private @Nullable KayException carryOut(Call call, Supplier<byte[]> letter) {
        KayException reason = switch (call.ending) {
            case REFUSED -> refuse(call);
            case FAILED -> fail(call);
            case PARKED -> keep(call, letter.get());
            case HELD -> keep(call, null);
            case DEAD_LETTER -> {
                deadLetter(call);
                yield null;
            }
            case SKIPPED -> {
                skip(call);
                yield null;
            }
            case PANICKED -> panics.panic(call.cause, call.instance, call.message.shown(blocks), call.message,
                    call.kind(), call.withdrawn);
            case POSTPONED -> throw new IllegalStateException("Only alarms are postponed");
        };
        turn.watches().failed(!call.isBirth() && (call.withdrawn || call.ending != Ending.PANICKED));
        return reason;
    }

    private RefusedException refuse(Call call) {
        RefusedException refusal = Ending.refusal(call.cause);
        turn.counters().handled++;
        if (call.isBirth()) {
            turn.dispatcher().leave();
            turn.counters().refused++;
        } else {
            rollBack(call.instance);
            if (call.thrown.breaksRule() && call.thrown != Thrown.CONFLICT) {
                log.exceeded(call.cause, call.instance, call.messageClass());
            }
        }
        if (call.subject != Subject.ASKED) {
            StepFailures.dropped(turn, call.instance, call.message.type(), refusal);
        }
        if (call.subject != Subject.ASKED && call.route != Route.BROADCAST) {
            log.unheard(refusal, call.message.type());
            handles.refused(call.instance, call.message, refusal);
        }
        return refusal;
    }

    private HandlerFailedException fail(Call call) {
        rollBack(call.instance);
        turn.counters().failed();
        turn.counters().handled++;
        if (!(call.cause instanceof Throttled)) { // the limit has its own line in the log
            log.failed(call.cause, call.instance, StoredName.of(call.messageClass()),
                    "its caller gets a HandlerFailedException");
        }
        return Answers.failure(turn, call.instance, call.message.type(), call.cause);
    }

    /** Parks a letter, or without one holds the instance. Returns the panic that keeps the message; null if it is parked. */
    private @Nullable PanickedException keep(Call call, byte @Nullable [] letter) {
        PanicRecorder.States states = panics.look(call.cause, call.instance);
        rollBack(call.instance);
        turn.counters().failed();
        Scope scope = log.enterTrace();
        try {
            if (letter != null && parking.park(turn, letter, call.cause, call.thrown.isRetried(), states.before(),
                    states.after())) {
                turn.counters().handled++;
                StepFailures.parked(turn, call.instance, call.message.type(), call.cause);
                return null;
            }
            // The evidence has no state to go back to, as the instance is rolled back already.
            PanickedException paused = panics.panic(
                    new PanicEvidence(call.cause, new Id<>(call.instance), call.message.shown(blocks), call.message,
                            call.kind(), null, states.before(), states.after()),
                    letter == null ? PanicScope.INSTANCE : PanicScope.TYPE);
            boolean ofStep = turn.steps().current() != null; // its retry would fall into a later step
            if (letter == null ? call.thrown.isRetried() && !ofStep : NoRoom.is(call.cause)) {
                held.retryLater(paused.panic());
            }
            return paused;
        } finally {
            log.leaveTrace(scope);
        }
    }

    private void deadLetter(Call call) {
        rollBack(call.instance);
        turn.counters().dead++;
        StepFailures.dropped(turn, call.instance, call.message.type(), call.cause);
        deadLetters.dead(turn.type().name(), call.instance, null, call.message.type(),
                EncodedMessage.open(call.message.letter(Envelope.MESSAGE, call.instance)), 0);
        handles.refused(call.instance, call.message, call.cause);
        if (call.thrown == Thrown.CONFLICT) {
            log.conflict(call.cause, call.instance);
        } else {
            log.exceeded(call.cause, call.instance, call.messageClass());
        }
    }

    private void skip(Call call) {
        rollBack(call.instance);
        if (turn.undoes()) {
            turn.counters().failed();
        }
        log.skipped(call.cause, call.instance, call.messageClass());
    }

    private void tell(@Nullable KayException reason, Block block, int question, boolean essential) {
        MessageType asked = messages.of(Envelope.tag(block, question));
        int asker = Envelope.asker(block, question);
        long number = Envelope.number(block, question);
        switch (reason) {
            case RefusedException refusal -> answers.refused(asked, asker, number, refusal);
            case HandlerFailedException failure -> answers.failed(asked, asker, number, failure);
            case PanickedException panic -> answers.panicked(asked, asker, number, essential, panic);
            case null, default -> answers.failed(asked, asker, number);
        }
    }

    private void rollBack(long instance) {
        turn.undo(store.find(instance));
        turn.dispatcher().leave();
    }

    /** Removes an instance whose birth has begun. Messages that have waited for the birth become dead letters. */
    public void abortBirth(long id) {
        int row = store.find(id);
        if (row != InstanceStore.NONE) {
            RowView before = turn.watches().before(id); // the retry of a birth that has panicked
            store.remove(row);
            turn.watches().changed(id, "the end of its birth", before, true);
        } else if (store.unborn(id)) {
            store.decline(id);
        }
        waitlist.born(id);
    }

    /** Panics if an effect of a successful call of this turn could not be carried out, as that call cannot be undone any more. */
    public void endTurn() {
        held.endTurn();
        Throwable lost = turn.runner().call().takeLost();
        if (lost != null) {
            var _ = panics.panic(PanicEvidence.without(lost, "an effect that had waited for the end of its call"),
                    PanicScope.TYPE);
        }
    }
}
