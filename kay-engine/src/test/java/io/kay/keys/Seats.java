package io.kay.keys;

import io.kay.Actor;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Versions of one actor type, which differ from the first in their keys. */
final class Seats {

    private Seats() {}

    enum Hall {
        EAST, WEST
    }

    record Place(Hall hall, int row, int number) {}

    /** Its messages are the same classes in all versions. */
    @ActorTrait
    interface Pokable {

        record Poke() implements Question<Pokable, Boolean> {}

        record Jam() implements Message<Pokable> {}

        @Receive
        default boolean poke(Poke poke) {
            return true;
        }

        @Receive
        default void jam(Jam jam) {
            throw new IllegalStateException("Later messages stay unread");
        }
    }

    /** Also has a code that could be a key. */
    @ActorType(name = "Seat")
    abstract static class First implements Actor<First>, Pokable {

        record Birth(@Key Place key) implements KeyedSpawning<First> {}

        @Key
        abstract Place place();

        abstract String code();

        abstract void code(String value);

        @Spawn
        void begin(Birth birth) {
            code("code " + place().number());
        }
    }

    /** Has the same layout, and the other field as its key. */
    @ActorType(name = "Seat")
    abstract static class Moved implements Actor<Moved>, Pokable {

        record Birth(@Key String key) implements KeyedSpawning<Moved> {}

        abstract Place place();

        abstract void place(Place value);

        @Key
        abstract String code();

        @Spawn
        void begin(Birth birth) {}
    }

    /** Has the number before the row. */
    @ActorType(name = "Seat")
    abstract static class Reordered implements Actor<Reordered>, Pokable {

        record Turned(Hall hall, int number, int row) {}

        record Birth(@Key Turned key) implements KeyedSpawning<Reordered> {}

        @Key
        abstract Turned place();

        abstract String code();

        abstract void code(String value);

        @Spawn
        void begin(Birth birth) {}
    }

    /** Has a text for a number. */
    @ActorType(name = "Seat")
    abstract static class Retyped implements Actor<Retyped>, Pokable {

        record Lettered(Hall hall, String row, int number) {}

        record Birth(@Key Lettered key) implements KeyedSpawning<Retyped> {}

        @Key
        abstract Lettered place();

        @Spawn
        void begin(Birth birth) {}
    }

    /** Does not say what its key was called. */
    @ActorType(name = "Seat")
    abstract static class Renamed implements Actor<Renamed>, Pokable {

        record Birth(@Key Place key) implements KeyedSpawning<Renamed> {}

        @Key
        abstract Place spot();

        @Spawn
        void begin(Birth birth) {}
    }

    /** Does not say what a component was called. */
    @ActorType(name = "Seat")
    abstract static class PartRenamed implements Actor<PartRenamed>, Pokable {

        record Lined(Hall hall, int line, int number) {}

        record Birth(@Key Lined key) implements KeyedSpawning<PartRenamed> {}

        @Key
        abstract Lined place();

        @Spawn
        void begin(Birth birth) {}
    }

    /** Has all the changes that leave the bytes of a key as they are. */
    @ActorType(name = "Seat")
    abstract static class Equivalent implements Actor<Equivalent>, Pokable {

        enum Wing {
            NORTH, WEST, EAST
        }

        record Spot(Wing hall, @Formerly("row") long line, int number) {}

        record Birth(@Key Spot key) implements KeyedSpawning<Equivalent> {}

        @Key
        @Formerly("place")
        abstract Spot spot();

        @Spawn
        void begin(Birth birth) {}
    }

    /** Has no key. */
    @ActorType(name = "Seat")
    abstract static class Keyless implements Actor<Keyless>, Pokable {

        abstract Place place();

        abstract void place(Place value);
    }
}
