package io.kay.internal.turn;

import java.time.Duration;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.kay.LimitExceededException;
import io.kay.ListFullException;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.internal.lifecycle.Pauses;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;

/**
 * What becomes of a call whose handler throws. {@link #of} decides that, and {@code FailedCalls} carries it out.
 *
 * <p>Each ending rolls the instance back and withdraws what the call has sent. In a replay nothing is withdrawn, and
 * {@link #PANICKED} leaves the instance as it is. After a birth, an instance exists only if the ending is {@link #HELD} or
 * {@link #PANICKED}.
 */
public enum Ending {

    /** The asker gets a {@link RefusedException}, and a request id remembers it. Without an asker, the log gets it. */
    REFUSED,
    /** The asker gets a {@code HandlerFailedException}, or {@code orElseSend} the exception. The request may be repeated. */
    FAILED,
    /** The message waits for a {@linkplain #pause retry}, and later ones go on. If it cannot be parked, a panic pauses its type. */
    PARKED,
    /** A panic of this instance alone keeps the message for a {@linkplain #pause retry}, and later ones wait behind it. */
    HELD,
    /** The alarm fires again after a pause. It is not parked, as a later message must be able to cancel it. */
    POSTPONED,
    /** The message becomes a dead letter. A panic would let any client pause the system with a long text. */
    DEAD_LETTER,
    /** The message of a browser is logged and dropped. Nothing has acknowledged it, and no browser may pause anything. */
    SKIPPED,
    /** A panic keeps the message, and the panic scope of the type is paused until an operator resumes it. */
    PANICKED;

    /** How often a parked or held message is retried. After that, each start retries it once. */
    public static final int RETRIES = 3;
    private static final Pauses PAUSES = new Pauses(Duration.ofSeconds(1), 10, Duration.ofMinutes(1));
    private static final Duration PAUSE_WITHOUT_ROOM = Duration.ofSeconds(5);

    /** The policy that applies to one call. */
    public enum Policy {
        PANIC, UNDO, KEEP_ORDER;

        /**
         * An essential message keeps no order: no pause holds such messages back, so each would add a panic.
         *
         * @param undoes false if the type has the policy panic, or if the engine has failed outside a call
         */
        public static Policy of(boolean undoes, boolean keepsOrder, boolean essential) {
            return !undoes ? PANIC : keepsOrder && !essential ? KEEP_ORDER : UNDO;
        }
    }

    /** What was being handled. */
    public enum Subject {
        /** A question or a birth whose outcome somebody waits for. */
        ASKED,
        MESSAGE,
        /** A question that was only sent, so that nobody hears a refusal. */
        SENT_QUESTION,
        /** A birth without a key. Its id is in use already, and a retry from the parking gets another. */
        BIRTH,
        /** A birth with a key. It is parked together with the message that was sent with it, if any. */
        KEYED_BIRTH,
        ALARM,
        THEN_SEND,
        /** The function of {@code orElseSend}. It has no message that could be retried. */
        OR_ELSE_SEND
    }

    /** How the subject has reached the instance. */
    public enum Route {
        DIRECT, BROADCAST, BROWSER
    }

    /** The kinds of exceptions that end differently. */
    public enum Thrown {
        REFUSAL,
        /** A value that the message may have brought does not fit, or a list is full. */
        LIMIT,
        /** The request id was used with other content. */
        CONFLICT,
        /** The handler would end an instance that still owes something. */
        GUARDED_DEATH,
        /** The handler was not called, so there is nothing to withdraw under any policy. */
        SET_ASIDE,
        /** The instance remembers too many requests. A retry within a minute would find as many. */
        FULL_REQUEST_TABLE,
        /** A lack of memory or a broken JVM, which is not the fault of the message. */
        JVM_ERROR,
        OTHER;

        /** Sorts an exception. The message is null for an alarm or a reply. */
        public static Thrown of(Throwable thrown, @Nullable MessageType handled) {
            boolean hasRequestId = handled != null && handled.codec().requestIdName() != null;
            boolean bringsValues = handled != null && handled.size() == MessageCodec.VARIABLE;
            return switch (thrown) {
                case RequestConflictException _ -> hasRequestId ? CONFLICT : REFUSAL;
                case RefusedException _ -> REFUSAL;
                case ListFullException _,LimitExceededException.Violation _ -> LIMIT;
                case LimitExceededException _ -> hasRequestId || bringsValues ? LIMIT : OTHER;
                case GuardedDeaths.Refused _ -> GUARDED_DEATH;
                case SetAsideException _ -> SET_ASIDE;
                case FullRequestTableException _ -> FULL_REQUEST_TABLE;
                case StackOverflowError _ -> OTHER;
                case VirtualMachineError _ -> JVM_ERROR;
                default -> OTHER;
            };
        }

        /** Whether a rule of kay has refused the call, and not its handler. */
        public boolean breaksRule() {
            return this == LIMIT || this == CONFLICT || this == GUARDED_DEATH;
        }

        public boolean refuses() {
            return this == REFUSAL || breaksRule();
        }

        /** Whether kay retries a parked or held message by itself. Otherwise it waits for an operator. */
        public boolean isRetried() {
            return this == OTHER || this == JVM_ERROR;
        }
    }

    public static Ending of(Policy policy, Subject subject, Route route, Thrown thrown) {
        if (route == Route.BROWSER && thrown != Thrown.JVM_ERROR) {
            Ending ending = withoutUndo(subject, route, thrown);
            return ending == PANICKED ? SKIPPED : ending;
        }
        if (policy == Policy.PANIC && thrown != Thrown.SET_ASIDE) {
            return withoutUndo(subject, route, thrown);
        }
        Ending kept = policy == Policy.KEEP_ORDER ? HELD : PARKED;
        return switch (subject) {
            case ASKED -> thrown.refuses() ? REFUSED : FAILED;
            case MESSAGE, SENT_QUESTION, KEYED_BIRTH -> kept;
            case BIRTH -> thrown.refuses() ? PARKED : HELD;
            case ALARM -> POSTPONED;
            case THEN_SEND -> FAILED;
            case OR_ELSE_SEND -> HELD;
        };
    }

    private static Ending withoutUndo(Subject subject, Route route, Thrown thrown) {
        if (!thrown.refuses()) {
            return PANICKED;
        }
        return switch (subject) {
            case ASKED, BIRTH, KEYED_BIRTH -> REFUSED;
            case MESSAGE -> thrown.breaksRule() ? DEAD_LETTER : PANICKED;
            case SENT_QUESTION -> thrown.breaksRule() && route != Route.BROADCAST ? DEAD_LETTER : REFUSED;
            case ALARM -> thrown == Thrown.GUARDED_DEATH ? POSTPONED : PANICKED;
            case THEN_SEND, OR_ELSE_SEND -> PANICKED;
        };
    }

    /**
     * The pause before the next retry of a parked or held message; empty if its retries are used up.
     *
     * @param noRoom whether it has met {@code kay.memory-limit}. Then it is retried until there is room
     */
    public static Optional<Duration> pause(int failures, boolean noRoom) {
        return noRoom ? Optional.of(PAUSE_WITHOUT_ROOM)
                : failures <= RETRIES ? Optional.of(PAUSES.after(failures)) : Optional.empty();
    }

    /** What the asker gets for an exception that {@linkplain Thrown#refuses refuses}. */
    public static RefusedException refusal(Throwable thrown) {
        if (thrown instanceof RefusedException already) {
            return already;
        }
        RefusedException refusal = new RefusedException(String.valueOf(thrown.getMessage()));
        refusal.initCause(thrown);
        return refusal;
    }
}
