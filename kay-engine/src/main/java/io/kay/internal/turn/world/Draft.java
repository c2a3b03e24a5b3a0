package io.kay.internal.turn.world;

import java.lang.foreign.Arena;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.internal.dispatch.plain.CallChecks;
import io.kay.internal.dispatch.plain.CallWriter;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.message.Block;

/**
 * The call that a handler's lambda makes on an instance of one plain class, until it is sent. The call is not written
 * straight to the outbox, because the lambda may still throw, make a second call or send something else. One worker only.
 */
final class Draft<A> extends CallWriter<A> {

    /** A larger message is kept as an object, which costs little beside its bytes. */
    private static final int CAPACITY = 512;
    private static final int UNWRITTEN = -1;

    /** What the number of a recipient means. They are no enum, as storing a reference costs more than storing a number. */
    static final int TO_ID = 0;
    static final int TO_LONG_KEY = 1;
    static final int TO_INT_KEY = 2;
    static final int TO_NEWBORN = 3;

    private final Class<A> type;
    private final Outbox outbox;
    private final Registry registry;
    private final MessageTypes messages;
    private final CallChecks checks;
    /** Outside the heap like all blocks, so that the JIT sees one kind of memory in the codecs. */
    private final Block payload = new Block(Arena.ofAuto().allocate(CAPACITY));
    /** Null unless a number is the whole key, and the birth at a first use, if any, consists of that number. */
    private final @Nullable RegisteredType<?> numbered;
    private final boolean hasLongKey;
    private final @Nullable MessageType firstUse;
    private @Nullable Draft<A> inner;

    private int addressing;
    private long number;
    private short tag;
    private int length = UNWRITTEN;

    Draft(Class<A> type, Outbox outbox, Registry registry, CallChecks checks) {
        super(type);
        this.type = type;
        this.outbox = outbox;
        this.registry = registry;
        this.messages = registry.messages();
        this.checks = checks;
        RegisteredType<?> keyed = registry.types()
                .stream()
                .filter(known -> known.type() == type && known.isNumber(0))
                .findAny()
                .orElse(null);
        Object birth = keyed == null ? null : firstUse(0);
        this.hasLongKey = keyed != null && keyed.isNumber(0L);
        this.firstUse = birth == null ? null : messages.of(birth);
        this.numbered = firstUse == null || firstUse.size() == (hasLongKey ? Long.BYTES : Integer.BYTES) ? keyed : null;
    }

    /** This draft, or another one if the caller runs within its lambda. */
    Draft<A> unused() {
        if (!isOpen()) {
            return this;
        }
        if (inner == null) {
            inner = new Draft<>(type, outbox, registry, checks);
        }
        return inner.unused();
    }

    /** Returns the parameter for a lambda. {@link #close} must follow. */
    A open(Class<?> lambda, int how, long to) {
        addressing = how;
        number = to;
        length = UNWRITTEN;
        return open(lambda);
    }

    /** HotSpot should inline it into the reference, for the reasons that {@link Outbox#find} gives. */
    @Override
    public boolean write(Object message) {
        boolean expected = addressing == TO_NEWBORN ? message instanceof Spawning : message instanceof Question;
        if (!expected || !awaitsCall() || checks.covers(message.getClass())) {
            return false;
        }
        MessageType sent = outbox.find(message);
        if (sent.size() == MessageCodec.VARIABLE ? sent.runsUserCode() || sent.bound(message) > CAPACITY
                : sent.size() > CAPACITY) {
            return false;
        }
        requireRightLambda(message.getClass());
        length = sent.untyped().write(message, payload, 0);
        tag = sent.tag();
        return true;
    }

    @Override
    protected @Nullable Class<?> written() {
        return length == UNWRITTEN ? null : messages.of(tag).codec().type();
    }

    @Override
    protected void unwrite() {
        length = UNWRITTEN;
    }

    @Override
    protected @Nullable Object recipient() {
        return switch (addressing) {
            case TO_ID -> new Id<>(number);
            case TO_LONG_KEY -> Long.valueOf(number);
            case TO_INT_KEY -> Integer.valueOf((int) number);
            default -> null;
        };
    }

    /** Whether {@link #send} or {@link #spawn} can take the call. Otherwise, {@link #take} gives it as an object. */
    boolean isReady() {
        return length != UNWRITTEN && (addressing == TO_ID || addressing == TO_NEWBORN
                || (numbered != null && (hasLongKey || addressing == TO_INT_KEY)));
    }

    Object take() {
        return length == UNWRITTEN ? takeKept() : messages.of(tag).untyped().read(payload, 0);
    }

    /** The type of the message that is ready. */
    MessageType message() {
        return messages.of(tag);
    }

    /** The type of the birth that goes with the message that is ready; null if none does. */
    @Nullable
    MessageType birth() {
        return addressing == TO_ID ? null : firstUse;
    }

    void send() {
        if (addressing == TO_ID || numbered == null) {
            outbox.sendPayload(number, message(), payload, length);
        } else {
            outbox.sendPayload(numbered, number, firstUse, message(), payload, length);
        }
    }

    /** Returns the bits of the id. */
    long spawn() {
        return outbox.spawnPayload(message(), payload, length);
    }
}
