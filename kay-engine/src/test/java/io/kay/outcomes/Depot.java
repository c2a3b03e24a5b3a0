package io.kay.outcomes;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Gets the handles of a {@link Desk}. */
@ActorType(partitions = 2)
abstract class Depot implements Actor<Depot> {

    static final String REFUSED = "refused";
    static final String THROWS = "throw";

    record Build(@Key String name, Answer<Long> answer) implements KeyedSpawning<Depot> {}

    record Ship(String note, Answer<Long> answer) implements Message<Depot> {}

    record Check(Answer<Long> answer) implements Question<Depot, Long> {}

    record Crate(Map<String, Optional<Answer<Long>>> handles, List<Crate> inside) {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Load(String text, BigDecimal price, Desk.Way way, long[] numbers, List<Desk.Open> empty, Crate crate)
            implements Message<Depot> {}

    @Key
    abstract String name();

    abstract @MaxLength(5) String note();

    abstract void note(String value);

    @Spawn
    void build(Build build) {
        if (build.name().equals(REFUSED)) {
            throw new RefusedException("No such depot");
        }
    }

    @Receive
    void ship(Ship ship, World world) {
        note(ship.note());
        if (ship.note().equals(THROWS)) {
            throw new IllegalStateException("secret");
        }
        world.answer(ship.answer(), 1L);
    }

    @Receive
    long check(Check check) {
        throw new RefusedException("Closed");
    }

    @Receive
    void load(Load load) {}
}
