package io.kay.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Question;
import io.kay.UnknownMessageException;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.link.stream.Location;
import io.kay.internal.link.stream.Machine;
import io.kay.internal.link.stream.Topology;
import io.kay.internal.memory.ChunkStorage;
import io.kay.link.DomainIdentity;

/** Two machines run versions of one actor type that differ in their keys. */
class KeysOfOtherBuildsTest {

    enum Hall {
        EAST, WEST
    }

    record Place(Hall hall, int row, int number) {}

    /** Its messages are the same classes in all versions. */
    @ActorTrait
    interface Pokable {

        record Poke() implements Question<Pokable, Boolean> {}

        @Receive
        default boolean poke(Poke poke) {
            return true;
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

    @Test
    void aMachineWithAnotherKeyReachesNoInstanceByIt() throws IOException {
        // Row 2, number 1, whose bytes are those of row 1, number 2 on the other machine.
        assertThatThrownBy(pokeFrom(Reordered.class, new Reordered.Turned(Hall.EAST, 1, 2))::join)
                .hasCauseInstanceOf(UnknownMessageException.class);
        assertThatThrownBy(pokeFrom(Moved.class, "code 2")::join).hasCauseInstanceOf(UnknownMessageException.class);
        assertThat(pokeFrom(Equivalent.class, new Equivalent.Spot(Equivalent.Wing.EAST, 1, 2)))
                .isCompletedWithValue(true);
    }

    /** Asks over a link; the machine with the first version has all keys. */
    private static <A extends Pokable> CompletableFuture<Boolean> pokeFrom(Class<A> version, Object key)
            throws IOException {
        try (ChunkStorage memory = new ChunkStorage();
                Engine home = domain(0, First.class);
                Engine away = domain(1, version);
                Links homeLinks = links(home, memory);
                Links awayLinks = links(away, memory)) {
            Topology topology = new Topology(1,
                    List.of(new Machine("m0", 0, homeLinks.address()), new Machine("m1", 1, awayLinks.address())),
                    Map.of(0, new Location("m0", 1, 1), 1, new Location("m1", 1, 1)));
            homeLinks.update(topology);
            awayLinks.update(topology);
            homeLinks.add(home.streams());
            awayLinks.add(away.streams());
            home.findOrSpawn(new First.Birth(new Place(Hall.EAST, 1, 2))).join();
            CompletableFuture<Boolean> answer = away.ask(new KeyAddress<>(version, key), new Pokable.Poke());
            answer.exceptionally(_ -> false).join();
            return answer;
        }
    }

    private static Engine domain(int number, Class<?> version) {
        Engine engine = new ActorSystemBuilder().workers(1)
                .askTimeout(Duration.ofMinutes(1))
                .domain(new DomainIdentity(number, 1, 4, Map.of()))
                .actorType(version)
                .start();
        engine.endpoint().add(1 - number);
        engine.endpoint().shareKeys(List.of(List.of(0)));
        return engine;
    }

    private static Links links(Engine engine, ChunkStorage memory) throws IOException {
        return new Links(new LinkSettings("test", "m" + engine.domain(), engine.domain(),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), engine.endpoint().messages(),
                new BlockPool(memory, 1 << 14), Optional.empty()));
    }
}
