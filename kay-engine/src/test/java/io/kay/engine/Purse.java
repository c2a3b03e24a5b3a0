package io.kay.engine;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** Has a handler for each way in which a question can do more than read. */
@ActorType
abstract class Purse implements Actor<Purse> {

    private final Outside outside;

    /** What handlers reach besides their world. */
    static final class Outside {
        final CompletableFuture<Boolean> worked = new CompletableFuture<>();
        volatile Runnable call = () -> {};
    }

    Purse(Outside outside) {
        this.outside = outside;
    }

    @Key
    protected abstract String owner();

    protected abstract long cents();

    protected abstract void cents(long value);

    enum Effect { SEND, SET_TIMER, CANCEL_TIMER, OFFLOAD, CALL, CHANGE_AND_CALL, ASK_OTHERS, PANIC }

    record Open(@Key String owner) implements KeyedSpawning<Purse> {}

    record Put(long cents) implements Message<Purse> {}

    record Take(long cents) implements Question<Purse, Long> {}

    record TakeOnce(@RequestId UUID request) implements Question<Purse, Long> {}

    record Cents() implements Question<Purse, Long> {}

    record Close() implements Question<Purse, Long> {}

    record Cause(Effect effect) implements Question<Purse, Long> {}

    @Spawn
    void open(Open open) {
        cents(100);
    }

    @Receive
    void put(Put put) {
        cents(cents() + put.cents());
    }

    @Receive
    long take(Take take) {
        cents(cents() - take.cents());
        if (cents() < 0) {
            throw new RefusedException("too little");
        }
        return cents();
    }

    @Receive
    long takeOnce(TakeOnce take) {
        cents(cents() - 1);
        return cents();
    }

    @Receive
    long read(Cents question) {
        return cents();
    }

    @Receive
    Fate close(Close close, Answer<Long> answer, World world) {
        world.answer(answer, cents());
        return Fate.DIE;
    }

    @Receive
    long cause(Cause cause, World world) {
        CompletableFuture<Boolean> worked = outside.worked;
        switch (cause.effect()) {
            case SEND -> world.send(id(), new Put(1));
            case SET_TIMER -> world.sendAfter(Duration.ofDays(1), id(), new Put(1));
            case CANCEL_TIMER -> world.timer("interest").cancel();
            case OFFLOAD -> world.offload(() -> worked.complete(true)).thenSend(id(), _ -> new Put(1));
            case CALL -> outside.call.run();
            case CHANGE_AND_CALL -> {
                cents(0);
                outside.call.run();
            }
            case ASK_OTHERS -> {
                world.findOrSpawn(new Open("bob")).thenSend(id(), _ -> new Put(1));
                world.ask(new Open("bob"), new Take(1)).thenSend(id(), _ -> new Put(1));
                world.collect(id(), new Cents(), Collectors.counting()).thenSend(id(), _ -> new Put(1));
                world.collect(world.all(Purse.class), new Cents(), Collectors.counting())
                        .thenSend(id(), _ -> new Put(1));
            }
            case PANIC -> throw new IllegalStateException("on purpose");
        }
        return cents();
    }
}
