package io.kay.internal.transaction;

import java.time.Duration;
import java.util.UUID;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.hidden.Hidden;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.message.AnswerHandles;
import io.kay.internal.turn.request.RequestHash;

/**
 * The built-in actor type behind generated keys. An entry is the counter of one actor type, and holds its next free
 * number. Or it is the receipt of one request, and holds the components of {@link Keep}.
 */
@OnFailure(FailurePolicy.UNDO)
@ActorType(name = KeyEntry.NAME)
public abstract class KeyEntry implements Actor<KeyEntry> {

    static final String NAME = "KayGeneratedKey";
    public static final ActorTypeDefinition<KeyEntry> TYPE = ActorTypeDefinitions.of(KeyEntry.class);

    private static final Duration KEEP = Duration.ofHours(24);

    KeyEntry() {}

    @Key
    abstract UUID digest();

    /** A hash can confirm the guess of a hidden argument. */
    @Hidden
    abstract LongList numbers();

    public record Open(@Key UUID digest) implements KeyedSpawning<KeyEntry> {}

    /** Answers with the first number of a block. */
    public record Reserve(long atLeast, long count) implements Question<KeyEntry, long[]> {}

    /** Fills a receipt with the two halves of the key, and with hashes of the call's name, schema and content. */
    public record Keep(long high, long low, long name, long schema, @Hidden long content)
            implements Question<KeyEntry, long[]> {}

    public record Read() implements Question<KeyEntry, long[]> {}

    public record Forget() implements Question<KeyEntry, long[]> {}

    @Spawn
    void open(Open open) {}

    /** Drops a {@link Reserve} that a restart has left without its asker. */
    @Receive
    void reserve(Reserve reserve, Answer<long[]> answer, World world) {
        if (answer.equals(AnswerHandles.unasked())) {
            return;
        }
        long first = Math.max(reserve.atLeast, numbers().isEmpty() ? 0 : numbers().removeAt(0));
        numbers().add(first + reserve.count);
        world.answer(answer, new long[] {first});
    }

    @Receive
    long[] keep(Keep keep, World world) {
        for (long number : new long[] {keep.high, keep.low, keep.name, keep.schema, keep.content}) {
            numbers().add(number);
        }
        var _ = world.sendAfter(KEEP, id(), new Forget());
        return new long[0];
    }

    @Receive
    long[] read(Read read) {
        return numbers().toArray();
    }

    @Receive
    Fate forget(Forget forget, Answer<long[]> answer, World world) {
        world.answer(answer, new long[0]);
        return Fate.DIE;
    }

    /** The key of a receipt, or with an empty request id that of the counter. It is a stored format. */
    public static UUID digestOf(String type, String request) {
        return RequestHash.digest(type.length() + ":" + type + request);
    }
}
