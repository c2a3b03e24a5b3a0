package io.kay.internal.extension;

import java.time.Duration;
import java.util.List;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Fate;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Each handler raises the version, publishes it, and then ends as the test says. */
@ActorType(partitions = 1)
abstract class Source implements Actor<Source> {

    record Open(@Key String name) implements KeyedSpawning<Source> {}

    record Change() implements Message<Source> {}

    record Ask() implements Question<Source, List<String>> {}

    record Close() implements Message<Source> {}

    record Wind() implements Message<Source> {}

    private final Sink sink;

    Source(Sink sink) {
        this.sink = sink;
    }

    @Key
    abstract String name();

    abstract int version();

    abstract void version(int value);

    abstract Alarm bell();

    private List<String> next(World world) {
        version(version() + 1);
        return sink.publishAndEnd(name() + version(), world);
    }

    @Spawn
    void open(Open open, World world) {
        next(world);
    }

    @Receive
    void change(Change change, World world) {
        next(world);
    }

    @Receive
    List<String> ask(Ask ask, World world) {
        return next(world);
    }

    @Receive
    Fate close(Close close, World world) {
        next(world);
        return Fate.DIE;
    }

    @Receive
    void wind(Wind wind) {
        bell().after(Duration.ofMillis(100));
    }

    @OnAlarm("bell")
    void ring(World world) {
        next(world);
    }

    /** Publishes only at its birth. */
    @ActorType
    abstract static class Keyless implements Actor<Keyless> {

        record Begin() implements Spawning<Keyless> {}

        private final Sink sink;

        Keyless(Sink sink) {
            this.sink = sink;
        }

        @Spawn
        void begin(Begin begin, World world) {
            sink.publishAndEnd("keyless", world);
        }
    }
}
