package io.kay.internal.message;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

import io.kay.Actor;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Notes the payments that reach it, and runs code of a test in its handlers. */
@ActorType
abstract class Till implements Actor<Till> {

    record Open(@Key String name) implements KeyedSpawning<Till> {}

    /** The amount lies behind everything of variable size. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Pay(List<List<Long>> lists, Map<String, Long> map, String[] texts, long amount) implements Message<Till> {}

    record Run() implements Question<Till, Pay> {}

    record Sum(List<Long> items) implements Question<Till, Long> {}

    /** What a test shares with its tills. */
    static final class Script {

        final List<Pay> paid = new CopyOnWriteArrayList<>();
        final Queue<Function<World, Pay>> steps = new ConcurrentLinkedQueue<>();
    }

    private final Script script;

    Till(Script script) {
        this.script = script;
    }

    @Key
    abstract String name();

    @Spawn
    void open(Open open) {}

    @Receive
    void pay(Pay pay) {
        script.paid.add(pay);
    }

    @Receive
    Pay run(Run run, World world) {
        return script.steps.remove().apply(world);
    }

    @Receive
    long sum(Sum sum) {
        return sum.items().stream().mapToLong(Long::longValue).sum();
    }
}
