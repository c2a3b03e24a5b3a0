package io.kay.internal.dispatch;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.IntList;
import io.kay.LongList;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Handlers that run on rows of three layouts, and in a {@link PlainSpecimen}. */
abstract class Specimen {

    /** The number of the instance whose next handler throws between two writes. */
    static final AtomicInteger FAILING = new AtomicInteger(-1);

    /** The processor cannot tell who calls it. */
    private final LongConsumer hidden = this::writeSome;

    abstract int number();

    abstract void number(int value);

    abstract long total();

    abstract void total(long value);

    abstract double ratio();

    abstract void ratio(double value);

    abstract float share();

    abstract void share(float value);

    abstract short small();

    abstract void small(short value);

    abstract byte tiny();

    abstract void tiny(byte value);

    abstract boolean flag();

    abstract void flag(boolean value);

    abstract Instant first();

    abstract void first(Instant value);

    abstract Instant second();

    abstract void second(Instant value);

    @MaxLength(5)
    abstract String label();

    abstract void label(String value);

    abstract String note();

    abstract void note(String value);

    abstract BigDecimal amount();

    abstract void amount(BigDecimal value);

    @Receive
    Fate few(Examined.Few few) {
        total(total() + few.value());
        flag(!flag());
        failIfPlanned();
        total(total() * 3);
        share(share() - 1.5f);
        second(second().minusNanos(few.value()));
        return fate(few.value());
    }

    @Receive
    Fate many(Examined.Many many) {
        writeAll(many.value());
        return fate(many.value());
    }

    @Receive
    void numbers(Examined.Numbers numbers) {
        writeNumbers(numbers.value());
        failIfPlanned();
        writeNumbers(total() >> 20);
    }

    @Receive
    void passedOn(Examined.PassedOn passedOn) {
        Objects.requireNonNull(this).writeAll(passedOn.value());
    }

    @Receive
    void fewAndHidden(Examined.FewAndHidden both) {
        tiny((byte) (tiny() + small()));
        hidden.accept(both.value());
        total(total() + small() + tiny());
    }

    @Receive
    void onlyHidden(Examined.OnlyHidden only) {
        hidden.accept(only.value());
    }

    @Receive
    void readManyAndHidden(Examined.ReadManyAndHidden both) {
        hidden.accept(both.value() + listed());
    }

    @Receive
    long refused(Examined.Refused refused) {
        writeAll(refused.value());
        throw new RefusedException("planned");
    }

    @Receive
    String show(Examined.Show show) {
        return List.of(number(), total(), ratio(), share(), small(), tiny(), flag(), first(), second(), label(), note(),
                amount()).toString();
    }

    /** Always 0. Where it reads a list in the row, its caller is staged. */
    int listed() {
        return 0;
    }

    private void writeAll(long value) {
        writeNumbers(value);
        writeSome(value);
    }

    private void writeNumbers(long value) {
        total(total() * 31 + value);
        ratio(ratio() / 2 - number());
        share(share() / 2 + tiny());
        small((short) (small() - value));
        tiny((byte) (tiny() + value));
        flag(flag() ^ value % 2 == 0);
        first(first().plusNanos(value));
        second(second().minusNanos(value));
    }

    /** Differs from row to row, and texts are rare: most batches have none. */
    private void writeSome(long value) {
        int choice = Math.floorMod(value + number(), 100);
        if (choice == 0) {
            label(Long.toString(value % 10_000));
        } else if (choice < 30) {
            note("n".repeat(choice * 3));
        } else if (choice < 50) {
            amount(amount().add(BigDecimal.valueOf(value, 2)));
        } else if (choice < 80) {
            writeNumbers(value);
        }
        failIfPlanned();
        if (choice % 2 == 1) {
            small((short) (small() + 1));
        }
    }

    private Fate fate(long value) {
        return (value + number()) % 41 == 0 ? Fate.DIE : Fate.LIVE;
    }

    private void failIfPlanned() {
        if (FAILING.compareAndSet(number(), -1)) {
            throw new IllegalStateException("planned");
        }
    }

    /** Staged in one piece. */
    @ActorType(partitions = 1)
    abstract static class InRows extends Specimen implements Actor<InRows>, Examined {

        record Born(int number) implements Spawning<InRows> {}

        @MaxLength(2)
        abstract IntList list();

        @Override
        int listed() {
            return list().size();
        }

        @Spawn
        void born(Born born) {
            number(born.number());
        }
    }

    /** Staged word by word. */
    @ActorType(partitions = 1, layout = ActorType.Layout.COLUMNS)
    abstract static class InColumns extends Specimen implements Actor<InColumns>, Examined {

        record Born(int number) implements Spawning<InColumns> {}

        @Spawn
        void born(Born born) {
            number(born.number());
        }
    }

    /** Has more words than a mask has bits. */
    @ActorType(partitions = 1)
    abstract static class Wide extends Specimen implements Actor<Wide>, Examined {

        record Born(int number) implements Spawning<Wide> {}

        @MaxLength(58)
        abstract LongList list();

        @Override
        int listed() {
            return list().size();
        }

        @Spawn
        void born(Born born) {
            number(born.number());
        }
    }
}
