package io.kay.repository.absent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.index.Explanation;
import io.kay.index.OrderedIndex;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;
import io.kay.text.QueryText;

/** A reference that was never set leads to nobody, even if an instance has the key zero. */
class UnsetReferencesTests {

    @ActorType
    static class Dock {
        @Key private long number;

        public void open() {}
    }

    record Route(List<KeyAddress<Dock>> stops) {}

    @ActorType
    static class Ship {
        @Key private String name;
        private KeyAddress<Dock> unmarked = new KeyAddress<>(Dock.class, 0L);
        private @Nullable KeyAddress<Dock> marked;
        @OrderedIndex private Optional<Id<Dock>> byId;
        private List<@Nullable KeyAddress<Dock>> visited;
        private @Nullable Route route;

        public void launch() {}

        public void moor(KeyAddress<Dock> dock, Id<Dock> at) {
            unmarked = dock;
            marked = dock;
            byId = Optional.of(at);
            visited = Arrays.asList(null, dock);
            route = new Route(List.of(dock));
        }
    }

    record Berth(long number) {}

    record Stops(List<Berth> stops) {}

    record Shown(@Nullable Berth unmarked, @Nullable Berth marked, Optional<Berth> byId, List<Berth> visited,
            @Nullable Stops route) {}

    @AutoClose private final ActorTestKit kit = ActorTestKit.of(Dock.class, Ship.class).seed(1);
    private final Query<Ship> ships = Query.from(kit.actors(Ship.class));

    @Test
    void aNewInstanceRefersOnlyToWhatItsInitializerNames() {
        kit.actors(Dock.class).of(0L).open();
        kit.actors(Ship.class).of("Argo").launch();

        assertThat(ships.list(Shown.class).join())
                .containsExactly(new Shown(new Berth(0), null, Optional.empty(), List.of(), null));
    }

    @ParameterizedTest
    @CsvSource({"0", "1"})
    void theKeyZeroIsAKeyLikeAnyOther(long number) {
        kit.actors(Dock.class).of(number).open();
        kit.actors(Ship.class)
                .of("Argo")
                .moor(new KeyAddress<>(Dock.class, number), kit.actors(Dock.class).find(number).join().orElseThrow());
        Berth berth = new Berth(number);

        assertThat(ships.list(Shown.class).join()).containsExactly(new Shown(berth, berth,
                Optional.of(berth), List.of(berth), new Stops(List.of(berth))));
    }

    @Test
    void theIdOfNobodyIsNullAsAnAbsentOneIs() {
        kit.actors(Ship.class).of("Argo").launch();
        kit.actors(Ship.class).of("Beagle").moor(new KeyAddress<>(Dock.class, 1L), Id.none());

        assertThat(QueryText.where(ships, "byId is null").explain().join()).isEqualTo(new Explanation(true, 2, 2));
    }
}
