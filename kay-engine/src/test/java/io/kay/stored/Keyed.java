package io.kay.stored;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

import io.kay.Actor;
import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;

/**
 * The actor types of {@code stored/keyed}, and the program that writes such a directory: one type for each kind of key, and
 * one in columns. Their messages are stored with their class names and components, so they must not change.
 */
final class Keyed {

    /** Of each kind, the last ones are born after the snapshot. */
    static final int IN_JOURNAL = 2;

    static final Kind<Sensor, String> SENSORS = new Kind<>(Sensor.class, 40, i -> "sensor " + i, Sensor.Birth::new);

    static final List<Kind<?, ?>> KINDS = List.of(
            new Kind<>(ByText.class, 20, i -> (i % 2 == 0 ? "Größe " : "鍵 ").repeat(i), ByText.Birth::new),
            new Kind<>(ByShortText.class, 20, i -> (i % 2 == 0 ? "SN-" : "鍵-") + i, ByShortText.Birth::new),
            new Kind<>(ByLong.class, 20, i -> (i - 10) * 1_000_000_007L, ByLong.Birth::new),
            // So many that the index of their only partition has split.
            new Kind<>(ByInt.class, 1000, i -> i - 500, ByInt.Birth::new),
            new Kind<>(ByUuid.class, 20, i -> new UUID(i * 31L, -i), ByUuid.Birth::new),
            new Kind<>(ByEnum.class, 7, i -> Day.values()[i], ByEnum.Birth::new),
            new Kind<>(ByRecord.class, 20, i -> new Seat("hall " + i % 3, i, Day.values()[i % 7]), ByRecord.Birth::new),
            SENSORS);

    private Keyed() {}

    /** An actor type with its instances, which are numbered from 0. */
    record Kind<A, K>(Class<A> type, int count, IntFunction<K> key, BiFunction<K, Integer, KeyedSpawning<A>> birth) {

        KeyAddress<A> address(int number) {
            return new KeyAddress<>(type, key.apply(number));
        }

        Id<A> findOrSpawn(ActorSystem system, int number) {
            return system.findOrSpawn(birth.apply(key.apply(number), number)).join();
        }
    }

    enum Day {
        MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY, SATURDAY, SUNDAY
    }

    record Seat(String hall, int number, Day day) {}

    @ActorType
    abstract static class ByText implements Actor<ByText> {

        record Birth(@Key String key, int number) implements KeyedSpawning<ByText> {}

        @Key
        abstract String key();

        abstract int number();

        abstract void number(int value);

        @Spawn
        void begin(Birth birth) {
            number(birth.number());
        }
    }

    @ActorType
    abstract static class ByShortText implements Actor<ByShortText> {

        record Birth(@Key String key, int number) implements KeyedSpawning<ByShortText> {}

        @Key
        @MaxLength(12)
        abstract String key();

        abstract int number();

        abstract void number(int value);

        @Spawn
        void begin(Birth birth) {
            number(birth.number());
        }
    }

    @ActorType
    abstract static class ByLong implements Actor<ByLong> {

        record Birth(@Key long key, int number) implements KeyedSpawning<ByLong> {}

        @Key
        abstract long key();

        abstract int number();

        abstract void number(int value);

        @Spawn
        void begin(Birth birth) {
            number(birth.number());
        }
    }

    @ActorType(partitions = 1)
    abstract static class ByInt implements Actor<ByInt> {

        record Birth(@Key int key, int number) implements KeyedSpawning<ByInt> {}

        @Key
        abstract int key();

        abstract int number();

        abstract void number(int value);

        @Spawn
        void begin(Birth birth) {
            number(birth.number());
        }
    }

    @ActorType
    abstract static class ByUuid implements Actor<ByUuid> {

        record Birth(@Key UUID key, int number) implements KeyedSpawning<ByUuid> {}

        @Key
        abstract UUID key();

        abstract int number();

        abstract void number(int value);

        @Spawn
        void begin(Birth birth) {
            number(birth.number());
        }
    }

    @ActorType
    abstract static class ByEnum implements Actor<ByEnum> {

        record Birth(@Key Day key, int number) implements KeyedSpawning<ByEnum> {}

        @Key
        abstract Day key();

        abstract int number();

        abstract void number(int value);

        @Spawn
        void begin(Birth birth) {
            number(birth.number());
        }
    }

    @ActorType
    abstract static class ByRecord implements Actor<ByRecord> {

        record Birth(@Key Seat key, int number) implements KeyedSpawning<ByRecord> {}

        @Key
        abstract Seat key();

        abstract int number();

        abstract void number(int value);

        @Spawn
        void begin(Birth birth) {
            number(birth.number());
        }
    }

    /** Has columns of each width. */
    @ActorType(layout = ActorType.Layout.COLUMNS, partitions = 1)
    abstract static class Sensor implements Actor<Sensor> {

        record Birth(@Key String key, int number) implements KeyedSpawning<Sensor> {}

        record Measure(long value) implements Message<Sensor> {}

        record Read() implements Question<Sensor, Content> {}

        record Content(String key, boolean odd, Day day, double half, List<Long> values) {}

        @Key
        abstract String key();

        abstract int number();

        abstract void number(int value);

        abstract boolean odd();

        abstract void odd(boolean value);

        abstract Day day();

        abstract void day(Day value);

        abstract double half();

        abstract void half(double value);

        abstract LongList values();

        @Spawn
        void begin(Birth birth) {
            number(birth.number());
            odd(birth.number() % 2 == 1);
            day(Day.values()[birth.number() % 7]);
            half(birth.number() / 2.0);
            values().add(birth.number());
        }

        @Receive
        void measure(Measure measure) {
            values().add(measure.value());
        }

        @Receive
        Content read(Read question) {
            return new Content(key(), odd(), day(), half(), Arrays.stream(values().toArray()).boxed().toList());
        }
    }

    static ActorSystemBuilder builder(Path directory) {
        ActorSystemBuilder builder = Writing.builder(directory);
        KINDS.forEach(kind -> builder.actorType(kind.type()));
        return builder;
    }

    /** The argument is a new directory. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path directory = Path.of(args[0]);
        ActorSystem system = builder(directory).start();
        for (Kind<?, ?> kind : KINDS) {
            for (int i = 0; i < kind.count() - IN_JOURNAL; i++) {
                kind.findOrSpawn(system, i);
            }
        }
        system.snapshot().join();

        List<Id<?>> ids = new ArrayList<>();
        for (Kind<?, ?> kind : KINDS) {
            for (int i = 0; i < kind.count() - IN_JOURNAL; i++) {
                ids.add(system.find(kind.address(i)).join().orElseThrow());
            }
            for (int i = kind.count() - IN_JOURNAL; i < kind.count(); i++) {
                ids.add(kind.findOrSpawn(system, i));
            }
        }
        for (int i = 0; i < SENSORS.count(); i++) {
            system.send(SENSORS.address(i), new Sensor.Measure(-i));
        }
        Writing.kill(directory, ids);
    }
}
