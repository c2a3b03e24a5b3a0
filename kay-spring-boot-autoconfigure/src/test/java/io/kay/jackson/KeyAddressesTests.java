package io.kay.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import io.kay.Actor;
import io.kay.InvalidIdException;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.depot.Crate;
import io.kay.depot.Device;
import io.kay.depot.Shelf;

class KeyAddressesTests {

    /** Nothing makes its key from text. */
    @ActorType
    abstract static class Seat implements Actor<Seat> {

        record Place(String hall, int number) {}

        record Add(@Key Place place) implements KeyedSpawning<Seat> {}

        abstract @Key Place place();

        @Spawn
        void add(Add add) {}
    }

    record Addresses(KeyAddress<Device> device, List<KeyAddress<Crate>> crates, Map<KeyAddress<Shelf>, Integer> shelves,
            KeyAddress<Seat> seat, @Nullable KeyAddress<?> any) {}

    private final JsonMapper mapper = JsonMapper.builder().addModule(new IdModule(() -> {
        throw new AssertionError("there are no ids");
    })).build();

    @Test
    void anAddressIsItsKey() {
        Addresses addresses = new Addresses(new KeyAddress<>(Device.class, "ann"),
                List.of(new KeyAddress<>(Crate.class, 7L)),
                Map.of(new KeyAddress<>(Shelf.class, new Shelf.Place(3, 7)), 1),
                new KeyAddress<>(Seat.class, new Seat.Place("a", 2)), null);
        String json = """
                {"device":"ann","crates":["7"],"shelves":{"3-7":1},"seat":{"hall":"a","number":2},"any":null}""";

        assertThat(mapper.writeValueAsString(addresses)).isEqualTo(json);
        assertThat(mapper.readValue(json, Addresses.class)).isEqualTo(addresses);
        assertThat(mapper.readValue(json.replace("\"7\"", "7"), Addresses.class)).isEqualTo(addresses);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"device":{"type":"io.kay.depot.Crate","key":7}} | must be a String
            {"seat":{"type":"io.kay.depot.Crate","key":7}}   | must be a Place
            {"any":{"type":"io.kay.depot.Crate","key":7}}    | does not tell its actor type
            {"crates":["x"]}                                 | must be a Long
            {"crates":[1.5]}                                 | must be a Long
            {"shelves":{"3":1}}                              | must be a Place
            {"seat":"a2"}                                    | must be a Place
            {"seat":{"number":2}}                            | hall is missing
            """)
    void whatIsNoKeyOfTheDeclaredTypeIsRefused(String json, String reason) {
        assertThatThrownBy(() -> mapper.readValue(json, Addresses.class)).rootCause()
                .isInstanceOf(InvalidIdException.class)
                .hasMessageContaining(reason);
    }
}
