package io.kay.simulation;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import io.kay.Actor;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Spawning;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.index.Index;
import io.kay.index.OrderedIndex;
import io.kay.simulation.Specimen.Deed;
import io.kay.upgrade.Backfill;

/** The actor types of {@link Specimen}s, as one release after the other has them. */
final class Builds {

    static final List<Build> PLAIN = List.of(
            new Build(FirstPlain.class, FirstPlain.Come::new, List.of(Palette.GRADE), List.of(Palette.BATCH)),
            new Build(SecondPlain.class, SecondPlain.Come::new, List.of(Palette.BATCH), List.of(Palette.GRADE)),
            new Build(ThirdPlain.class, ThirdPlain.Come::new, latestAnd(Palette.BATCH), List.of()));

    static final List<Build> KEYED = List.of(
            new Build(FirstKeyed.class, FirstKeyed.Come::new, List.of(Palette.GRADE, Palette.NAME), List.of()),
            new Build(SecondKeyed.class, SecondKeyed.Come::new, latestAnd(Palette.NAME), List.of()));

    private static final String IDLE = "40s";

    /**
     * One release.
     *
     * @param birth makes the message for a serial number
     * @param ownIndexed its fields with an index, beside those of the trait
     * @param scanned its fields without one
     */
    record Build(Class<? extends Actor<?>> type, BiFunction<Long, Deed, Object> birth, List<Palette> ownIndexed,
            List<Palette> scanned) {

        List<Palette> fields() {
            return Stream.of(Palette.OF_TRAIT, ownIndexed, scanned).flatMap(List::stream).toList();
        }
    }

    private Builds() {}

    private static List<Palette> latestAnd(Palette field) {
        return Stream.concat(Palette.OF_LAST_BUILDS.stream(), Stream.of(field)).toList();
    }

    /** Renames and widens an indexed field, backfills one, and adds the other kinds of values. */
    @ActorTrait
    interface Latest extends Specimen {

        record Spot(@Backfill("0") int y, @Backfill("0") int x) {}

        @Index
        @Formerly("grade")
        long rank();

        void rank(long value);

        @Index
        @Backfill("north")
        String region();

        void region(String value);

        @Index
        boolean flag();

        void flag(boolean value);

        @Index
        char letter();

        void letter(char value);

        @Index
        @Backfill("1970-01-01T00:00:00Z")
        Instant seen();

        void seen(Instant value);

        @Index
        @Backfill("0s")
        Duration span();

        void span(Duration value);

        @Index
        @Backfill("1970-01-01")
        LocalDate day();

        void day(LocalDate value);

        @Index
        Spot spot();

        void spot(Spot value);

        @Index
        @SuppressWarnings("kay") // the model expects the key zero until a deed sets it
        KeyAddress<SecondKeyed> owner();

        void owner(KeyAddress<SecondKeyed> value);

        default void writeLatest(Deed deed) {
            Palette.RANK.write(deed, serial(), value -> rank((Long) value));
            Palette.REGION.write(deed, serial(), value -> region((String) value));
            Palette.FLAG.write(deed, serial(), value -> flag((Boolean) value));
            Palette.LETTER.write(deed, serial(), value -> letter((Character) value));
            Palette.SEEN.write(deed, serial(), value -> seen((Instant) value));
            Palette.SPAN.write(deed, serial(), value -> span((Duration) value));
            Palette.DAY.write(deed, serial(), value -> day((LocalDate) value));
            Palette.SPOT_X.write(deed, serial(), value -> spot(new Spot(spot().x(), (Integer) value)));
            Palette.OWNER.write(deed, serial(), value -> owner(new KeyAddress<>(SecondKeyed.class, value)));
        }
    }

    /** An address can have no {@code @Backfill}, so the earlier builds have the field too, and leave it alone. */
    interface Owned {

        @SuppressWarnings("kay") // as in Latest
        KeyAddress<SecondKeyed> owner();

        void owner(KeyAddress<SecondKeyed> value);
    }

    /** In rows. */
    @ActorType(name = "Specimen")
    @ExpireWhenIdle(IDLE)
    abstract static class FirstPlain implements Actor<FirstPlain>, Specimen, Owned {

        record Come(long serial, Deed deed) implements Spawning<FirstPlain> {}

        @Index
        abstract int grade();

        abstract void grade(int value);

        abstract long batch();

        abstract void batch(long value);

        @Spawn
        void come(Come birth) {
            arrive(birth.serial(), birth.deed());
        }

        @Override
        public void writeOwn(Deed deed) {
            Palette.GRADE.write(deed, serial(), value -> grade((Integer) value));
            Palette.BATCH.write(deed, serial(), value -> batch((Long) value));
        }
    }

    /** Drops an index and adds one. Its rows are the same, so a start maps them. */
    @ActorType(name = "Specimen")
    @ExpireWhenIdle(IDLE)
    abstract static class SecondPlain implements Actor<SecondPlain>, Specimen, Owned {

        @Formerly("io.kay.simulation.Builds.FirstPlain.Come")
        record Come(long serial, Deed deed) implements Spawning<SecondPlain> {}

        @Override
        @OrderedIndex(by = "price")
        public abstract String text();

        @Override
        @OrderedIndex(by = "text")
        public abstract long whole();

        @Override
        @OrderedIndex(by = "whole")
        public abstract Colour colour();

        @Override
        @OrderedIndex(by = "real")
        public abstract byte tiny();

        @Override
        @OrderedIndex
        public abstract double real();

        @Override
        @OrderedIndex(by = "uuid")
        public abstract Id<Specimen> friend();

        abstract int grade();

        abstract void grade(int value);

        @Index
        abstract long batch();

        abstract void batch(long value);

        @Spawn
        void come(Come birth) {
            arrive(birth.serial(), birth.deed());
        }

        @Override
        public void writeOwn(Deed deed) {
            Palette.GRADE.write(deed, serial(), value -> grade((Integer) value));
            Palette.BATCH.write(deed, serial(), value -> batch((Long) value));
        }
    }

    /** Changes to columns. */
    @ActorType(name = "Specimen", layout = ActorType.Layout.COLUMNS)
    @ExpireWhenIdle(IDLE)
    abstract static class ThirdPlain implements Actor<ThirdPlain>, Latest {

        @Formerly({"io.kay.simulation.Builds.FirstPlain.Come", "io.kay.simulation.Builds.SecondPlain.Come"})
        record Come(long serial, Deed deed) implements Spawning<ThirdPlain> {}

        @Override
        @OrderedIndex
        public abstract boolean flag();

        @Override
        @OrderedIndex
        public abstract char letter();

        @Override
        @OrderedIndex
        public abstract Instant seen();

        @Override
        @OrderedIndex
        public abstract Duration span();

        @Override
        @OrderedIndex
        public abstract LocalDate day();

        @Override
        @OrderedIndex
        public abstract Spot spot();

        @Override
        @OrderedIndex(by = "seen")
        @SuppressWarnings("kay") // as in Latest
        public abstract KeyAddress<SecondKeyed> owner();

        @Override
        @OrderedIndex(by = "code")
        public abstract Colour colour();

        @Override
        @OrderedIndex
        public abstract String text();

        @Index
        abstract long batch();

        abstract void batch(long value);

        @Spawn
        void come(Come birth) {
            arrive(birth.serial(), birth.deed());
        }

        @Override
        public void writeOwn(Deed deed) {
            writeLatest(deed);
            Palette.BATCH.write(deed, serial(), value -> batch((Long) value));
        }
    }

    /** In columns. */
    @ActorType(name = "Specimen", layout = ActorType.Layout.COLUMNS)
    @ExpireWhenIdle(IDLE)
    abstract static class FirstKeyed implements Actor<FirstKeyed>, Specimen, Owned {

        record Come(@Key long serial, Deed deed) implements KeyedSpawning<FirstKeyed> {}

        @Override
        @OrderedIndex
        public abstract String text();

        @Override
        @OrderedIndex
        public abstract long whole();

        @Override
        @OrderedIndex
        public abstract short small();

        @Override
        @OrderedIndex
        public abstract byte tiny();

        @Override
        @OrderedIndex
        public abstract double real();

        @Override
        @OrderedIndex
        public abstract float single();

        @Override
        @OrderedIndex
        public abstract BigDecimal price();

        @Override
        @OrderedIndex
        public abstract Colour colour();

        @Override
        @OrderedIndex
        public abstract UUID uuid();

        @Override
        @OrderedIndex
        public abstract Id<Specimen> friend();

        abstract @Key long name();

        @Index
        abstract int grade();

        abstract void grade(int value);

        @Spawn
        void come(Come birth) {
            arrive(birth.serial(), birth.deed());
        }

        @Override
        public void writeOwn(Deed deed) {
            Palette.GRADE.write(deed, serial(), value -> grade((Integer) value));
        }
    }

    /** Changes to rows. */
    @ActorType(name = "Specimen")
    @ExpireWhenIdle(IDLE)
    abstract static class SecondKeyed implements Actor<SecondKeyed>, Latest {

        @Formerly("io.kay.simulation.Builds.FirstKeyed.Come")
        record Come(@Key long serial, Deed deed) implements KeyedSpawning<SecondKeyed> {}

        abstract @Key long name();

        @Spawn
        void come(Come birth) {
            arrive(birth.serial(), birth.deed());
        }

        @Override
        public void writeOwn(Deed deed) {
            writeLatest(deed);
        }
    }
}
