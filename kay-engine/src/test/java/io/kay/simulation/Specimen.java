package io.kay.simulation;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import io.kay.Alarm;
import io.kay.Fate;
import io.kay.Id;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.TextList;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.Essential;
import io.kay.annotation.MaxLength;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.index.Index;

/** The instances of an {@link IndexRun}: an index on each kind of value, and each way to write to them. */
@ActorTrait
interface Specimen {

    /** Bits of one pick in {@link #picks}. */
    int PICK_BITS = 4;

    /** The deeds and instances that have thrown, and succeed next time. No rollback must undo that, so it is no state. */
    Set<List<Long>> THROWN = ConcurrentHashMap.newKeySet();

    enum Colour {
        RED, GREEN, BLUE
    }

    /** How a handler ends after its writes. */
    enum Ending {
        RETURNS, DIES, REFUSES, EXCEEDS_A_LIMIT, THROWS, THROWS_ONCE
    }

    /**
     * What a handler does.
     *
     * @param fields has a bit for each {@link Palette} whose field it writes
     * @param pick which of their values
     * @param every it concerns only one of so many instances
     * @param endsEvery only one of so many has the ending, and the others return
     */
    record Deed(long number, int fields, int pick, int every, Ending ending, int endsEvery) {}

    record Write(Deed deed) implements Message<Specimen> {}

    record Ask(Deed deed) implements Question<Specimen, Long> {}

    record Request(@RequestId(keep = "24h") String id, Deed deed) implements Question<Specimen, Long> {}

    @Essential
    record Urge(Deed deed) implements Message<Specimen> {}

    record Wind(Deed deed, int millis) implements Message<Specimen> {}

    /** Its handler reaches so few numbers that it works on copies in the fields of the flyweight. */
    record Renumber(int pick, long whole) implements Message<Specimen> {}

    record Rewrite() implements Message<Specimen> {}

    record Visit() implements Message<Specimen> {}

    record Look() implements Question<Specimen, Long> {}

    @Index
    String text();

    void text(String value);

    @Index
    @MaxLength(12)
    String code();

    void code(String value);

    @Index
    long whole();

    void whole(long value);

    @Index
    short small();

    void small(short value);

    @Index
    byte tiny();

    void tiny(byte value);

    @Index
    double real();

    void real(double value);

    @Index
    float single();

    void single(float value);

    @Index
    BigDecimal price();

    void price(BigDecimal value);

    @Index
    Colour colour();

    void colour(Colour value);

    @Index
    UUID uuid();

    void uuid(UUID value);

    @Index
    Id<Specimen> friend();

    void friend(Id<Specimen> value);

    @Index
    TextList labels();

    @Index
    LongList numbers();

    /** Set by the birth. Some values follow from it, so that few instances share them. */
    long serial();

    void serial(long value);

    /** The number of deeds so far. */
    long deeds();

    void deeds(long value);

    /** The picks of the last deeds, the latest in the lowest bits. They tell which values a query may have seen. */
    long picks();

    void picks(long value);

    int visits();

    void visits(int value);

    Deed planned();

    void planned(Deed value);

    Alarm bell();

    /** Writes the fields that differ between the builds. */
    default void writeOwn(Deed deed) {}

    default void arrive(long serial, Deed deed) {
        serial(serial);
        var _ = perform(deed);
    }

    default Fate perform(Deed deed) {
        long turn = serial() + deed.number();
        List<Long> call = List.of(deed.number(), serial());
        if (turn % deed.every() != 0 || (deed.ending() == Ending.THROWS_ONCE && THROWN.remove(call))) {
            return Fate.LIVE; // a retry that wrote again would hide a rollback that the index has missed
        }
        note(deed.pick());
        Palette.TEXT.write(deed, serial(), value -> text((String) value));
        Palette.CODE.write(deed, serial(), value -> code((String) value));
        Palette.WHOLE.write(deed, serial(), value -> whole((Long) value));
        Palette.SMALL.write(deed, serial(), value -> small((Short) value));
        Palette.TINY.write(deed, serial(), value -> tiny((Byte) value));
        Palette.REAL.write(deed, serial(), value -> real((Double) value));
        Palette.SINGLE.write(deed, serial(), value -> single((Float) value));
        Palette.PRICE.write(deed, serial(), value -> price((BigDecimal) value));
        Palette.COLOUR.write(deed, serial(), value -> colour((Colour) value));
        Palette.UUID.write(deed, serial(), value -> uuid((UUID) value));
        Palette.FRIEND.write(deed, serial(), value -> friend(new Id<>(((Id<?>) value).bits())));
        Palette.TEXT.write(deed, serial(),
                value -> changeLists((String) value, (Long) Palette.WHOLE.value(deed.pick(), serial()), turn));
        writeOwn(deed);
        return turn % deed.endsEvery() == 0 ? end(deed.ending(), call) : Fate.LIVE;
    }

    default void note(int pick) {
        deeds(deeds() + 1);
        picks(picks() << PICK_BITS | pick);
    }

    default void changeLists(String label, long number, long turn) {
        switch (labels().size() == 0 ? 0 : (int) (turn % 6)) {
            case 1 -> {
                labels().set(0, label);
                numbers().set(0, number);
            }
            case 2 -> {
                labels().removeAt(0);
                numbers().removeAt(0);
            }
            case 3 -> {
                labels().clear();
                numbers().clear();
            }
            default -> {
                labels().add(label);
                numbers().add(number);
            }
        }
    }

    default Fate end(Ending ending, List<Long> call) {
        switch (ending) {
            case REFUSES -> throw new RefusedException("on purpose");
            case EXCEEDS_A_LIMIT -> code("more than twelve characters");
            case THROWS -> throw new IllegalStateException("on purpose");
            case THROWS_ONCE -> {
                THROWN.add(call);
                throw new IllegalStateException("on purpose, once");
            }
            case RETURNS, DIES -> {
            }
        }
        return ending == Ending.DIES ? Fate.DIE : Fate.LIVE;
    }

    @Receive
    default Fate write(Write write) {
        return perform(write.deed());
    }

    @Receive
    default long ask(Ask ask) {
        var _ = perform(ask.deed());
        return deeds();
    }

    @Receive
    default long request(Request request) {
        var _ = perform(request.deed());
        return deeds();
    }

    @Receive
    default Fate urge(Urge urge) {
        return perform(urge.deed());
    }

    @Receive
    default void wind(Wind wind) {
        planned(wind.deed());
        bell().after(Duration.ofMillis(wind.millis()));
    }

    @OnAlarm("bell")
    default Fate ring() {
        return perform(planned());
    }

    @Receive
    default void renumber(Renumber renumber) {
        note(renumber.pick());
        whole(renumber.whole());
    }

    @Receive
    default void rewrite(Rewrite rewrite) {
        text(text());
        whole(whole());
        price(price());
    }

    @Receive
    default void visit(Visit visit) {
        visits(visits() + 1);
    }

    @Receive
    default long look(Look look) {
        return whole();
    }
}
