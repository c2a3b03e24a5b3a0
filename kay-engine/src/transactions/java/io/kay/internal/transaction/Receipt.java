package io.kay.internal.transaction;

import java.time.Duration;
import java.util.Arrays;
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

/** The built-in actor type that remembers one request of a lambda. {@code Receipts} says what its numbers mean. */
@OnFailure(FailurePolicy.UNDO)
@ActorType(name = Receipt.NAME)
public abstract class Receipt implements Actor<Receipt> {

    static final String NAME = "KayRequest";
    public static final ActorTypeDefinition<Receipt> TYPE = ActorTypeDefinitions.of(Receipt.class);

    Receipt() {}

    @Key
    abstract UUID digest();

    /** The answer may have hidden parts, and a hash can confirm the guess of a hidden argument. */
    @Hidden
    abstract LongList numbers();

    public record Open(@Key UUID digest) implements KeyedSpawning<Receipt> {}

    /** Answers with no numbers if the request is new. */
    public record Read() implements Question<Receipt, long[]> {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Keep(long nanos, @Hidden long[] numbers) implements Question<Receipt, long[]> {}

    public record Forget() implements Question<Receipt, long[]> {}

    @Spawn
    void open(Open open) {}

    @Receive
    long[] keep(Keep keep, World world) {
        LongList numbers = numbers();
        if (numbers.isEmpty()) {
            var _ = world.sendAfter(Duration.ofNanos(keep.nanos), id(), new Forget());
        }
        numbers.clear();
        Arrays.stream(keep.numbers).forEach(numbers::add);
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
}
