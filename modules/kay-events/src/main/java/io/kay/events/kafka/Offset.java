package io.kay.events.kafka;

import java.util.List;
import java.util.UUID;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.events.inbound.Addressed;
import io.kay.events.inbound.StoredMessage;
import io.kay.events.inbound.StoredMessages;
import io.kay.events.runtime.Reasons;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.internal.guard.UsesReserve;

/**
 * How far one consumer group has read one partition. One call sends the messages of some records and raises the offset, so
 * a commit has both or neither.
 *
 * <p>Offsets have gaps, from compaction and transactions, so it cannot tell that records are missing. Each consumer must
 * begin at or before the offset, and offer a piece only when the one before is taken. Then any number may do so at once.
 */
@ActorType(name = "KayKafkaOffset")
@OnFailure(FailurePolicy.UNDO)
public abstract class Offset implements Actor<Offset> {

    /** It has the topic's id, as one that is made anew under its name counts from zero. */
    record Name(String group, UUID topic, int partition) {}

    @UsesReserve
    record Open(@Key Name name) implements KeyedSpawning<Offset> {}

    record Entry(long offset, StoredMessage message) {}

    /**
     * A piece of a batch. The answer is empty if all of it is taken, and otherwise says why not.
     *
     * @param entries in the order of their offsets
     * @param end the offset after the piece
     * @param refused whether the record at the end goes to the listener's error handler
     */
    record Take(List<Entry> entries, long end, boolean refused) implements Question<Offset, String> {}

    @Essential
    record Look() implements Question<Offset, Status> {}

    record Status(long next, boolean refused) {}

    /** Is answered when all before it is durable, even if other answers do not wait for that. */
    record Flush() implements Question<Offset, Boolean> {}

    record Flushed(Answer<Boolean> answer) implements Message<Offset> {}

    private final StoredMessages messages;

    Offset(StoredMessages messages) {
        this.messages = messages;
    }

    @Key
    abstract Name name();

    /** All records below this offset are done. */
    abstract long next();

    abstract void next(long value);

    /** Whether the record at that offset was given to the error handler, which may have set it aside. */
    abstract boolean refused();

    abstract void refused(boolean value);

    @Spawn
    void open(Open open) {}

    @Receive
    String take(Take piece, World world) {
        for (Entry entry : piece.entries()) {
            if (entry.offset() >= next()) {
                Addressed message;
                try {
                    message = messages.read(entry.message());
                } catch (RuntimeException e) { // the consumer runs another version
                    advance(entry.offset(), false);
                    return Reasons.of(e);
                }
                message.send(world);
            }
        }
        advance(piece.end(), piece.refused());
        return "";
    }

    private void advance(long offset, boolean refused) {
        if (offset >= next()) {
            next(offset);
            refused(refused);
        }
    }

    @Receive
    Status look(Look look) {
        return new Status(next(), refused());
    }

    @Receive
    void flush(Flush flush, Answer<Boolean> answer, World world) {
        world.offload(() -> true).thenSend(id(), _ -> new Flushed(answer)); // offloaded work waits for its commit
    }

    @Receive
    void flushed(Flushed flushed, World world) {
        world.answer(flushed.answer(), true);
    }
}
