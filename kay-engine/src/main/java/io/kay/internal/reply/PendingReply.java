package io.kay.internal.reply;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Message;
import io.kay.NoSuchInstanceException;
import io.kay.Reply;
import io.kay.World;
import io.kay.internal.guard.StoredName;
import io.kay.internal.guard.Text;
import io.kay.internal.guard.UserCode;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.Registry;
import io.kay.message.Step;
import io.kay.message.TraceContext;

/**
 * A reply that a handler waits for, and the messages to send when it comes. It belongs to the handler's partition,
 * which reuses a few completed replies for later asks. Those asks allocate no object.
 *
 * @param <R> type of the value
 */
public final class PendingReply<R> implements Reply<R> {

    private static final Logger LOG = LoggerFactory.getLogger(Reply.class);

    private final Asker partition;
    private final @Nullable ReplyLog<PendingReply<?>> log;
    /** Null unless the type expires. */
    private final @Nullable AwaitedReplies byAsker;
    /** Takes the outcome, if there is a log. */
    private ReplyLog.@Nullable Awaited awaited;
    /** The turn of the partition in which it was requested. */
    private long turn;
    /** Class of the question, null for offloaded work. */
    private @Nullable Class<?> question;
    private long askedOf;
    /** The instance whose handler waits. */
    private long asker;
    private boolean essential;
    private long timeoutNanos;

    private long number;
    private long valueRecipient;
    private long failureRecipient;
    /** Null where an id names the recipient. */
    private @Nullable KeyAddress<?> valueKey;
    private @Nullable KeyAddress<?> failureKey;
    private @Nullable Function<? super R, ?> onValue;
    private @Nullable Function<? super Throwable, ?> onFailure;
    /** The message made by {@link #onFailure}, if it is always the same. */
    private @Nullable Object failureMessage;
    /** Learns of a failure if there is no {@link #onFailure}. */
    private @Nullable Consumer<Throwable> unheard;
    /** The context of the handler that waits. An answer may come in another one, or in none. */
    @Nullable TraceContext trace;
    /** The step that waits for it, if the handler belongs to one. */
    private @Nullable Step step;
    /** The number of its {@link PendingReplies.Delivery}, if it has one. */
    long delivery;

    /** A reply not yet in use. */
    PendingReply(Asker partition, @Nullable ReplyLog<PendingReply<?>> log, @Nullable AwaitedReplies byAsker) {
        this.byAsker = byAsker;
        this.log = log;
        this.partition = partition;
    }

    /**
     * Records that a handler asks now.
     *
     * @param instance id bits of the asking instance
     * @param askedFor class of the question, null for offloaded work
     * @param recipient id bits of the recipient
     * @param alsoInPanic whether the reply comes even while the system is paused
     * @param nanos timeout in nanoseconds
     */
    public void expect(long instance, @Nullable Class<?> askedFor, long recipient, boolean alsoInPanic, long nanos) {
        turn = partition.turnNumber();
        asker = instance;
        question = askedFor;
        askedOf = recipient;
        essential = alsoInPanic;
        timeoutNanos = nanos;
        if (askedFor != null && partition.steps().current() != null) { // a step waits for no offloaded work
            step = partition.steps().waits();
        }
        if (log != null) {
            awaited = log.expect(this);
        }
        if (byAsker != null) {
            byAsker.add(this);
        }
    }

    ReplyLog.@Nullable Awaited awaited() {
        return awaited;
    }

    /** As {@link #what}, with the full name of the class. */
    public String subject() {
        return question == null ? what() : StoredName.of(question);
    }

    /** The class of the question of a reply that an answer completes. */
    Class<?> question() {
        return Objects.requireNonNull(question);
    }

    public boolean isOffloaded() {
        return question == null;
    }

    public boolean sendsOnValue() {
        return onValue != null;
    }

    public boolean sendsOnFailure() {
        return onFailure != null;
    }

    @Override
    public <A> Reply<R> thenSend(Id<A> to, Function<? super R, ? extends Message<? super A>> message) {
        requireHere();
        CaptureCheck.requireNone(message, "thenSend");
        valueRecipient = to.bits();
        valueKey = null;
        onValue = message;
        return this;
    }

    @Override
    public <A> Reply<R> orElseSend(Id<A> to, Function<? super Throwable, ? extends Message<? super A>> message) {
        requireHere();
        CaptureCheck.requireNone(message, "orElseSend");
        failureRecipient = to.bits();
        failureKey = null;
        onFailure = message;
        failureMessage = null;
        return this;
    }

    /** A message as it is now, for sending it when this reply fails. */
    @SuppressWarnings("unchecked") // a copy has the class of its original
    public <M> M frozen(M message) {
        requireHere();
        return (M) partition.frozen(message);
    }

    @Override
    public <A> Reply<R> orElseSend(Id<A> to, Message<? super A> message) {
        Object frozen = frozen(message);
        failureRecipient = to.bits();
        failureKey = null;
        onFailure = _ -> frozen;
        failureMessage = frozen;
        return this;
    }

    @Override
    public <A> Reply<R> thenSend(KeyAddress<A> to, Function<? super R, ? extends Message<? super A>> message) {
        partition.requireKey(to);
        thenSend(Id.<A>none(), message);
        valueKey = to;
        return this;
    }

    @Override
    public <A> Reply<R> orElseSend(KeyAddress<A> to,
            Function<? super Throwable, ? extends Message<? super A>> message) {
        partition.requireKey(to);
        orElseSend(Id.<A>none(), message);
        failureKey = to;
        return this;
    }

    @Override
    public <A> Reply<R> orElseSend(KeyAddress<A> to, Message<? super A> message) {
        partition.requireKey(to);
        orElseSend(Id.<A>none(), message);
        failureKey = to;
        return this;
    }

    /** The function given to {@code orElseSend} always returns this {@link #frozen} message, so it can be stored. */
    public void alwaysFailsWith(Object message) {
        failureMessage = message;
    }

    /** Adds an action for a failure for which the handler sends nothing. */
    public void ifUnheard(Consumer<Throwable> action) {
        unheard = unheard == null ? action : unheard.andThen(action);
    }

    private void requireHere() {
        if (turn != partition.turnNumber() || !partition.isCurrentThread()) {
            throw new IllegalStateException("A Reply can be used only in the handler that asked");
        }
    }

    /** The number under which it is pending. */
    public long number() {
        return number;
    }

    public void number(long given) {
        number = given;
    }

    /** Id bits of the asking instance. */
    public long asker() {
        return asker;
    }

    long askedOf() {
        return askedOf;
    }

    boolean essential() {
        return essential;
    }

    long timeoutNanos() {
        return timeoutNanos;
    }

    /** The question, for log and error messages. */
    public String what() {
        return question == null ? "offloaded work" : question.getSimpleName();
    }

    /** Sends the message for the value. This object may then be reused for another reply. */
    void succeed(@Nullable R value, World world) {
        Step before = enterStep();
        try {
            sendValue(value, world);
        } finally {
            partition.steps().enter(before);
        }
    }

    /** An answer may come in another step than that of its question, or in none. Returns the step to go back to. */
    private @Nullable Step enterStep() {
        Step before = partition.steps().current();
        if (step != null) {
            partition.steps().enter(step);
        }
        return before;
    }

    private void sendValue(@Nullable R value, World world) {
        Function<? super R, ?> function = onValue;
        Function<? super Throwable, ?> otherwise = onFailure;
        forget();
        try {
            if (function != null && valueKey != null) { // apart, as this message becomes an object
                sendByKey(valueKey, message(function, value), world);
            } else if (function != null) {
                send(valueRecipient, message(function, value), world);
            }
        } catch (Throwable thrown) { // any of them: JVM errors are failures too
            boolean goesOn = partition.thenSendThrew(thrown, asker, "reply to " + what());
            if (goesOn && otherwise != null) {
                onFailure = otherwise;
                fail(thrown, world);
            } else if (goesOn) {
                partition.unheard(thrown, asker, what());
            }
        }
    }

    /** Sends the message for a failure. This object may then be reused for another reply. */
    void fail(Throwable reason, World world) {
        Step before = enterStep();
        try {
            sendFailure(reason, world);
        } finally {
            partition.steps().enter(before);
        }
    }

    private void sendFailure(Throwable reason, World world) {
        Function<? super Throwable, ?> function = onFailure;
        Consumer<Throwable> otherwise = unheard;
        if (function == null && step != null && !hasDied(reason)) {
            partition.unheard(reason, asker, what());
        }
        forget();
        if (function != null && failureKey != null) {
            sendByKey(failureKey, message(function, reason), world);
        } else if (function != null) {
            send(failureRecipient, message(function, reason), world);
        } else {
            UserCode.log(
                    () -> LOG.warn("No reply to {}, and nothing to send instead: {}", what(), Text.of(reason)));
            if (otherwise != null) {
                otherwise.accept(reason);
            }
        }
    }

    /** Agents die at any time, so that is no failure of a step. A missing key may be a mistake. */
    private boolean hasDied(Throwable reason) {
        return reason instanceof NoSuchInstanceException && !KeySuffix.isNamedBy(askedOf);
    }

    void forget() {
        if (step != null) {
            partition.steps().done(step);
            step = null;
        }
        onValue = null;
        onFailure = null;
        failureMessage = null;
        unheard = null;
    }

    /** The part of this reply that a snapshot needs. */
    Unanswered unanswered() {
        return new Unanswered(what(), failureRecipient, failureKey, onFailure, failureMessage);
    }

    /**
     * A reply that a handler was waiting for when a snapshot was taken.
     *
     * @param what the question
     * @param recipient id bits of the recipient of the failure
     * @param key names the recipient instead, unless it is null
     * @param onFailure makes the message from the failure, on any thread; null to send nothing
     * @param fixed the message if it does not depend on the failure, else null
     */
    public record Unanswered(String what, long recipient, @Nullable KeyAddress<?> key,
            @Nullable Function<? super Throwable, ?> onFailure, @Nullable Object fixed) {

        /** The message with an envelope for its recipient. It is a dead letter later if that has no handler. */
        public byte[] letter(EncodedMessage message, Registry registry) {
            if (key == null) {
                return message.letter(Envelope.MESSAGE, recipient);
            }
            KeyedRecipient to = registry.recipient(key);
            return message.before(to.suffix()).letter(Envelope.MESSAGE, to.to());
        }

        /** The message for a reason. Call only if there is one to send. */
        public Object message(Throwable reason) {
            return PendingReply.message(Objects.requireNonNull(onFailure), reason);
        }
    }

    @SuppressWarnings("unchecked") // the method that took the function checked the types
    private static void send(long to, Object message, World world) {
        world.send(new Id<>(to), (Message<Object>) message);
    }

    @SuppressWarnings("unchecked") // as above
    private static void sendByKey(KeyAddress<?> to, Object message, World world) {
        world.send(to, (Message<Object>) message);
    }

    @SuppressWarnings("NullAway") // null is a valid value
    private static <V> Object message(Function<? super V, ?> function, @Nullable V value) {
        try {
            return Objects.requireNonNull(function.apply(value),
                    "The function given to thenSend or orElseSend returned null; return a message");
        } catch (NullPointerException e) {
            throw new IllegalStateException(
                    "The function that makes a message from a reply threw or returned null. State is accessible"
                            + " only while a handler runs: copy the values it needs into local variables first",
                    e);
        }
    }
}
