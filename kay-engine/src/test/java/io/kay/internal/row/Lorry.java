package io.kay.internal.row;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

import io.kay.Actor;
import io.kay.External;
import io.kay.Fate;
import io.kay.IntList;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** State of every shape, and the same handlers for both layouts. */
abstract class Lorry {

    @ActorTrait
    interface Fleet {}

    /** Changes the state by chance. */
    record Drive(long seed) implements Message<Fleet> {}

    /** The lorry with this plate changes all its state, and throws at the first attempt. */
    record Crash(String plate) implements Message<Fleet> {}

    /** About every third lorry ends. */
    record Scrap(long seed) implements Message<Fleet> {}

    record Load(short pieces, float tonnes, boolean cooled) {}

    @ActorType(name = "Lorry", partitions = 1)
    abstract static class InRows extends Lorry implements Actor<InRows>, Fleet {

        record Build(@Key String plate) implements KeyedSpawning<InRows> {}

        @Spawn
        void build(Build build) {}
    }

    @ActorType(name = "Lorry", partitions = 1, layout = ActorType.Layout.COLUMNS)
    abstract static class InColumns extends Lorry implements Actor<InColumns>, Fleet {

        record Build(@Key String plate) implements KeyedSpawning<InColumns> {}

        @Spawn
        void build(Build build) {}
    }

    @SuppressWarnings("kay") // it must outlive the undoing of the call that sets it
    private final AtomicBoolean crashed = new AtomicBoolean();

    @Key
    @MaxLength(11)
    protected abstract String plate();

    protected abstract long metres();

    protected abstract void metres(long value);

    protected abstract Load load();

    protected abstract void load(Load value);

    protected abstract Instant seen();

    protected abstract void seen(Instant value);

    protected abstract Duration rest();

    protected abstract void rest(Duration value);

    protected abstract UUID order();

    protected abstract void order(UUID value);

    @MaxLength(9)
    protected abstract String driver();

    protected abstract void driver(String value);

    protected abstract BigDecimal toll();

    protected abstract void toll(BigDecimal value);

    protected abstract IntList stops();

    protected abstract External<String> radio();

    @Receive
    void drive(Drive drive) {
        SplittableRandom random = new SplittableRandom(drive.seed() + plate().hashCode());
        metres(metres() + random.nextInt(1000));
        load(new Load((short) (load().pieces() + 1), load().tonnes() + random.nextFloat(), !load().cooled()));
        seen(seen().plusNanos(random.nextLong(1L << 50)));
        rest(rest().plusNanos(random.nextLong(1L << 50)));
        order(new UUID(order().getLeastSignificantBits(), random.nextLong()));
        driver((random.nextInt(100) + "ő" + driver() + "       ").substring(0, random.nextInt(10)));
        toll(toll().add(BigDecimal.valueOf(random.nextInt(1000), 2)));
        if (random.nextInt(4) == 0) {
            stops().clear();
            radio().clear();
        } else {
            random.ints(random.nextInt(9)).forEach(stops()::add);
            radio().set(plate());
        }
    }

    @Receive
    void crash(Crash crash) {
        if (crash.plate().equals(plate())) {
            drive(new Drive(0));
            if (!crashed.getAndSet(true)) {
                throw new IllegalStateException("Crashed");
            }
        }
    }

    @Receive
    Fate scrap(Scrap scrap) {
        return new SplittableRandom(scrap.seed() + plate().hashCode()).nextInt(3) == 0 ? Fate.DIE : Fate.LIVE;
    }
}
