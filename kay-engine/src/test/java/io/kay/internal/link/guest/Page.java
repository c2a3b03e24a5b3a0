package io.kay.internal.link.guest;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.internal.link.guest.Guest.Outcome;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.message.Block;

/** A page without a browser: notes what it receives, and answers 42 unless told not to. */
final class Page implements Guest.Receiver {

    static final int ANSWER = 42;
    /** Noted for a question that it does not answer. */
    static final String UNANSWERED = "question";

    final Guest guest;
    final List<Object> received = new CopyOnWriteArrayList<>();
    /** Volatile: set by the test, read by the thread that delivers. */
    volatile boolean answers = true;
    private final GuestHost gate;

    Page(Engine system) {
        this.gate = system.guests().orElseThrow();
        int watchers = Id.type(gate.registry().all(Watcher.class).bits());
        this.guest = Objects.requireNonNull(gate.admit(Set.of(watchers)));
        guest.join(this);
    }

    /** The id of its instance with a number. */
    Id<Watcher> watcher(int number) {
        int slot = (guest.incarnation() >>> 4) << 16 | number;
        int version = (guest.incarnation() & 15) << 8 | 1;
        return new Id<>(Id.bits(guest.domain(), Id.type(gate.registry().all(Watcher.class).bits()), slot, version));
    }

    Outcome send(Id<?> to, Object message) {
        MessageType type = gate.registry().messages().of(message);
        return guest.send(to.bits(), type, bytes(type, message));
    }

    Outcome ask(Id<?> to, Object question, long number) {
        MessageType type = gate.registry().messages().of(question);
        return guest.ask(to.bits(), type, number, bytes(type, question));
    }

    private static byte[] bytes(MessageType type, Object message) {
        byte[] bytes = new byte[type.bound(message)];
        return java.util.Arrays.copyOf(bytes, type.untyped().write(message, EncodedMessage.open(bytes), 0));
    }

    @Override
    public void message(MessageType type, long to, Block block, int at, int bytes) {
        received.add(type.untyped().read(block, at));
    }

    @Override
    public void question(MessageType type, long to, long number, Block block, int at, int bytes) {
        if (answers) {
            byte[] answer = new byte[Integer.BYTES];
            type.question().writeAnswer(ANSWER, EncodedMessage.open(answer), 0);
            guest.answer(number, Envelope.ANSWERED, answer);
        } else {
            received.add(UNANSWERED);
        }
    }

    @Override
    public void answer(long number, byte outcome, Block block, int at, int bytes) {
        received.add(number + ": " + (outcome == Envelope.ANSWERED ? block.getInt(at) : "outcome " + outcome));
    }
}
