package io.kay.turn;

import java.util.concurrent.atomic.AtomicInteger;

import io.kay.Actor;
import io.kay.External;
import io.kay.Id;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Refuses to be born with a negative limit, after it has changed all its state. */
@ActorType
public abstract class Account implements Actor<Account> {

    /** The limit at which the handler of a birth fails instead of refusing it. */
    public static final int UNLUCKY = 13;

    /** Companions that are not closed yet. */
    public static final AtomicInteger COMPANIONS = new AtomicInteger();

    public record Open(int limit, Id<Bank> at) implements Spawning<Account> {

        public Open(int limit) {
            this(limit, Id.none());
        }
    }

    public record Refuse() implements Message<Account> {}

    public record Raise() implements Message<Account> {}

    public record Limit() implements Question<Account, Integer> {}

    protected abstract int limit();

    protected abstract void limit(int value);

    protected abstract LongList bookings();

    protected abstract External<AutoCloseable> companion();

    @Spawn
    void open(Open open, World world) {
        limit(open.limit());
        for (int i = 0; i < 100; i++) {
            bookings().add(i);
        }
        var _ = companion().getOrSet(() -> {
            COMPANIONS.incrementAndGet();
            return COMPANIONS::decrementAndGet;
        });
        if (!open.at().isNone()) {
            world.send(open.at(), new Bank.Seen(id()));
        }
        if (open.limit() < 0) {
            throw refusal(open.limit());
        }
        if (open.limit() == UNLUCKY) {
            throw new IllegalStateException("unlucky");
        }
    }

    private static RefusedException refusal(int limit) {
        return new RefusedException("The limit of an account is negative: " + limit);
    }

    @Receive
    void refuse(Refuse refuse) {
        throw refusal(limit());
    }

    @Receive
    void raise(Raise raise) {
        limit(limit() + 1);
    }

    @Receive
    int limit(Limit question) {
        return limit();
    }
}
