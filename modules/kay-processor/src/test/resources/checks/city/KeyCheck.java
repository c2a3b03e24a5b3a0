package city;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.UUID;

import city.base.Named;
import city.base.Named__Codecs;
import io.kay.KeyedSpawning;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.StateField;
import org.junit.jupiter.api.Test;

class KeyCheck {

    private static final UUID CARD = new UUID(3, -4);

    private final Rows rows = new Rows();

    /** The key is found in the spawning, taken apart, and returned by the getter of a row that it was written to. */
    private <A> void assertKey(Class<A> type, KeyedSpawning<A> spawning, Object expected, Object... parts) {
        ActorTypeDefinition<A> definition = ActorTypeDefinitions.of(type);
        KeyDefinition declared = definition.key();
        Object key = declared.of(spawning);
        assertThat(key).isEqualTo(expected);
        assertThat(declared.type()).isAssignableFrom(key.getClass());
        assertThat(declared.parts(key)).containsExactly(parts);

        KeyFormat format = new KeyFormat(definition.name(), declared.name(), definition.layout());
        MemorySegment chunk = Arena.ofAuto().allocate(definition.layout().stride());
        NoTails tails = new NoTails(definition.layout());
        byte[] bytes = format.encode(parts);
        format.write(bytes, chunk, 0, tails);
        assertThat(format.read(chunk, 0, tails)).isEqualTo(bytes);
        assertThat(format.matches(chunk, 0, tails, MemorySegment.ofArray(bytes), 0, bytes.length)).isTrue();
        Dispatcher dispatcher = definition.dispatcher(rows, tails);
        dispatcher.at(chunk, 0);
        assertThat(dispatcher.answer(question(definition), new Named.Name(), rows.world))
                .isEqualTo(expected.toString());
    }

    private static int question(ActorTypeDefinition<?> definition) {
        return definition.handled().indexOf(Named__Codecs.Name__Codec.INSTANCE);
    }

    @Test
    void anInheritedNumberIsAKey() {
        assertKey(Keyed.Bus.class, new Keyed.Bus.Buy(7), 7, 7);
        assertKey(Keyed.Bus.class, new Keyed.Bus.Lend(true, 8), 8, 8);
    }

    @Test
    void aBoxedNumberIsAKey() {
        assertKey(Keyed.Ticket.class, new Keyed.Ticket.Print(1L << 40), 1L << 40, 1L << 40);
    }

    @Test
    void aValueOfTheJdkIsAKey() {
        assertKey(Keyed.Passenger.class, new Keyed.Passenger.Enter(CARD), CARD, CARD);
    }

    @Test
    void anEnumConstantIsAKey() {
        assertKey(Keyed.Line.class, new Keyed.Line.Open(Color.DARK_BLUE), Color.DARK_BLUE, Color.DARK_BLUE);
    }

    @Test
    void aTextOfLimitedLengthIsAKeyThatCanBeRenamed() {
        assertKey(Keyed.Halt.class, new Keyed.Halt.Build("Bridge"), "Bridge", "Bridge");

        assertThat(ActorTypeDefinitions.of(Keyed.Halt.class).layout().fields())
                .extracting(StateField::name, StateField::formerly)
                .containsExactly(tuple("name", List.of("label")));
    }

    @Test
    void aRecordIsTakenApart() {
        Keyed.Wagon wagon = new Keyed.Wagon(CARD, "B 80");
        Keyed.SeatKey key = new Keyed.SeatKey(Color.GREEN, new Pair<>(5L, wagon), 61);

        assertKey(Keyed.Seat.class, new Keyed.Seat.Mount(key), key, Color.GREEN, 5L, CARD, "B 80", 61);
    }

    @Test
    void aGenericRecordIsTakenApart() {
        Pair<Color, Pair<Color, Integer>> key = new Pair<>(Color.RED, new Pair<>(Color.GREEN, 2));

        assertKey(Keyed.Transfer.class, new Keyed.Transfer.Offer(key), key, Color.RED, Color.GREEN, 2);
    }

    @Test
    void whatSpawnsOthersHasNoKeyForAType() {
        KeyDefinition key = ActorTypeDefinitions.of(Keyed.Bus.class).key();

        assertThatThrownBy(() -> key.of(new Keyed.Ticket.Print(1))).isInstanceOf(IllegalArgumentException.class)
                .hasMessage("Keyed.Bus is not born from city.Keyed$Ticket$Print");
    }

    @Test
    void anActorTypeWithoutKeyHasNoDefinitionOfIt() {
        assertThat(ActorTypeDefinitions.of(Car.class).key()).isNull();
    }
}
