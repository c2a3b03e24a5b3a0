package io.kay.internal.link.guest;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.door.Input;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.message.Block;

/**
 * One page of a browser, as the engine sees it: a domain of its own. It sends by one thread at a time; all other methods
 * may be called by any thread.
 */
public final class Guest {

    /** How many questions of the server may wait for answers of one guest. */
    private static final int MOST_ASKED = 256;
    private static final byte[] NO_DESCRIPTION = {};

    private final GuestHost host;
    private final GuestNumbers.Use use;
    private final Set<Integer> hosted;
    /** Set before the guest can be reached; volatile, as the thread that delivers finds the guest without a lock. */
    private volatile @Nullable Receiver receiver;
    /** Written under the lock of the outbox through which the guest sends; volatile for {@link #expect}. */
    private volatile boolean gone;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, Asked> asked = new ConcurrentHashMap<>();

    /**
     * Gets what the server sends to one guest. One thread delivers to all guests, so no method may wait. What lies in the
     * block is valid only during the call.
     */
    public interface Receiver {

        /**
         * A message to one instance, or to all instances of a type or trait at this guest.
         *
         * @param to the address
         * @param at offset of the payload
         * @param bytes length of the payload
         */
        void message(MessageType type, long to, Block block, int at, int bytes);

        /**
         * A question to one instance, to be answered by {@link Guest#answer}.
         *
         * @param number stands for the question
         */
        void question(MessageType type, long to, long number, Block block, int at, int bytes);

        /**
         * The answer to a question of this guest.
         *
         * @param number the guest's number of the question
         * @param outcome what the payload is, such as {@link Envelope#ANSWERED}
         */
        void answer(long number, byte outcome, Block block, int at, int bytes);

        /** The instances were told that this guest is gone, so it must begin anew. */
        default void dismissed() {}
    }

    /** What became of something that a guest sent. */
    public enum Outcome {
        /** It is on its way. */
        SENT,
        /** No instance that the guest can reach has this address and understands it. */
        NOBODY,
        /** The instance is paused by a panic, and answers nothing. */
        PANICKED,
        /** The inbox is full. */
        FULL,
        /** The guest is gone. */
        GONE
    }

    /** A question of the server to this guest. */
    record Asked(MessageType type, long number, int asker) {}

    Guest(GuestHost host, GuestNumbers.Use use, Set<Integer> hosted) {
        this.host = host;
        this.use = use;
        this.hosted = Set.copyOf(hosted);
    }

    /** The number of its domain. */
    public int domain() {
        return use.number();
    }

    /** Counts how often the number of its domain was used. */
    public int incarnation() {
        return use.incarnation();
    }

    GuestNumbers.Use use() {
        return use;
    }

    /** Whether an address names one instance of this guest, not one of an earlier guest with the same number. */
    public boolean owns(long id) {
        return Id.domain(id) == use.number() && Id.slot(id) != Id.ALL_SLOTS && Id.incarnation(id) == use.incarnation();
    }

    /** Whether a message to this address is for this guest. */
    boolean isMeant(long to) {
        return owns(to) || (Id.slot(to) == Id.ALL_SLOTS && hosted.contains(Id.type(to)));
    }

    @Nullable
    Receiver receiver() {
        return receiver;
    }

    /** Lets messages reach the guest from now on. */
    public void join(Receiver messages) {
        receiver = messages;
        host.join(this);
    }

    boolean isGone() {
        return gone;
    }

    void end() {
        gone = true;
    }

    // What it sends

    /**
     * Sends a message to one instance of the server.
     *
     * @param payload checked bytes
     */
    public Outcome send(long to, MessageType type, byte[] payload) {
        return host.send(this, new Input(Envelope.MESSAGE, to, EncodedMessage.checked(type, payload), true), 0);
    }

    /**
     * Asks one instance of the server. The {@link Receiver} gets the answer.
     *
     * @param number stands for the question in the answer
     * @param payload checked bytes
     */
    public Outcome ask(long to, MessageType type, long number, byte[] payload) {
        return host.send(this, new Input(Envelope.QUESTION, to, EncodedMessage.checked(type, payload), true), number);
    }

    /** Notes a question of a server. Returns its number for the guest, 0 if too many are open or the guest is gone. */
    long expect(Asked question) {
        if (asked.size() >= MOST_ASKED) {
            return 0;
        }
        long number = numbers.incrementAndGet();
        asked.put(number, question);
        return gone && asked.remove(number) != null ? 0 : number; // else refuseAll has seen it
    }

    /** Tells the askers of other domains that no answer will come, as the guest is gone. */
    void refuseAll() {
        asked.forEach((number, question) -> {
            if (Envelope.isAway(question.asker())) {
                answer(number, Envelope.NO_INSTANCE, NO_DESCRIPTION);
            }
        });
    }

    /** The class of the question that the guest is to answer, null if there is none with this number. */
    public @Nullable MessageType asked(long number) {
        Asked question = asked.get(number);
        return question == null ? null : question.type();
    }

    /**
     * Answers a question of the server, once.
     *
     * @param outcome what the payload is, such as {@link Envelope#ANSWERED}
     * @param payload checked bytes
     * @return false if nobody waits for it
     */
    public boolean answer(long number, byte outcome, byte[] payload) {
        Asked question = asked.remove(number);
        if (question != null) {
            host.answer(use.number(), question, outcome, payload);
        }
        return question != null;
    }

    /**
     * The guest is gone for good. Messages to it become dead letters, questions to it fail, and all instances with the
     * trait {@link io.kay.domain.DomainListener} are told. Does nothing if it is gone already.
     */
    public void leave() {
        host.leave(this);
    }
}
