package io.kay.internal.panic;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.kay.Actor;
import io.kay.DoubleList;
import io.kay.External;
import io.kay.Fate;
import io.kay.Id;
import io.kay.IdList;
import io.kay.IdMap;
import io.kay.IntList;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.LongMap;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.RefusedException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Has each kind of state, and changes all of it before it fails. */
@ActorType
abstract class Cabinet implements Actor<Cabinet> {

    /** Names of the lamps that were closed. */
    static final List<String> CLOSED = new CopyOnWriteArrayList<>();
    /** While it is set, handlers that would fail do nothing. */
    static final AtomicBoolean REPAIRED = new AtomicBoolean();
    /** How many more {@link Count}s can be made. */
    static final AtomicInteger COUNTS_LEFT = new AtomicInteger();

    enum Ending {
        WELL, REFUSAL, PANIC
    }

    record Item(int pieces, @MaxLength(4) String name) {}

    record Lamp(String name) implements AutoCloseable {

        @Override
        public void close() {
            CLOSED.add(name);
        }
    }

    record Build(@Key String name, Ending ending) implements KeyedSpawning<Cabinet> {}

    record Change(Ending ending) implements Question<Cabinet, Boolean> {}

    @Essential
    record Meddle(Ending ending) implements Question<Cabinet, Boolean> {}

    @Essential
    record Scrap() implements Message<Cabinet> {}

    record Lamps() implements Question<Cabinet, String> {}

    record Overfill() implements Question<Cabinet, Item> {}

    @SuppressWarnings("ArrayRecordComponent") // so that each instance decodes it
    record Count(int[] steps) implements Question<Cabinet, Integer> {

        Count {
            if (COUNTS_LEFT.getAndDecrement() <= 0) {
                throw new RefusedException("No more");
            }
        }
    }

    @Key
    abstract String name();

    abstract boolean flag();

    abstract void flag(boolean value);

    abstract byte tiny();

    abstract void tiny(byte value);

    abstract short small();

    abstract void small(short value);

    abstract char letter();

    abstract void letter(char value);

    abstract int number();

    abstract void number(int value);

    abstract long large();

    abstract void large(long value);

    abstract float single();

    abstract void single(float value);

    abstract double real();

    abstract void real(double value);

    abstract Integer boxed();

    abstract void boxed(Integer value);

    abstract Ending constant();

    abstract void constant(Ending value);

    abstract Id<Cabinet> other();

    abstract void other(Id<Cabinet> value);

    abstract Instant time();

    abstract void time(Instant value);

    abstract Duration span();

    abstract void span(Duration value);

    abstract LocalDate day();

    abstract void day(LocalDate value);

    abstract UUID uuid();

    abstract void uuid(UUID value);

    abstract @MaxLength(8) String label();

    abstract void label(String value);

    abstract String text();

    abstract void text(String value);

    abstract byte[] bytes();

    abstract void bytes(byte[] value);

    abstract BigDecimal price();

    abstract void price(BigDecimal value);

    abstract Item item();

    abstract void item(Item value);

    abstract IntList ints();

    abstract LongList longs();

    abstract DoubleList doubles();

    abstract IdList<Cabinet> ids();

    abstract RecordList<Item> items();

    abstract LongMap<Item> byNumber();

    abstract IdMap<Cabinet, Item> byId();

    abstract External<Lamp> replaced();

    abstract External<Lamp> cleared();

    abstract External<Lamp> added();

    private void fill(int n) {
        Item item = new Item(n, "i" + n);
        flag(n % 2 == 1);
        tiny((byte) n);
        small((short) n);
        letter((char) ('a' + n));
        number(n);
        large(n);
        single(n);
        real(n);
        boxed(n);
        constant(Ending.values()[n]);
        other(new Id<>(n));
        time(Instant.ofEpochSecond(n, n));
        span(Duration.ofSeconds(n, n));
        day(LocalDate.ofEpochDay(n));
        uuid(new UUID(n, n));
        label("é".repeat(n));
        text("鍵".repeat(20 * n));
        bytes(new byte[n]);
        price(BigDecimal.valueOf(n, n));
        item(item);
        ints().insert(0, n);
        longs().add(n);
        doubles().add(n);
        ids().add(other());
        items().add(item);
        byNumber().put(1, item);
        byId().put(other(), item);
    }

    private static boolean end(Ending ending) {
        return switch (ending) {
            case WELL -> true;
            case REFUSAL -> throw new RefusedException("No");
            case PANIC -> throw new IllegalStateException("Broken");
        };
    }

    @Spawn
    void build(Build build) {
        if (!REPAIRED.get()) {
            fill(1);
            replaced().set(new Lamp("a"));
            cleared().set(new Lamp("b"));
            end(build.ending());
        }
    }

    @Receive
    boolean change(Change change) {
        if (REPAIRED.get()) {
            return true;
        }
        fill(2);
        replaced().set(new Lamp("c"));
        cleared().clear();
        added().set(new Lamp("d"));
        return end(change.ending());
    }

    @Receive
    boolean meddle(Meddle meddle) {
        if (REPAIRED.get()) {
            return true;
        }
        fill(0);
        replaced().set(new Lamp("e"));
        return end(meddle.ending());
    }

    @Receive
    Fate scrap(Scrap scrap) {
        return Fate.DIE;
    }

    @Receive
    String lamps(Lamps question) {
        return nameOf(replaced()) + nameOf(cleared()) + nameOf(added());
    }

    private static String nameOf(External<Lamp> lamp) {
        return lamp.get().map(Lamp::name).orElse("-");
    }

    @Receive
    Item overfill(Overfill question) {
        try {
            item(new Item(9, "too long"));
        } catch (IllegalArgumentException _) {
            return item();
        }
        throw new AssertionError("It fits");
    }

    @Receive
    int count(Count count) {
        number(number() + count.steps()[0]++); // changes the array, so each instance reads its own copy
        return number();
    }
}
