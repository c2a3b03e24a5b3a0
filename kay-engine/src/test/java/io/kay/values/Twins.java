package io.kay.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;

import io.kay.Actor;
import io.kay.DoubleList;
import io.kay.Id;
import io.kay.IdList;
import io.kay.IntList;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Holds each value twice: in the row, and in a tail that says what is right. */
@ActorType(partitions = 1)
abstract class Twins implements Actor<Twins> {

    static final int BOUND = 4;
    /** Whether the next change throws after its writes. */
    static final AtomicBoolean FAILS = new AtomicBoolean();

    record Stop(int at, @MaxLength(3) String name) {}

    record Open() implements Spawning<Twins> {}

    record Change(long seed) implements Message<Twins> {}

    @Essential
    record Urge(long seed) implements Message<Twins> {}

    record Overfill(long seed) implements Question<Twins, Boolean> {}

    abstract BigDecimal amount();

    abstract void amount(BigDecimal value);

    abstract String amountTwin();

    abstract void amountTwin(String value);

    @MaxLength(BOUND)
    abstract IntList ints();

    abstract IntList intsTwin();

    @MaxLength(BOUND)
    abstract LongList longs();

    abstract LongList longsTwin();

    @MaxLength(BOUND)
    abstract DoubleList doubles();

    abstract DoubleList doublesTwin();

    @MaxLength(BOUND)
    abstract IdList<Twins> ids();

    abstract IdList<Twins> idsTwin();

    @MaxLength(BOUND)
    abstract RecordList<Stop> stops();

    abstract RecordList<Stop> stopsTwin();

    @Spawn
    void open(Open open) {
        amountTwin("0");
    }

    @Receive
    void change(Change change) {
        write(new Random(change.seed()));
        if (FAILS.getAndSet(false)) {
            write(new Random(~change.seed()));
            throw new IllegalStateException("planned");
        }
    }

    @Receive
    void urge(Urge urge) {
        write(new Random(urge.seed()));
    }

    @Receive
    boolean overfill(Overfill overfill) {
        write(new Random(overfill.seed()));
        for (int i = 0; i <= BOUND; i++) {
            ints().add(i);
        }
        return true;
    }

    private void write(Random random) {
        for (int left = random.nextInt(4); left > 0; left--) {
            assertThat(amount()).hasToString(amountTwin());
            if (random.nextInt(3) == 0) { // often only the essential message writes what a retry must undo
                BigDecimal number = DecimalWordsTest.number(random);
                amount(number);
                amountTwin(number.toString());
            }
            long step = random.nextLong();
            edit(new Random(step), ints(), longs(), doubles(), ids(), stops());
            edit(new Random(step), intsTwin(), longsTwin(), doublesTwin(), idsTwin(), stopsTwin());
        }
        assertThat(ints().toArray()).isEqualTo(intsTwin().toArray());
        assertThat(longs().toArray()).isEqualTo(longsTwin().toArray());
        assertThat(stops().toList()).isEqualTo(stopsTwin().toList());
        assertThat(doubles().indexOf(Double.NaN)).isEqualTo(doublesTwin().indexOf(Double.NaN));
        assertThat(ids().indexOf(id())).isEqualTo(idsTwin().indexOf(id()));
    }

    private void edit(Random random, IntList ints, LongList longs, DoubleList doubles, IdList<Twins> ids,
            RecordList<Stop> stops) {
        int at = random.nextInt(ints.size() + 1);
        int choice = random.nextInt(8);
        Stop stop = new Stop(random.nextInt(), "äb€".substring(random.nextInt(4)));
        double real = random.nextBoolean() ? Double.NaN : random.nextGaussian();
        Id<Twins> id = random.nextBoolean() ? id() : Id.none();
        if (choice < 4 && ints.size() < BOUND) {
            ints.insert(at, random.nextInt());
            longs.insert(at, random.nextLong());
            doubles.insert(at, real);
            ids.insert(at, id);
            stops.insert(at, stop);
        } else if (choice < 6 && at < ints.size()) {
            ints.set(at, random.nextInt());
            longs.set(at, random.nextLong());
            doubles.set(at, real);
            ids.set(at, id);
            stops.set(at, stop);
        } else if (at < ints.size()) {
            ints.removeAt(at);
            longs.removeAt(at);
            doubles.removeAt(at);
            ids.removeAt(at);
            stops.removeAt(at);
        } else if (choice == 7) {
            ints.clear();
            longs.clear();
            doubles.clear();
            ids.clear();
            stops.clear();
        }
    }
}
